export { type ByteRange, parseRange, type StoredFile } from "./byte-range.ts";
export { fileResponse } from "./file-response.ts";
export { matchesEtag, notModified } from "./not-modified.ts";
export { decodeBytes, encodeBytes } from "./path-bytes.ts";
export { encodeRepositoryPath, repositoryPath } from "./repository-path.ts";
export { responseFrom } from "./response-from.ts";
export type { WebError, WebRequest, WebResponse, WebRoute, WebSite } from "./site.ts";
