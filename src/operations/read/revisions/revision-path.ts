import type { ByteString } from "../../../base/index.ts";

/** The parts of `REVISION:PATH`. */
export interface RevisionPath {
  readonly revision: ByteString;
  /** Undefined without a colon, "" for the root of the tree. */
  readonly path: ByteString | undefined;
}

/** Splits text at its first colon, which no revision contains. */
export function splitRevisionPath(text: ByteString): RevisionPath {
  const colon = text.indexOf(":");
  return colon === -1 ? { revision: text, path: undefined } : { revision: text.slice(0, colon), path: text.slice(colon + 1) };
}
