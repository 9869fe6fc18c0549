import { type ByteString, CodedError } from "../base/index.ts";
import type { OpenBundle } from "../git/index.ts";
import { defaultHead, isRefName, oidsByName, type RefUpdate, updatesBetween, zeroOid } from "../refs/index.ts";
import type { HookFile } from "./custom-hooks/custom-hooks.ts";
import type { CreateOptions } from "./repositories.ts";
import type { RepositoryVersion } from "./repository-version.ts";
import { type ImportedObjects, importInto, importRefs, type RefTarget } from "./write/import-refs.ts";

/** Moves a repository's refs to `refs`. */
type UseContent = (refs: ReadonlyMap<ByteString, string>, objects: ImportedObjects) => Promise<void>;

/** What another storage or a backup has of a repository. */
export interface Replica extends Omit<CreateOptions, "headChosen"> {
  /** Undefined leaves the repository's own. */
  readonly hooks: readonly HookFile[] | undefined;
  /** Prepares the refs and objects for a version of the target, and keeps them until `use` has resolved. */
  withContent(base: RepositoryVersion, use: UseContent): Promise<void>;
}

/** The repository that becomes a copy. */
export type ReplicaTarget = RefTarget;

/** The content of a complete bundle; none without one. */
export function contentOf(bundle: OpenBundle | undefined): Pick<Replica, "withContent"> {
  const pack = async function* (): AsyncGenerator<Uint8Array> {
    if (bundle) yield* bundle.pack;
  };
  return { withContent: (_base, use) => use(bundle?.refs ?? new Map(), pack) };
}

/**
 * Gives a repository exactly the refs, HEAD and custom hooks of a replica, and creates it if it is missing. No hooks run. Errors: those of
 * `importRefs`, `failed_precondition` if the object formats differ.
 */
export async function replicate(target: ReplicaTarget, replica: Replica, signal: AbortSignal): Promise<void> {
  const { repositories, name, caller } = target;
  if (!(await repositories.exists(name, signal, { toWrite: true }))) return await createReplica(target, replica, signal);
  await copyRefs(target, replica, signal);
  await repositories.setHead(name, headOf(replica), signal, caller);
  if (replica.hooks) await repositories.customHooks.set(name, replica.hooks, signal, caller);
}

/** Creates a repository from a replica, atomically. Errors: those of `Repositories.draft` and `importRefs`. */
export async function createReplica(target: ReplicaTarget, replica: Replica, signal: AbortSignal): Promise<void> {
  const { repositories, name, caller } = target;
  const { objectFormat, expiresAtMs, hooks = [] } = replica;
  const options = { objectFormat, head: headOf(replica), headChosen: true, hooks, ...(expiresAtMs !== undefined && { expiresAtMs }) };
  await using draft = await repositories.draft(name, options, signal, caller);
  await replica.withContent(draft.base, async (refs, objects) => importInto(draft, await updatesTo(draft.base, refs), objects, signal));
}

function headOf({ head }: Replica): ByteString {
  return isRefName(head) ? head : defaultHead;
}

async function copyRefs(target: ReplicaTarget, replica: Replica, signal: AbortSignal): Promise<void> {
  await using version = await target.repositories.open(target.name, signal, { toWrite: true });
  if (version.objectFormat !== replica.objectFormat) throw new CodedError("failed_precondition", "the source has another object format");
  await replica.withContent(version, async (refs, objects) => importRefs(target, await updatesTo(version, refs), objects, signal));
}

/** The updates that give a version exactly these refs. Its symbolic refs stay. */
async function updatesTo(version: RepositoryVersion, refs: ReadonlyMap<ByteString, string>): Promise<RefUpdate[]> {
  const updates = await updatesBetween(await oidsByName(version.refs), refs, zeroOid(version.objectFormat));
  return updates.filter(({ ref }) => isRefName(ref) && !version.symbolicRefs.has(ref));
}
