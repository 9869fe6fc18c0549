import { CodedError } from "../base/index.ts";
import type { Git, HistoryFilter } from "../git/index.ts";
import { importRefs } from "./remote-imports.ts";
import type { ReplicaTarget } from "./replicate.ts";
import type { RepositoryVersion } from "./repositories.ts";

/**
 * Moves all refs to a filtered copy of their history, or none. No hooks run, and the old objects stay until the repository is pruned. Errors:
 * `conflict` if a ref has changed meanwhile, those of `Git.filterHistory` and `importRefs`.
 */
export async function rewriteHistory(
  target: ReplicaTarget & Pick<Git, "filterHistory">,
  version: RepositoryVersion,
  filter: HistoryFilter,
  signal: AbortSignal,
): Promise<void> {
  if (version.refs.size === 0) return;
  await using filtered = await version.read((view) => target.filterHistory(view, filter, signal), signal);
  const updates = (await filtered.changes(signal)).filter(({ ref }) => !version.symbolicRefs.has(ref));
  {
    // A new ref would keep what was to be removed.
    await using now = await target.repositories.open(target.name, signal, { toWrite: true });
    const isKept = [...now.refs.withPrefix("refs/")].every(({ name, oid }) => version.refs.get(name)?.oid === oid);
    if (!isKept || now.refs.size !== version.refs.size) throw new CodedError("conflict", "source repository checksum altered");
  }
  await importRefs(target, updates, (kept) => filtered.pack(kept, signal), signal);
}
