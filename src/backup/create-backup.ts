import { type ByteString, type Clock, CodedError, displayText, type RepositoryName } from "../base/index.ts";
import { hookArchive, objectTypes } from "../operations/read/index.ts";
import { checkTableSize, hasRefs, type RefView } from "../refs/index.ts";
import type { Repositories, RepositoryVersion } from "../repository/index.ts";
import { type BackupLocation, nextStep, readLatestManifest, readManifest, type Step, writeManifest } from "./manifest.ts";
import { type RefList, readRefList, refLines, refListOf } from "./ref-list.ts";

export interface BackupRequest {
  readonly name: RepositoryName;
  readonly location: BackupLocation;
  readonly id: string;
  /** Whether to store only what an earlier backup lacks. Without a usable one, the backup is a full one. */
  readonly incremental: boolean;
  /** The earlier backup. If it is "" or the repository was not part of it, the repository's latest one is used. */
  readonly earlierId: string;
}

interface BackupDeps {
  readonly repositories: Repositories;
  readonly clock: Clock;
}

/** What an increment builds on. */
interface BackupBase {
  readonly steps: readonly Step[];
  readonly refs: RefList;
}

const emptyBase: BackupBase = { steps: [], refs: new Map() };

/**
 * Stores the refs, objects and custom hooks of one version of a repository, or records that it does not exist. Errors: `git_failed`,
 * `limit_exceeded`, those of the sink and of `Repositories.open`.
 */
export async function createBackup({ repositories, clock }: BackupDeps, request: BackupRequest, signal: AbortSignal): Promise<void> {
  const { name, location, id } = request;
  const { sink } = location;
  await using version = await repositories.open(name, signal, { maxStaleMs: 0 }).catch((error: unknown) => {
    if (!CodedError.is(error, "repository_not_found")) throw error;
    return undefined;
  });
  if (!version) {
    return await writeManifest(
      location,
      id,
      { empty: true, non_existent: true, object_format: "", steps: [nextStep(location, id, [])] },
      signal,
    );
  }
  const earlier = request.incremental ? await findBase(request, version, signal) : emptyBase;
  const step = nextStep(location, id, earlier.steps);
  const refs = await refListOf(version);
  const hooks = await repositories.customHooks.get(name, signal);
  if (refs.size > 0) await sink.write(step.bundle_path, bundleOf(version, refs, earlier.refs, signal), signal);
  if (hooks.length > 0) await sink.write(step.custom_hooks_path, hookArchive(hooks, clock.now() / 1000), signal);
  await sink.write(step.ref_path, await refLines(refs), signal);
  const metadata = {
    empty: refs.size === 0,
    non_existent: false,
    object_format: version.objectFormat,
    head_reference: displayText(version.head),
  };
  await writeManifest(location, id, { ...metadata, steps: [...earlier.steps, step] }, signal);
}

async function findBase({ location, earlierId }: BackupRequest, version: RepositoryVersion, signal: AbortSignal): Promise<BackupBase> {
  const named = earlierId === "" ? undefined : await readManifest(location, earlierId, signal);
  const manifest = named ?? (await readLatestManifest(location, signal));
  if (!manifest || manifest.non_existent || manifest.object_format !== version.objectFormat) return emptyBase;
  let refs: RefList | undefined;
  for (const step of manifest.steps) {
    refs = await readRefList(location.sink, step.ref_path, signal);
    // Gitaly fetches each step without pruning, so it cannot restore `a/b` after `a`, or the other way round.
    if (!refs || [...refs.keys()].some((name) => collides(name, version.refs))) return emptyBase;
  }
  return refs ? { steps: manifest.steps, refs } : emptyBase;
}

/** Whether a name has a directory/file conflict with one of the refs. */
function collides(name: ByteString, refs: RefView): boolean {
  if (refs.get(name)) return false;
  if (hasRefs(refs, `${name}/`)) return true;
  return [...name.matchAll(/\//g)].some(({ index }) => refs.get(name.slice(0, index)));
}

/**
 * A bundle with all refs, and the objects that are unreachable from `known`. `git bundle` would write none if there are no such objects,
 * and Gitaly cannot restore a step that has refs and no bundle. On a standalone node it could also see newer refs than the version's.
 */
async function* bundleOf(version: RepositoryVersion, refs: RefList, known: RefList, signal: AbortSignal): AsyncGenerator<Uint8Array> {
  const stored = await objectTypes(version, known.values(), signal);
  const prerequisites = [...stored].filter(([, type]) => type === "commit").map(([oid]) => `-${oid} \n`);
  const signature = version.objectFormat === "sha1" ? "# v2 git bundle\n" : "# v3 git bundle\n@object-format=sha256\n";
  const header = Buffer.concat([Buffer.from(signature + prerequisites.join("")), await refLines(refs), Buffer.from("\n")]);
  // A restore reads no longer header or ref file.
  checkTableSize(header.length);
  yield header;
  const input = [...new Set(refs.values()), ...Array.from(stored.keys(), (oid) => `^${oid}`), ""].join("\n");
  const flags = ["--revs", "--stdout", "--thin", "--delta-base-offset", "--quiet"];
  yield* version.output({ command: "pack-objects", flags, input }, signal);
}
