import { type ByteString, type Caller, CodedError, forEachInSlices, type MemoryReservation, type RepositoryName } from "../base/index.ts";
import { type BundleHeader, type OpenBundle, openBundle } from "../git/index.ts";
import { defaultHead, type RefUpdate, type RefView, zeroOid } from "../refs/index.ts";
import type { CreateOptions, Repositories } from "./repositories.ts";
import type { RepositoryVersion } from "./repository-version.ts";
import { batchesOf, pushImport } from "./write/import-refs.ts";

interface BundleRequest {
  readonly bundle: AsyncIterable<Uint8Array>;
  /** Charged with the bundle's header. */
  readonly memory?: MemoryReservation | undefined;
}

const branches = "refs/heads/";

/**
 * Force-updates the refs that a git bundle contains; the other refs stay. This is a push, with its limits, hooks and all checks except
 * those of metadata, and it is atomic for up to 100,000 refs at a time. With `updatesHead`, HEAD is set to the bundle's HEAD branch, if
 * that can be determined. Errors: those of `Repositories.write`, `invalid_argument` if this is no bundle, `failed_precondition` if the
 * repository lacks a prerequisite or refuses a ref, `outcome_unknown`.
 */
export async function fetchBundle(
  repositories: Repositories,
  name: RepositoryName,
  { bundle, memory, updatesHead }: BundleRequest & { readonly updatesHead: boolean },
  signal: AbortSignal,
  caller: Caller,
): Promise<void> {
  await using base = await repositories.open(name, signal, { toWrite: true });
  const open = await openBundle(bundle, memory);
  const head = updatesHead ? headOf(open, base.refs) : undefined;
  for (const [index, updates] of batchesOf(await updatesOf(base, open, signal)).entries()) {
    await using write = await repositories.write(name, signal, caller);
    // The first batch has the objects of all, so they are checked before any ref moves.
    await pushImport(write, { origin: "bundle", commands: updates, pack: index === 0 ? open.pack : undefined }, signal);
  }
  if (head !== undefined) await repositories.setHead(name, head, signal, caller);
}

/** Creates a repository with all that a git bundle has, atomically. Errors: those of `Repositories.draft` and `fetchBundle`. */
export async function createFromBundle(
  repositories: Repositories,
  name: RepositoryName,
  { bundle, memory, expiresAtMs }: BundleRequest & Pick<CreateOptions, "expiresAtMs">,
  signal: AbortSignal,
  caller: Caller,
): Promise<void> {
  if (await repositories.exists(name, signal, { toWrite: true })) {
    throw new CodedError("repository_exists", "repository exists already", { relativePath: name.relativePath });
  }
  const open = await openBundle(bundle, memory);
  const head = headOf(open);
  const options = { objectFormat: open.objectFormat, head: head ?? defaultHead, headChosen: head !== undefined };
  await using draft = await repositories.draft(name, { ...options, ...(expiresAtMs !== undefined && { expiresAtMs }) }, signal, caller);
  await pushImport(draft, { origin: "bundle", commands: await updatesOf(draft.base, open, signal), pack: open.pack }, signal);
}

/** The updates that a bundle brings to a version. If there are none, its pack has been read. */
async function updatesOf(base: RepositoryVersion, open: OpenBundle, signal: AbortSignal): Promise<readonly RefUpdate[]> {
  const { refs, objectFormat, prerequisites, pack } = open;
  if (base.objectFormat !== objectFormat) {
    throw new CodedError("invalid_argument", "the bundle and the repository have ids of different formats", { objectFormat });
  }
  await checkPrerequisites(base, prerequisites, signal);
  const updates: RefUpdate[] = [];
  await forEachInSlices(refs, ([ref, newOid]) => {
    const oldOid = base.refs.get(ref)?.oid ?? zeroOid(objectFormat);
    if (ref !== "HEAD" && oldOid !== newOid) updates.push({ ref, oldOid, newOid });
  });
  // Clients expect that the whole bundle is read, even if it brings nothing new.
  if (updates.length === 0) for await (const _unread of pack) signal.throwIfAborted();
  return updates;
}

async function checkPrerequisites(base: RepositoryVersion, oids: readonly string[], signal: AbortSignal): Promise<void> {
  for (const oid of oids) {
    if (await base.describeObject(oid, {}, signal)) continue;
    throw new CodedError("failed_precondition", "the repository lacks a commit on which the bundle builds", { oid });
  }
}

/** A bundle has only the commit of HEAD. The branch is found as `git clone` finds it: `main`, else `master`, else any branch with that commit. */
function headOf({ refs }: BundleHeader, others?: RefView): ByteString | undefined {
  const oid = refs.get("HEAD");
  if (oid === undefined) return undefined;
  const matchesHead = (name: ByteString) => name.startsWith(branches) && (refs.get(name) ?? others?.get(name)?.oid) === oid;
  for (const name of [defaultHead, "refs/heads/master", ...refs.keys()]) if (matchesHead(name)) return name;
  for (const { name } of others?.withPrefix(branches) ?? []) if (matchesHead(name)) return name;
  return undefined;
}
