import { type ByteString, CodedError, toByteString } from "../base/index.ts";
import { openBundle } from "../git/index.ts";
import type { Logger } from "../observability/index.ts";
import { objectTypes, readHookArchive } from "../operations/read/index.ts";
import { Draft, knownTips } from "../operations/write/index.ts";
import { defaultHead, distinctTips } from "../refs/index.ts";
import { type HookFile, type Replica, type ReplicaTarget, replicate } from "../repository/index.ts";
import { type BackupLocation, type Manifest, readLatestManifest, readManifest, type Step } from "./manifest.ts";
import { type RefList, readRefList } from "./ref-list.ts";
import type { Sink } from "./sink.ts";

export interface RestoreRequest {
  readonly location: BackupLocation;
  /** "" for the repository's latest backup. */
  readonly id: string;
  /** Whether to fall back to the latest backup if the repository has none with that id. */
  readonly useLatest: boolean;
}

/** An open backup. */
interface Source {
  readonly sink: Sink;
  readonly steps: readonly Step[];
  readonly refs: RefList;
  readonly logger: Logger;
}

/**
 * Gives a repository the refs, HEAD and custom hooks of a backup, and creates it if it is missing. Lost objects are replaced. Nothing changes before
 * the whole backup is read. Errors: `not_found`, `corrupt`, those of the sink and of `replicate`.
 */
export async function restoreBackup(
  target: ReplicaTarget,
  { location, id, useLatest }: RestoreRequest,
  logger: Logger,
  signal: AbortSignal,
): Promise<void> {
  const named = id === "" ? undefined : await readManifest(location, id, signal);
  const manifest = named ?? (id === "" || useLatest ? await readLatestManifest(location, signal) : undefined);
  if (!manifest) throw new CodedError("not_found", "restore repository: the backup doesn't exist");
  if (manifest.non_existent) return;
  const { sink } = location;
  const { steps } = manifest;
  const last = steps.at(-1) as Step;
  // The ref list is authoritative, not `empty`: Gitaly leaves that set in the increments of a backup that began empty.
  const refs = (await readRefList(sink, last.ref_path, signal)) ?? (manifest.empty ? new Map() : undefined);
  if (!refs) throw new CodedError("corrupt", "the ref list of the backup is missing", { key: last.ref_path });
  const replica: Replica = {
    objectFormat: manifest.object_format || "sha1",
    head: headOf(manifest, refs),
    hooks: await readHooks(sink, last, signal),
    withContent: async (base, use) => {
      await using draft = await Draft.begin(base);
      const source = { sink, steps, refs, logger };
      const own = await distinctTips(base.refs);
      if (own.size > 0 && !(await hasHistory(draft, own, [], signal)))
        return await use(await repair(target, draft, source, signal), "stored");
      const known = [...knownTips(base)];
      const restored = (await hasHistory(draft, refs.values(), known, signal)) ? refs : await unbundle(draft, source, known, signal);
      await use(restored, () => packOf(draft, restored.values(), known, signal));
    },
  };
  await replicate(target, replica, signal);
}

/** Old manifests do not name the branch. */
function headOf({ head_reference: head }: Manifest, refs: RefList): ByteString {
  if (head) return toByteString(head);
  const matchesHead = (name: ByteString) => name.startsWith("refs/heads/") && refs.has(name) && refs.get(name) === refs.get("HEAD");
  return [defaultHead, "refs/heads/master", ...refs.keys()].find(matchesHead) ?? defaultHead;
}

async function readHooks(sink: Sink, { custom_hooks_path: key }: Step, signal: AbortSignal): Promise<readonly HookFile[] | undefined> {
  await using archive = key ? await sink.open(key, signal) : undefined;
  return archive && (await readHookArchive(archive.body));
}

/** Whether the draft and its repository have all objects that `tips` reach, apart from the history of `known`. */
async function hasHistory(draft: Draft, tips: Iterable<string>, known: readonly string[], signal: AbortSignal): Promise<boolean> {
  try {
    await draft.read({ command: "rev-list", flags: ["--objects", "--stdin", "--quiet"], input: revisions(tips, known) }, signal);
    return true;
  } catch (error) {
    if (!CodedError.is(error, "git_failed")) throw error;
    return false;
  }
}

function packOf(draft: Draft, tips: Iterable<string>, known: readonly string[], signal: AbortSignal): AsyncIterable<Uint8Array> {
  const flags = ["--revs", "--stdout", "--delta-base-offset", "--quiet"];
  return draft.output({ command: "pack-objects", flags, input: revisions(tips, known) }, signal);
}

function revisions(tips: Iterable<string>, known: readonly string[]): string {
  return [...new Set(tips), ...known.map((oid) => `^${oid}`), ""].join("\n");
}

/** Stores the backup's whole history in a repository that has lost objects, and returns the refs to restore. */
async function repair({ repositories, name, caller }: ReplicaTarget, draft: Draft, source: Source, signal: AbortSignal): Promise<RefList> {
  source.logger.warn("the repository has lost objects; the whole history of the backup is restored");
  const restored = await unbundle(draft, source, [], signal);
  {
    await using write = await repositories.write(name, signal, caller);
    await write.keep(packOf(draft, restored.values(), [], signal), signal, "import");
  }
  await using version = await repositories.open(name, signal, { toWrite: true });
  await using repaired = await Draft.begin(version);
  if (await hasHistory(repaired, restored.values(), [], signal)) return restored;
  throw new CodedError("corrupt", "the repository is still damaged; remove it and restore it again");
}

/** Adds the objects of all steps to the draft, and returns the refs to restore. The history of `known` is complete. */
async function unbundle(
  draft: Draft,
  { sink, steps, refs, logger }: Source,
  known: readonly string[],
  signal: AbortSignal,
): Promise<RefList> {
  const bundled = new Map<ByteString, string>();
  let absent: string | undefined;
  for (const { bundle_path: key } of steps) {
    await using file = await sink.open(key, signal);
    // A step without refs has no bundle.
    if (!file) absent ??= key;
    else for (const [name, oid] of await addBundle(draft, key, file.body, signal)) bundled.set(name, oid);
  }
  const present = await objectTypes(draft, refs.values(), signal);
  const lost = [...refs].filter(([, oid]) => !present.has(oid)).map(([name]) => name);
  if (absent !== undefined && !(await hasHistory(draft, refs.values(), known, signal))) {
    throw new CodedError("corrupt", "a bundle of the backup is missing", { key: absent });
  }
  if (lost.length === 0) return refs;
  // Gitaly lists the refs before it bundles them, and they may have moved or gone in between.
  logger.warn("refs changed during the backup; they are restored as its bundles have them", {
    refs: lost.slice(0, 20),
    count: lost.length,
  });
  const restored = new Map(refs);
  for (const name of lost) {
    const oid = bundled.get(name);
    if (oid === undefined) restored.delete(name);
    else restored.set(name, oid);
  }
  return restored;
}

async function addBundle(draft: Draft, key: string, body: AsyncIterable<Uint8Array>, signal: AbortSignal): Promise<RefList> {
  try {
    const { refs, pack } = await openBundle(body);
    // For a step without new objects, Gitaly leaves the header that git wrote before it refused to create an empty bundle.
    if (refs.size > 0) await draft.addPack(pack, signal);
    return refs;
  } catch (error) {
    if (!CodedError.is(error, "invalid_argument") && !CodedError.is(error, "git_failed")) throw error;
    throw new CodedError("corrupt", "a bundle of the backup cannot be unpacked", { ...error.fields, key }, { cause: error });
  }
}
