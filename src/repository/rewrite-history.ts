import { type ByteString, CodedError } from "../base/index.ts";
import type { Git, HistoryFilter } from "../git/index.ts";
import { hasRefs } from "../refs/index.ts";
import { importRefs } from "./import-refs.ts";
import type { ReplicaTarget } from "./replicate.ts";
import type { RepositoryVersion } from "./repositories.ts";

/**
 * Moves all refs to a filtered copy of their history, or none. No hooks run, and the old objects stay until the repository is pruned. Errors:
 * `conflict` if a ref has changed meanwhile, which may be found only after the others have moved; those of `Git.filterHistory` and `importRefs`.
 */
export async function rewriteHistory(
  target: ReplicaTarget & Pick<Git, "filterHistory">,
  version: RepositoryVersion,
  filter: HistoryFilter,
  signal: AbortSignal,
): Promise<void> {
  if (!hasRefs(version.refs)) return;
  await using filtered = await version.read((view) => target.filterHistory(view, filter, signal), signal);
  const updates = (await filtered.changes(signal)).filter(({ ref }) => !version.symbolicRefs.has(ref));
  const before = new Map(Array.from(version.refs.withPrefix("refs/"), ({ name, oid }) => [name, oid]));
  const checkUnchanged = async () => {
    const now = await refsNow(target, signal);
    const isSame = now.size === before.size && [...now].every(([name, oid]) => before.get(name) === oid);
    if (!isSame) throw new CodedError("conflict", "source repository checksum altered");
  };
  // A new ref would keep what was to be removed.
  await checkUnchanged();
  await importRefs(target, updates, (nonDeletions) => filtered.pack(nonDeletions, signal), signal, Number.POSITIVE_INFINITY).catch(
    async (error: unknown) => {
      if (CodedError.is(error, "failed_precondition")) await checkUnchanged();
      throw error;
    },
  );
  // Storing the new history takes long, and the transaction guards only the refs that it moves.
  const after = new Map([...before, ...updates.map(({ ref, newOid }) => [ref, newOid] as const)]);
  for (const [ref, oid] of await refsNow(target, signal)) {
    if (after.get(ref) === oid || version.symbolicRefs.has(ref)) continue;
    throw new CodedError("conflict", "the history was rewritten, but a ref that changed meanwhile may keep the old one; try again", {
      ref,
    });
  }
}

async function refsNow({ repositories, name }: ReplicaTarget, signal: AbortSignal): Promise<ReadonlyMap<ByteString, string>> {
  await using now = await repositories.open(name, signal, { toWrite: true });
  return new Map(Array.from(now.refs.withPrefix("refs/"), (ref) => [ref.name, ref.oid]));
}
