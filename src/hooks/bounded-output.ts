import type { WriteToClient } from "../git/index.ts";

const truncationNote = "\n(the remaining output of the server's hooks is truncated)\n";

/** Forwards at most `maxBytes` of hook output. */
export function boundedOutput(writeToClient: WriteToClient, maxBytes: number): WriteToClient {
  let leftBytes = maxBytes;
  return (text, stream) => {
    if (leftBytes < 0 || text.length === 0) return;
    if (text.length <= leftBytes) writeToClient(text, stream);
    else writeToClient(Buffer.concat([text.subarray(0, leftBytes), Buffer.from(truncationNote)]), stream);
    leftBytes -= text.length;
  };
}
