import { type ByteString, CodedError, neverAborted } from "../base/index.ts";
import type { OpenBundle } from "../git/index.ts";
import { defaultHead, isRefName, type ObjectFormat, type RefUpdate, zeroOid } from "../refs/index.ts";
import type { HookFile } from "./custom-hooks/custom-hooks.ts";
import { type ImportTarget, importRefs } from "./remote-imports.ts";

/** What another storage has of a repository. */
export interface Replica {
  readonly objectFormat: ObjectFormat;
  readonly head: ByteString;
  /** Undefined if it has no refs. */
  readonly bundle: OpenBundle | undefined;
  readonly hooks: readonly HookFile[];
}

type Target = Omit<ImportTarget, "openRemote">;

/**
 * Gives a repository exactly the refs, HEAD and custom hooks of a replica. Creates it if it is missing, and removes it again if that fails. No
 * hooks run. Errors: those of `importRefs`, `failed_precondition` if the object formats differ.
 */
export async function replicate(target: Target, replica: Replica, signal: AbortSignal): Promise<void> {
  const { repositories, name, caller } = target;
  const { objectFormat, bundle, hooks } = replica;
  const head = isRefName(replica.head) ? replica.head : defaultHead;
  const isNew = !(await repositories.exists(name, signal));
  if (isNew) await repositories.create(name, { objectFormat, head, headChosen: true }, signal, caller);
  try {
    const updates = await updatesFor(target, replica, signal);
    const pack = async function* (): AsyncGenerator<Uint8Array> {
      if (bundle) yield* bundle.pack;
    };
    await importRefs(target, updates, pack, signal);
    if (!isNew) await repositories.setHead(name, head, signal, caller);
    if (!isNew || hooks.length > 0) await repositories.customHooks.set(name, hooks, signal, caller);
  } catch (error) {
    // Also if the caller has given up. The first error says more than that of a store that refuses this too.
    if (isNew) await repositories.remove(name, neverAborted, caller).catch(() => {});
    throw error;
  }
}

async function updatesFor({ repositories, name }: Target, { objectFormat, bundle }: Replica, signal: AbortSignal): Promise<RefUpdate[]> {
  await using version = await repositories.open(name, signal, { toWrite: true });
  if (version.objectFormat !== objectFormat) throw new CodedError("failed_precondition", "the source has another object format");
  const zero = zeroOid(objectFormat);
  const names = new Set([...Array.from(version.refs.withPrefix("refs/"), (ref) => ref.name), ...(bundle?.refs.keys() ?? [])]);
  return [...names]
    .filter((ref) => isRefName(ref) && !version.symbolicRefs.has(ref))
    .map((ref) => ({ ref, oldOid: version.refs.get(ref)?.oid ?? zero, newOid: bundle?.refs.get(ref) ?? zero }))
    .filter(({ oldOid, newOid }) => oldOid !== newOid);
}
