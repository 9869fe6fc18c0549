import { parse, stringify } from "smol-toml";
import * as z from "zod";
import { CodedError, type RepositoryName } from "../base/index.ts";
import { keyOf, newest, readWhole, type Sink } from "./sink.ts";

const step = z.object({
  bundle_path: z.string(),
  ref_path: z.string(),
  previous_ref_path: z.string().optional(),
  custom_hooks_path: z.string().optional(),
});

const manifest = z.object({
  empty: z.boolean().default(false),
  non_existent: z.boolean().default(false),
  /** "" for a repository that did not exist. */
  object_format: z.enum(["sha1", "sha256", ""]).default(""),
  head_reference: z.string().optional(),
  steps: z.array(step).min(1),
});

/** The files of a full backup, or of one increment. A step need not have a bundle or hooks. */
export type Step = z.infer<typeof step>;

/** Describes a backup of one repository, in Gitaly's format. */
export type Manifest = z.infer<typeof manifest>;

/** Where the backups of one repository are. */
export interface BackupLocation {
  readonly sink: Sink;
  /** A directory in the sink, or "". */
  readonly prefix: string;
  /** The name under which the repository is stored. */
  readonly vanity: RepositoryName;
}

/** Gitaly 18.9 keeps a copy of the latest manifest under this id. Later versions take the one that was written last. */
const latestId = "+latest";
const suffix = ".toml";
/** Every release reads a manifest of this size. */
const maxNewManifestBytes = 16 * 1024 ** 2;
/** The bound of reads. Releases up to 0.2.0 did not check what they wrote. */
const maxManifestBytes = 2 * maxNewManifestBytes;

/** Checks that an id is one segment of a path. Errors: `invalid_argument`. */
export function checkBackupId(id: string): string {
  if (id === "" || id.includes("/")) throw new CodedError("invalid_argument", "a backup id must be a file name");
  return keyOf(id);
}

/** The step that follows `before` in the backup `id`. */
export function nextStep({ prefix, vanity }: BackupLocation, id: string, before: readonly Step[]): Step & { custom_hooks_path: string } {
  const number = String(before.length + 1).padStart(3, "0");
  const path = (ending: string) => keyOf(prefix, vanity.storageName, vanity.relativePath, checkBackupId(id), `${number}.${ending}`);
  const previous = before.at(-1);
  return {
    bundle_path: path("bundle"),
    ref_path: path("refs"),
    ...(previous && { previous_ref_path: previous.ref_path }),
    custom_hooks_path: path("custom_hooks.tar"),
  };
}

/** Undefined if there is no such backup. Errors: `corrupt`, those of the sink. */
export async function readManifest(location: BackupLocation, id: string, signal: AbortSignal): Promise<Manifest | undefined> {
  const key = manifestKey(location, id);
  const bytes = await readWhole(location.sink, key, maxManifestBytes, signal);
  try {
    return bytes && manifest.parse(parse(bytes.toString()));
  } catch (cause) {
    throw new CodedError("corrupt", "the manifest of the backup is malformed", { key }, { cause });
  }
}

/** Undefined if the repository has no backup. Errors: those of `readManifest`. */
export async function readLatestManifest(location: BackupLocation, signal: AbortSignal): Promise<Manifest | undefined> {
  const entries = (await location.sink.list(manifestDir(location), signal)).filter(({ name }) => name.endsWith(suffix));
  // A bucket's timestamps have a resolution of one second. The copy is written after its original, so it wins a tie.
  const name = newest(
    entries.map((entry) => (entry.name === latestId + suffix ? { ...entry, modifiedMs: entry.modifiedMs + 0.001 } : entry)),
  );
  return name === undefined ? undefined : await readManifest(location, name.slice(0, -suffix.length), signal);
}

/** Completes a backup: restores find it from now on. Errors: `limit_exceeded`, those of the sink. */
export async function writeManifest(location: BackupLocation, id: string, content: Manifest, signal: AbortSignal): Promise<void> {
  const bytes = Buffer.from(`${stringify(content)}\n`);
  if (bytes.length > maxNewManifestBytes) {
    throw new CodedError("limit_exceeded", "the backup has too many increments; make a full backup", { steps: content.steps.length });
  }
  for (const one of [id, latestId]) await location.sink.write(manifestKey(location, one), bytes, signal);
}

function manifestDir({ prefix, vanity }: BackupLocation): string {
  return keyOf(prefix, "manifests", vanity.storageName, vanity.relativePath);
}

function manifestKey(location: BackupLocation, id: string): string {
  return keyOf(manifestDir(location), checkBackupId(id) + suffix);
}
