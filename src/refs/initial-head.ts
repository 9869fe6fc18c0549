import type { ByteString } from "../base/index.ts";
import type { RefView } from "./ref-table.ts";

const branchPrefix = "refs/heads/";

/** The default HEAD of a new repository. */
export const defaultHead: ByteString = "refs/heads/main";

/**
 * The HEAD that a push sets in a repository that had no branch and no explicit HEAD: `main`, else `master`, else the first branch in byte
 * order. Undefined if there is no branch.
 */
export function initialHead(refs: RefView): ByteString | undefined {
  for (const name of [defaultHead, "refs/heads/master"]) if (refs.get(name)) return name;
  for (const { name } of refs.withPrefix(branchPrefix)) return name;
  return undefined;
}
