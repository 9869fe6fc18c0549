import { type ByteString, CodedError, type RepositoryName } from "../../base/index.ts";

/** URL-encodes a repository path. A leading `-/` is escaped, because it is reserved for node routes. */
export function encodeRepositoryPath(relativePath: string): string {
  return relativePath.split("/").map(encodeURIComponent).join("/").replace(/^-\//, "%2D/");
}

/** The URL path of a repository, for example `/demo/app.git`. The name of the node's first storage may be omitted. */
export function repositoryPath({ storageName, relativePath }: RepositoryName, includeStorage = false): string {
  const storage = includeStorage ? `/-/storage/${encodeURIComponent(storageName)}` : "";
  return `${storage}/${encodeRepositoryPath(relativePath)}`;
}

/** Percent-decodes a part of a URL once. The names of files and refs need not be valid UTF-8. Errors: `invalid_argument`. */
export function decodeBytes(raw: string): ByteString {
  if (/%(?![0-9a-fA-F]{2})/.test(raw)) throw new CodedError("invalid_argument", "the URL has a malformed percent escape");
  const bytes = raw.replace(/%(..)/g, (_escape, digits: string) => String.fromCharCode(Number.parseInt(digits, 16)));
  if (bytes.includes("\0")) throw new CodedError("invalid_argument", "the URL has a NUL byte");
  return bytes;
}

/** Encodes the name of a file or a ref for a URL. Slashes stay. */
export function encodeBytes(bytes: ByteString): string {
  const plain = /[\w./~!$'()*+,;=:@-]/;
  return Array.from(bytes, (byte) => {
    if (plain.test(byte)) return byte;
    return `%${byte.charCodeAt(0).toString(16).toUpperCase().padStart(2, "0")}`;
  }).join("");
}
