import { chmod, lstat, mkdir, readdir, rename, rm, stat, utimes, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { type Clock, CodedError, errnoOf, makeDir, type Random, randomHex, toByteString, undefinedIfNotFound } from "../../base/index.ts";
import type { TaskDeps } from "../../tasks/index.ts";
import type { CreateOptions } from "../repositories.ts";
import { bareConfig } from "../repository-layout.ts";
import { missingParts } from "./is-repository.ts";
import { fsyncPath } from "./migrate-pack.ts";
import type { StorageDirectory } from "./storage-directory.ts";
import { markHeadChosen } from "./write/head-file.ts";

/** The name prefix of unfinished directories in a storage's temporary directory. */
export const draftPrefix = "create-";
const removedPrefix = "removed-";
/** An unfinished directory that nobody has touched for this long is deleted. */
const abandonedAfterMs = 3_600_000;
const touchEveryMs = 300_000;

/** A directory in a storage's temporary directory. No sweep takes it until it is disposed, which deletes it and never rejects. */
export interface DraftDirectory extends AsyncDisposable {
  readonly path: string;
}

type LifeDeps = Pick<TaskDeps, "clock" | "random">;

/** Makes an empty directory on the storage's disk. */
export async function makeDraftDirectory({ tempDir }: StorageDirectory, { clock, random }: LifeDeps): Promise<DraftDirectory> {
  const path = join(tempDir, `${draftPrefix}${randomHex(random, 8)}`);
  await makeDir(path);
  let timer: Disposable;
  const schedule = () => {
    timer = clock.timer(touchEveryMs, () => {
      const now = new Date(clock.now());
      utimes(path, now, now).catch(() => {});
      schedule();
    });
  };
  schedule();
  return {
    path,
    [Symbol.asyncDispose]: async () => {
      timer[Symbol.dispose]();
      // A sweep deletes what is left.
      await rm(path, { recursive: true, force: true }).catch(() => {});
    },
  };
}

/** Creates an empty repository. Errors: those of `checkVacant` and `placeRepository`. */
export async function createRepository(
  storage: StorageDirectory,
  relativePath: string,
  options: CreateOptions,
  deps: LifeDeps,
): Promise<void> {
  await checkVacant(storage, relativePath);
  await using draft = await makeDraftDirectory(storage, deps);
  await writeRepository(draft.path, options);
  await placeRepository(storage, relativePath, draft.path);
}

/** Fails early if a repository cannot get this path. Errors: `repository_exists`, `invalid_path`. */
export async function checkVacant(storage: StorageDirectory, relativePath: string): Promise<void> {
  const target = await storage.locate(relativePath);
  await checkParents(storage, relativePath);
  await checkNoRepository(target, relativePath);
}

/** Renames a finished repository to its path. Errors: `repository_exists`, `invalid_path`, `failed_precondition`, `outcome_unknown`. */
export async function placeRepository(storage: StorageDirectory, relativePath: string, draft: string): Promise<void> {
  const target = await storage.locate(relativePath);
  await checkParents(storage, relativePath);
  try {
    await makeDir(dirname(target));
    await rename(draft, target);
    await fsyncPath(dirname(target)).catch((cause: unknown) => {
      throw new CodedError("outcome_unknown", "the repository was created, but may not survive a crash", { relativePath }, { cause });
    });
  } catch (error) {
    if (!["ENOTEMPTY", "EEXIST", "ENOTDIR"].includes(errnoOf(error) ?? "")) throw error;
    await checkNoRepository(target, relativePath);
    const isTaken = await lstat(target).then(
      () => true,
      () => false,
    );
    // Otherwise a file has the name of one of its directories.
    const code = isTaken ? "repository_exists" : "failed_precondition";
    throw new CodedError(code, "something that is no repository has this name", { relativePath }, { cause: error });
  }
}

async function checkNoRepository(target: string, relativePath: string): Promise<void> {
  if ((await missingParts(toByteString(target))).length > 0) return;
  throw new CodedError("repository_exists", "repository exists already", { relativePath });
}

/** Moves the repository away. Returns a function that deletes its files. Errors: `repository_not_found`. */
export async function removeRepository(storage: StorageDirectory, relativePath: string, random: Random): Promise<() => Promise<void>> {
  const target = await storage.locate(relativePath);
  const aside = join(storage.tempDir, `${removedPrefix}${randomHex(random, 8)}`);
  // A broken repository, which lacks some of its parts, can be removed too.
  if ((await missingParts(toByteString(target))).length === 3) throw notFound(relativePath);
  await rename(target, aside);
  await fsyncPath(dirname(target));
  return () => rm(aside, { recursive: true, force: true });
}

/** Deletes what is left in the temporary directory after a crash. */
export async function sweepDrafts(storage: StorageDirectory, clock: Clock): Promise<void> {
  for (const name of await readdir(storage.tempDir)) {
    const path = join(storage.tempDir, name);
    if (name.startsWith(removedPrefix)) await rm(path, { recursive: true, force: true });
    const stats = name.startsWith(draftPrefix) ? await stat(path).catch(undefinedIfNotFound) : undefined;
    if (!stats || clock.now() - stats.mtimeMs <= abandonedAfterMs) continue;
    // A writer that was only suspended must fail, and not publish a half-deleted repository.
    const aside = join(storage.tempDir, `${removedPrefix}${name}`);
    await rename(path, aside).catch(undefinedIfNotFound);
    await rm(aside, { recursive: true, force: true });
  }
}

function notFound(relativePath: string): CodedError {
  return new CodedError("repository_not_found", "repository not found", { relativePath });
}

/** Writes the same files as `git init --bare`. */
export async function writeRepository(dir: string, { objectFormat, head, headChosen }: CreateOptions): Promise<void> {
  await makeDir(join(dir, "objects", "info"));
  await mkdir(join(dir, "objects", "pack"));
  await makeDir(join(dir, "refs", "heads"));
  await mkdir(join(dir, "refs", "tags"));
  await writeFile(join(dir, "HEAD"), `ref: ${head}\n`, "latin1");
  await writeFile(join(dir, "config"), bareConfig(objectFormat));
  if (headChosen) await markHeadChosen(dir);
  await chmod(dir, 0o755 & ~process.umask());
  for (const name of ["HEAD", "config", "."]) await fsyncPath(join(dir, name));
}

/** Refuses a path inside another repository. Errors: `invalid_path`. */
async function checkParents({ path }: StorageDirectory, relativePath: string): Promise<void> {
  for (let end = relativePath.lastIndexOf("/"); end > 0; end = relativePath.lastIndexOf("/", end - 1)) {
    const parent = relativePath.slice(0, end);
    if ((await missingParts(toByteString(join(path, parent)))).length > 0) continue;
    throw new CodedError("invalid_path", "relative path lies inside another repository", { relativePath, parent });
  }
}
