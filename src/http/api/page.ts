import * as z from "zod";
import type { ByteString } from "../../base/index.ts";
import { encodeBytes, repositoryPath, type WebResponse } from "../site/index.ts";
import { jsonResponse } from "./json-response.ts";
import type { ApiDeps, ApiRequest } from "./operation.ts";

/** The pagination parameters of a list. `cursor` is the pattern of its cursors. */
export function pageQuery(cursor: RegExp) {
  const cursorDoc = "Pagination cursor. The `Link` response header has the URL of the next page.";
  return {
    limit: z.coerce.number().int().min(1).max(1000).default(100).describe("Maximum number of items per page."),
    cursor: z.string().max(8192).regex(cursor, "take this from the Link header of the previous response").optional().describe(cursorDoc),
  };
}

/** The response headers of a paginated list. */
export const pageHeaders = ["Link"];

/** A position in a list derived from objects. Their ids keep the pages consistent while branches move. */
interface ListPosition {
  readonly oids: readonly string[];
  /** The number of items to skip. */
  readonly offset: number;
}

/** The cursor pattern of lists derived from one object. */
export const oneObjectCursor = /^(?:[0-9a-f]{40}|[0-9a-f]{64})-[0-9]{1,9}$/;
/** The cursor pattern of lists that compare two objects. */
export const twoObjectCursor = /^(?:(?:[0-9a-f]{40}|[0-9a-f]{64})-){2}[0-9]{1,9}$/;

export function encodeCursor({ oids, offset }: ListPosition): string {
  return [...oids, offset].join("-");
}

/** The inverse of `encodeCursor`. Without a cursor, the start of the list. */
export function decodeCursor(cursor: string | undefined): ListPosition {
  const oids = cursor?.split("-") ?? [];
  return { offset: Number(oids.pop() ?? 0), oids };
}

/** Responds with one page of a list. `next` is the cursor of the next page; undefined on the last one. */
export function pageResponse(request: ApiRequest<object>, items: readonly unknown[], next: string | undefined, deps: ApiDeps): WebResponse {
  if (next === undefined) return jsonResponse(items);
  const query = new URLSearchParams();
  for (const [name, value] of Object.entries({ ...request.query, cursor: next })) query.set(name, String(value));
  const url = `${apiUrl(request, deps)}${request.path.slice("api".length)}?${query}`;
  return jsonResponse(items, { headers: { Link: `<${url}>; rel="next"` } });
}

/** The base URL of a repository's API. It has no host, because the client may be talking to another node than the one that responds. */
export function apiUrl(
  { repository, basePath }: Pick<ApiRequest, "repository" | "basePath">,
  { storageNames }: Pick<ApiDeps, "storageNames">,
): string {
  return `${basePath}${repositoryPath(repository, repository.storageName !== storageNames[0])}/-/api`;
}

/** The URL of a resource, from the path segments that follow `apiUrl`. */
export function resourceUrl(request: ApiRequest, deps: ApiDeps, ...names: readonly ByteString[]): string {
  return [apiUrl(request, deps), ...names.map(encodeBytes)].join("/");
}
