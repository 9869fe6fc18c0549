import { z } from "zod";
import type { ByteString, RepositoryName } from "../base/index.ts";
import { encodeBytes, repositoryPath, type WebAnswer } from "../web/index.ts";
import type { ApiDeps } from "./api-deps.ts";
import { jsonAnswer } from "./json-answer.ts";
import type { ApiRequest } from "./operation.ts";

/** The parameters of a list. `cursor` is how its cursors look. */
export function pageQuery(cursor: RegExp) {
  const cursorDoc = "Pagination cursor. The `Link` response header has the URL of the next page.";
  return {
    limit: z.coerce.number().int().min(1).max(1000).default(100).describe("Maximum number of items per page."),
    cursor: z.string().max(8192).regex(cursor, "take this from the Link header of the previous response").optional().describe(cursorDoc),
  };
}

/** Says that the rest of a list has an address. */
export const pageHeaders = ["Link"];

/** A place in a list of what objects hold. Their ids keep the pages of a list together while branches move. */
interface ListPlace {
  readonly oids: readonly string[];
  /** So many items come before. */
  readonly offset: number;
}

/** The cursors of lists that one object holds. */
export const cursorInOne = /^(?:[0-9a-f]{40}|[0-9a-f]{64})-[0-9]{1,9}$/;
/** The cursors of lists that compare two objects. */
export const cursorInTwo = /^(?:(?:[0-9a-f]{40}|[0-9a-f]{64})-){2}[0-9]{1,9}$/;

/** Writes a place as a cursor. */
export function cursorAt({ oids, offset }: ListPlace): string {
  return [...oids, offset].join("-");
}

/** Reads a cursor of `cursorAt`. Without one, the list begins. */
export function placeAt(cursor: string | undefined): ListPlace {
  const oids = cursor?.split("-") ?? [];
  return { offset: Number(oids.pop() ?? 0), oids };
}

/** Answers with a part of a list. `next` is the cursor of the next part; undefined after the last one. */
export function pageAnswer(request: ApiRequest<object>, items: readonly unknown[], next: string | undefined, deps: ApiDeps): WebAnswer {
  if (next === undefined) return jsonAnswer(items);
  const query = new URLSearchParams();
  for (const [name, value] of Object.entries({ ...request.query, cursor: next })) query.set(name, String(value));
  const address = `${apiUrl(request.repository, deps)}${request.path.slice("api".length)}?${query}`;
  return jsonAnswer(items, { headers: { Link: `<${address}>; rel="next"` } });
}

/** Where the API of a repository begins. No host stands in it, because the client may know another one than the node that answers. */
export function apiUrl(repository: RepositoryName, { storageNames }: Pick<ApiDeps, "storageNames">): string {
  return `${repositoryPath(repository, repository.storageName !== storageNames[0])}/-/api`;
}

/** The address of a thing, by the names that follow `apiUrl`. */
export function addressOf({ repository }: ApiRequest, deps: ApiDeps, ...names: readonly ByteString[]): string {
  return [apiUrl(repository, deps), ...names.map(encodeBytes)].join("/");
}
