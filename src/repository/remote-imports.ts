import { type Caller, CodedError, type RepositoryName } from "../base/index.ts";
import { type Git, type PushReport, pushOf, type Remote, type RemoteFetch } from "../git/index.ts";
import { defaultHead, isRefName, isZeroOid, type RefUpdate } from "../refs/index.ts";
import { checkReport } from "./bundles.ts";
import { createFilled } from "./create-filled.ts";
import { refBatches } from "./ref-batches.ts";
import type { Repositories } from "./repositories.ts";

/** A repository that gets refs from a remote. */
export interface ImportTarget {
  readonly repositories: Repositories;
  readonly openRemote: Git["openRemote"];
  readonly name: RepositoryName;
  readonly caller: Caller;
}

/**
 * Fetches into a repository, and returns the updates of its refs. The objects pass the checks of an import, and no hooks run. Errors: those of
 * `RemoteSession` and `Repositories.write`, `failed_precondition` if an object is refused or a ref has moved meanwhile.
 */
export async function fetchRemote(
  target: ImportTarget,
  remote: Remote,
  options: RemoteFetch,
  signal: AbortSignal,
): Promise<readonly RefUpdate[]> {
  await using version = await target.repositories.open(target.name, signal, { toWrite: true });
  await using session = await target.openRemote(remote, await version.read(async (view) => view, signal), signal);
  const updates = (await session.fetch(options, signal)).filter(({ ref }) => isRefName(ref) && !version.symbolicRefs.has(ref));
  await importRefs(target, updates, (kept) => session.pack(kept, signal), signal);
  return updates;
}

/**
 * Creates a repository with the branches and tags of a remote, or with `mirror` all its refs. A failure leaves no repository. Errors:
 * those of `createFilled` and `fetchRemote`.
 */
export async function createFromRemote(
  target: ImportTarget,
  remote: Remote,
  { mirror }: { readonly mirror: boolean },
  signal: AbortSignal,
): Promise<void> {
  const { repositories, openRemote, name } = target;
  if (await repositories.exists(name, signal)) {
    throw new CodedError("repository_exists", "repository exists already", { relativePath: name.relativePath });
  }
  await using listing = await openRemote(remote, { objectFormat: "sha1" }, signal);
  const { refs, targets } = await listing.list({ headOnly: false }, signal);
  const objectFormat = refs.values().next().value?.length === 64 ? "sha256" : "sha1";
  await using session = await openRemote(remote, { objectFormat }, signal);
  const refspecs = mirror ? ["refs/*:refs/*"] : ["refs/heads/*:refs/heads/*", "refs/tags/*:refs/tags/*"];
  // An empty remote does not disclose its object format, and git fails if it is the other one.
  const fetched = refs.size === 0 && !mirror ? [] : await session.fetch({ refspecs, force: true, prune: false, tags: false }, signal);
  // Without the remote's word, HEAD is the first branch that has its commit.
  const head = targets.get("HEAD") ?? [...refs].find(([ref, oid]) => ref.startsWith("refs/heads/") && oid === refs.get("HEAD"))?.[0];
  const headChosen = head !== undefined && isRefName(head);
  const updates = fetched.filter(({ ref }) => isRefName(ref));
  const fill = async () => {
    for (const batch of refBatches({ updates, pack: session.pack(updates, signal) }, objectFormat)) {
      await importRefs(target, batch.updates, () => batch.pack, signal);
    }
  };
  await createFilled(target, { objectFormat, head: headChosen ? head : defaultHead, headChosen }, fill, signal);
}

/**
 * Moves all refs or none, without hooks. Only the deletions of refs that are in the way of new ones come before. `objects` is called at most once,
 * with the updates that delete nothing, and yields a pack. Errors: those of `Repositories.write`, `failed_precondition`.
 */
export async function importRefs(
  { repositories, name, caller }: Omit<ImportTarget, "openRemote">,
  updates: readonly RefUpdate[],
  objects: (updates: readonly RefUpdate[]) => AsyncIterable<Uint8Array>,
  signal: AbortSignal,
): Promise<void> {
  const kept = updates.filter(({ newOid }) => !isZeroOid(newOid));
  const names = new Set(kept.map(({ ref }) => ref));
  const directories = new Set(kept.flatMap(({ ref }) => parentsOf(ref)));
  const isInTheWay = ({ ref }: RefUpdate) => directories.has(ref) || parentsOf(ref).some((parent) => names.has(parent));
  const first = new Set(updates.filter((update) => isZeroOid(update.newOid) && isInTheWay(update)));
  for (const step of [[...first], updates.filter((update) => !first.has(update))]) {
    if (step.length === 0) continue;
    await using write = await repositories.write(name, signal, caller);
    const pack = async function* () {
      if (step.some(({ newOid }) => !isZeroOid(newOid))) yield* objects(kept);
    };
    const reports: PushReport[] = [];
    const options = {
      runsHooks: false,
      isPush: false,
      isImport: true,
      hideRefs: [],
      onReport: (one: PushReport) => void reports.push(one),
    };
    for await (const _text of write.receivePack(pushOf(step, write.base.objectFormat, pack()), signal, options));
    for (const report of reports) checkReport(report, "remote");
  }
}

function parentsOf(ref: string): readonly string[] {
  return Array.from(ref.matchAll(/\//g), ({ index }) => ref.slice(0, index));
}
