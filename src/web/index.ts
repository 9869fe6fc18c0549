export { responseFrom } from "./answer-from.ts";
export { type ByteRange, parseRange } from "./byte-range.ts";
export { fileResponse } from "./file-answer.ts";
export { matchesEtag, notModified } from "./known-answer.ts";
export { decodeBytes, encodeBytes } from "./path-bytes.ts";
export { encodeRepositoryPath, repositoryPath } from "./repository-path.ts";
export type { WebError, WebRequest, WebResponse, WebRoute, WebSite } from "./site.ts";
