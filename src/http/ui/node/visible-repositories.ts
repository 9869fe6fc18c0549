import { CodedError } from "../../../base/index.ts";
import { mapAhead } from "../../../operations/read/index.ts";
import type { RepositoryInfo } from "../../../repository/index.ts";
import type { WebRequest } from "../../site/index.ts";
import type { PagesDeps } from "../page.ts";

/** A page of the repositories that the caller may read. */
export interface VisibleRepositories {
  readonly visible: readonly RepositoryInfo[];
  /** Why the page ends: there are no more repositories, it is full, or the search timed out. */
  readonly end: "last" | "full" | "late";
  /** Whether some are omitted because the caller may not read them. */
  readonly hidesSome: boolean;
}

interface ListQuery {
  readonly storageName: string;
  readonly prefix: string;
  readonly after: string;
  readonly count: number;
}

const batchSize = 200;
/** After this time, no further batch is read. */
const maxSearchMs = 800;

/** Finds the next repositories that the caller may read. Errors: `database_unavailable`, those of `WebRequest.may`. */
export async function visibleRepositories(
  request: Pick<WebRequest, "may" | "signal">,
  { storageName, prefix, after, count }: ListQuery,
  { repositories, clock }: Pick<PagesDeps, "repositories" | "clock">,
): Promise<VisibleRepositories> {
  const visible: RepositoryInfo[] = [];
  let last = after;
  let hidesSome = false;
  const endMs = clock.monotonic() + maxSearchMs;
  do {
    const found = await repositories().list({ storageName, prefix, after: last, limit: batchSize }, request.signal);
    const check = async (info: RepositoryInfo) => {
      const isVisible = await request.may("read", { storageName, relativePath: info.path, id: info.repoId }).catch((error: unknown) => {
        // A webhook may require different credentials for this repository alone.
        if (!CodedError.is(error, "unauthenticated")) throw error;
        return false;
      });
      return { info, isVisible };
    };
    for await (const { info, isVisible } of mapAhead(found, check)) {
      if (isVisible && visible.length === count) return { visible, end: "full", hidesSome };
      last = info.path;
      if (isVisible) visible.push(info);
      else hidesSome = true;
    }
    if (found.length < batchSize) return { visible, end: "last", hidesSome };
  } while (clock.monotonic() < endMs);
  return { visible, end: "late", hidesSome };
}

/** The storage that a query or form names. Default: the node's first one. Errors: `not_found`. */
export function storageOf(fields: URLSearchParams, [first = "", ...others]: readonly string[]): string {
  const name = fields.get("storage") || first;
  if (name !== first && !others.includes(name)) throw new CodedError("not_found", "this node has no storage of that name");
  return name;
}
