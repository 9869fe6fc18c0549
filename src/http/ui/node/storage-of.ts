import { CodedError } from "../../../base/index.ts";

/** The storage that a query or form names. Default: the node's first one. Errors: `not_found`. */
export function storageOf(fields: URLSearchParams, [first = "", ...others]: readonly string[]): string {
  const name = fields.get("storage") || first;
  if (name !== first && !others.includes(name)) throw new CodedError("not_found", "this node has no storage of that name");
  return name;
}
