import { CodedError } from "../../base/index.ts";
import type { ListedObject, ListPage, ListRequest } from "../common/object-store.ts";

/** Bounds a store that returns tokens without end. A versioned bucket needs one empty page per 1,000 delete markers or more. */
const maxRequests = 10_000;

/** Follows continuation tokens through short and empty pages, until the page has `maxKeys` entries or the list ends. */
export async function fillPage(request: ListRequest, list: (request: ListRequest) => Promise<ListPage>): Promise<ListPage> {
  const { maxKeys = 1000 } = request;
  const objects: ListedObject[] = [];
  const prefixes: string[] = [];
  let { continuation } = request;
  for (let sent = 0; sent < maxRequests; sent++) {
    const page = await list({ ...request, continuation, maxKeys: maxKeys - objects.length - prefixes.length });
    objects.push(...page.objects);
    prefixes.push(...page.prefixes);
    if (page.next !== undefined && page.next === continuation) break;
    if (page.next === undefined || objects.length + prefixes.length >= maxKeys) return { objects, prefixes, next: page.next };
    continuation = page.next;
  }
  throw new CodedError("store_unavailable", "the object store's list does not advance", { op: "list", key: request.prefix });
}
