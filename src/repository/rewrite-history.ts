import { type ByteString, CodedError, forEachInSlices } from "../base/index.ts";
import type { Git, HistoryFilter } from "../git/index.ts";
import { hasRefs, oidsByName, updatesBetween, zeroOid } from "../refs/index.ts";
import type { ReplicaTarget } from "./replicate.ts";
import type { RepositoryVersion } from "./repository-version.ts";
import { importRefs } from "./write/import-refs.ts";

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
  const before = await oidsByName(version.refs);
  const zero = zeroOid(version.objectFormat);
  const checkUnchanged = async () => {
    const changes = await updatesBetween(before, await refsNow(target, signal), zero);
    if (changes.length > 0) throw new CodedError("conflict", "source repository checksum altered");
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
  const moved = new Map<ByteString, string>();
  await forEachInSlices(updates, ({ ref, newOid }) => void moved.set(ref, newOid));
  await forEachInSlices(await refsNow(target, signal), ([ref, oid]) => {
    if ((moved.get(ref) ?? before.get(ref)) === oid || version.symbolicRefs.has(ref)) return;
    throw new CodedError("conflict", "the history was rewritten, but a ref that changed meanwhile may keep the old one; try again", {
      ref,
    });
  });
}

async function refsNow({ repositories, name }: ReplicaTarget, signal: AbortSignal): Promise<ReadonlyMap<ByteString, string>> {
  await using now = await repositories.open(name, signal, { toWrite: true });
  return await oidsByName(now.refs);
}
