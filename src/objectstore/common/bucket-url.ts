import { CodedError } from "../../base/index.ts";

/** The path of a bucket's URL as a key prefix: "", or ending in "/". Errors: `bad_config`. */
export function parsePrefix(url: URL): string {
  const path = url.pathname.replace(/^\/+|\/+$/g, "");
  if (!/^(?:[A-Za-z0-9_-][A-Za-z0-9._-]*(?:\/[A-Za-z0-9_-][A-Za-z0-9._-]*)*)?$/.test(path) || path.length > 100) {
    throw badUrl("object_storage.url has a prefix with characters other than A-Z a-z 0-9 . _ - /, or one longer than 100");
  }
  return path === "" ? "" : `${path}/`;
}

/** Throws `bad_config` if the URL has a parameter that is not `known`. */
export function checkParameters(url: URL, known: readonly string[]): void {
  const name = [...url.searchParams.keys()].find((found) => !known.includes(found));
  if (name !== undefined) throw badUrl(`object_storage.url has an unknown parameter; it takes ${known.join(", ")}`, { name });
}

/** Reads a parameter that is `true` or `false`; default false. Errors: `bad_config`. */
export function parseFlag(url: URL, name: string): boolean {
  const value = url.searchParams.get(name) ?? "false";
  if (value !== "true" && value !== "false") throw badUrl(`object_storage.url: ${name} is true or false`);
  return value === "true";
}

/** A `bad_config` error about the store's URL. The message must not repeat the URL, which may hold a secret. */
export function badUrl(message: string, fields: Record<string, unknown> = {}): CodedError {
  return new CodedError("bad_config", message, { key: "object_storage.url", ...fields });
}
