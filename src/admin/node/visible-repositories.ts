import { CodedError } from "../../base/index.ts";
import { ahead } from "../../content/index.ts";
import type { RepositoryInfo } from "../../repository/index.ts";
import type { WebRequest } from "../../web/index.ts";
import type { PagesDeps } from "../pages-deps.ts";

/** A page of the repositories that the caller may read. */
export interface VisibleRepositories {
  readonly shown: readonly RepositoryInfo[];
  /** Why the page ends: there are no more repositories, it is full, or the search took too long. */
  readonly end: "last" | "full" | "late";
  /** Whether some are left out because the caller may not read them. */
  readonly hidesSome: boolean;
}

interface Wanted {
  readonly storageName: string;
  readonly prefix: string;
  readonly after: string;
  readonly count: number;
}

const portion = 200;
/** After this time, no further portion is read. */
const maxSearchMs = 800;

/** Finds the next repositories that the caller may read. Errors: `database_unavailable`, those of `WebRequest.may`. */
export async function visibleRepositories(
  request: Pick<WebRequest, "may" | "signal">,
  { storageName, prefix, after, count }: Wanted,
  { repositories, clock }: Pick<PagesDeps, "repositories" | "clock">,
): Promise<VisibleRepositories> {
  const shown: RepositoryInfo[] = [];
  let last = after;
  let hidesSome = false;
  const endMs = clock.monotonic() + maxSearchMs;
  do {
    const found = await repositories.value.list({ storageName, prefix, after: last, limit: portion }, request.signal);
    const check = async (info: RepositoryInfo) => {
      const isVisible = await request.may("read", { storageName, relativePath: info.path, id: info.repoId }).catch((error: unknown) => {
        // A webhook may want another password for this repository alone.
        if (!CodedError.is(error, "unauthenticated")) throw error;
        return false;
      });
      return { info, isVisible };
    };
    for await (const { info, isVisible } of ahead(found, check)) {
      if (isVisible && shown.length === count) return { shown, end: "full", hidesSome };
      last = info.path;
      if (isVisible) shown.push(info);
      else hidesSome = true;
    }
    if (found.length < portion) return { shown, end: "last", hidesSome };
  } while (clock.monotonic() < endMs);
  return { shown, end: "late", hidesSome };
}
