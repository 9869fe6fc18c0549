import type { Say } from "../git/index.ts";

const leftOut = "\n(the remaining output of the server's hooks is truncated)\n";

/** Passes on at most `maxBytes` of what hooks say. */
export function boundedOutput(say: Say, maxBytes: number): Say {
  let leftBytes = maxBytes;
  return (text, stream) => {
    if (leftBytes < 0 || text.length === 0) return;
    if (text.length <= leftBytes) say(text, stream);
    else say(Buffer.concat([text.subarray(0, leftBytes), Buffer.from(leftOut)]), stream);
    leftBytes -= text.length;
  };
}
