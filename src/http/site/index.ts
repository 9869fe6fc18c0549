export { type ByteRange, fileResponse, matchesEtag, notModified, parseRange, type StoredFile } from "./file-response.ts";
export { decodeBytes, encodeBytes, encodeRepositoryPath, repositoryPath } from "./repository-path.ts";
export { responseFrom } from "./response-from.ts";
export type { WebError, WebRequest, WebResponse, WebRoute, WebSite } from "./site.ts";
