import { type ByteString, startDeadline } from "../../../../base/index.ts";
import { countDiverging, mapAhead } from "../../../../operations/read/index.ts";
import type { RefEntry } from "../../../../refs/index.ts";
import type { RepositoryVersion } from "../../../../repository/index.ts";
import type { PagesDeps } from "../../page.ts";

/** How many commits a branch is ahead of and behind the default branch. */
export interface Divergence {
  readonly ahead: number;
  readonly behind: number;
  /** Whether counting stopped at `maxCounted`. */
  readonly isTruncated: boolean;
}

const maxCounted = 1000;
const countTimeoutMs = 500;
/** The number of concurrent git processes. */
const concurrency = 4;

/** Compares branches with the default branch, as many as finish before the timeout. */
export async function divergenceOf(
  version: RepositoryVersion,
  branches: readonly RefEntry[],
  { clock }: Pick<PagesDeps, "clock">,
  signal: AbortSignal,
): Promise<ReadonlyMap<ByteString, Divergence>> {
  const found = new Map<ByteString, Divergence>();
  const right = version.refs.get(version.head)?.oid;
  if (right === undefined) return found;
  using deadline = startDeadline(clock, countTimeoutMs, signal);
  const count = async ({ name, oid }: RefEntry) => {
    const { left, right: behind } = await countDiverging(version, { left: oid, right }, maxCounted, deadline.signal);
    found.set(name, { ahead: left, behind, isTruncated: left + behind === maxCounted });
  };
  try {
    for await (const _one of mapAhead(branches, count, concurrency));
  } catch (error) {
    if (!deadline.signal.aborted || signal.aborted) throw error;
  }
  return found;
}
