import { CodedError } from "../../../base/index.ts";

/** An object in the output of `git cat-file --batch`. */
export interface BatchObject {
  /** The id of the object, or the name under which git found none. */
  readonly name: string;
  readonly object: { readonly type: string; readonly sizeBytes: number; readonly content: Buffer } | undefined;
}

const maxHeaderBytes = 1024;

/** Reads the output of `git cat-file --batch`. Keeps only the first `maxBytes` of each object's content. */
export async function* parseBatch(output: AsyncIterable<Uint8Array>, maxBytes: number): AsyncGenerator<BatchObject> {
  let header = "";
  let open: { name: string; type: string; sizeBytes: number; leftBytes: number; parts: Uint8Array[]; keptBytes: number } | undefined;
  for await (const chunk of output) {
    const bytes = Buffer.from(chunk.buffer, chunk.byteOffset, chunk.byteLength);
    for (let at = 0; at < bytes.length; ) {
      if (!open) {
        const end = bytes.indexOf(0x0a, at);
        header += bytes.toString("latin1", at, end === -1 ? bytes.length : end);
        if (header.length > maxHeaderBytes) throw new CodedError("git_failed", "cat-file sent a header that is too long");
        if (end === -1) break;
        at = end + 1;
        const [name = "", type = "", size] = header.split(" ");
        header = "";
        if (size === undefined) yield { name, object: undefined };
        // A newline follows the content.
        else open = { name, type, sizeBytes: Number(size), leftBytes: Number(size) + 1, parts: [], keptBytes: 0 };
        continue;
      }
      const end: number = Math.min(at + open.leftBytes, bytes.length);
      const wantedBytes = Math.min(maxBytes, open.sizeBytes) - open.keptBytes;
      if (wantedBytes > 0) {
        const part = bytes.subarray(at, Math.min(end, at + wantedBytes));
        open.parts.push(part);
        open.keptBytes += part.length;
      }
      open.leftBytes -= end - at;
      at = end;
      if (open.leftBytes > 0) break;
      const { name, type, sizeBytes, parts } = open;
      open = undefined;
      yield { name, object: { type, sizeBytes, content: Buffer.concat(parts) } };
    }
  }
}
