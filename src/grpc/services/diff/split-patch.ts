import { splitBytes } from "../split-bytes.ts";

/** Splits a patch into chunks, by default of 128 KiB. An empty patch yields one empty chunk. */
export function* splitPatch(patch: Uint8Array, maxBytes?: number): Generator<{ readonly data: Uint8Array; readonly isLast: boolean }> {
  if (patch.length === 0) yield { data: patch, isLast: true };
  let end = 0;
  for (const data of splitBytes(patch, maxBytes)) {
    end += data.length;
    yield { data, isLast: end === patch.length };
  }
}
