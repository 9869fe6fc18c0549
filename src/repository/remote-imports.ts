import { CodedError } from "../base/index.ts";
import type { Git, Remote, RemoteFetch } from "../git/index.ts";
import { defaultHead, isRefName, type RefUpdate } from "../refs/index.ts";
import { importInto, importRefs, type RefTarget } from "./write/import-refs.ts";

/** A repository that gets refs from a remote. */
export interface ImportTarget extends RefTarget {
  readonly openRemote: Git["openRemote"];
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
  await importRefs(target, updates, (nonDeletions) => session.pack(nonDeletions, signal), signal);
  return updates;
}

/**
 * Creates a repository with the branches and tags of a remote, or with `mirror` all its refs, atomically. Errors:
 * those of `Repositories.draft` and `fetchRemote`.
 */
export async function createFromRemote(
  target: ImportTarget,
  remote: Remote,
  { mirror }: { readonly mirror: boolean },
  signal: AbortSignal,
): Promise<void> {
  const { repositories, openRemote, name, caller } = target;
  if (await repositories.exists(name, signal, { toWrite: true })) {
    throw new CodedError("repository_exists", "repository exists already", { relativePath: name.relativePath });
  }
  await using listing = await openRemote(remote, { objectFormat: "sha1" }, signal);
  const { refs, targets } = await listing.list({ headOnly: false }, signal);
  const objectFormat = refs.values().next().value?.length === 64 ? "sha256" : "sha1";
  await using session = await openRemote(remote, { objectFormat }, signal);
  const refspecs = mirror ? ["refs/*:refs/*"] : ["refs/heads/*:refs/heads/*", "refs/tags/*:refs/tags/*"];
  // An empty remote does not disclose its object format, and git fails if it is the other one.
  const fetched = refs.size === 0 && !mirror ? [] : await session.fetch({ refspecs, force: true, prune: false, tags: false }, signal);
  // If the remote does not advertise HEAD's target, use the first branch at its commit.
  const head = targets.get("HEAD") ?? [...refs].find(([ref, oid]) => ref.startsWith("refs/heads/") && oid === refs.get("HEAD"))?.[0];
  const headChosen = head !== undefined && isRefName(head);
  const updates = fetched.filter(({ ref }) => isRefName(ref));
  await using draft = await repositories.draft(name, { objectFormat, head: headChosen ? head : defaultHead, headChosen }, signal, caller);
  await importInto(draft, updates, (kept) => session.pack(kept, signal), signal);
}
