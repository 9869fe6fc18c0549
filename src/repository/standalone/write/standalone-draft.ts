import { copyFile, link, mkdir, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { type ByteString, type Caller, makeDir, type RepositoryName, randomHex, toByteString } from "../../../base/index.ts";
import { initialHead, noSymbolicRefs, type PackedRefTable, type RefResult, type SymbolicRefs } from "../../../refs/index.ts";
import { writeHookDirectory } from "../../custom-hooks/hook-directory.ts";
import { filesBelow } from "../../files-below.ts";
import { initialRefs } from "../../initial-refs.ts";
import type { DraftOptions } from "../../repositories.ts";
import { originRules, type WriteRequest } from "../../write/write-request.ts";
import { writeFailure } from "../disk-error.ts";
import { DiskRepository, type DiskRepositoryDeps } from "../disk-repository.ts";
import { toPath } from "../file-stamp.ts";
import { fsyncPath, keepFileOf, migratePack, releasePack } from "../migrate-pack.ts";
import { checkVacant, type DraftDirectory, makeDraftDirectory, placeRepository, writeRepository } from "../repository-lifecycle.ts";
import { StandaloneVersion } from "../standalone-version.ts";
import type { StorageDirectory } from "../storage-directory.ts";
import { StandaloneWrite, type StandaloneWriteDeps, type StandaloneWriteTarget } from "./standalone-write.ts";

export interface StandaloneDraftOptions extends DraftOptions {
  /** Default: none. */
  readonly symbolicRefs?: SymbolicRefs;
  /** A git directory whose LFS objects the repository gets. Default: none. */
  readonly lfsSourceDir?: string | undefined;
}

interface DraftRequest {
  readonly storage: StorageDirectory;
  readonly name: RepositoryName;
  readonly caller: Caller;
  readonly options: StandaloneDraftOptions;
}

type DraftTarget = StandaloneWriteTarget & DraftRequest & { readonly directory: DraftDirectory };

/** A write that creates its repository. It builds it in the storage's temporary directory, and one rename makes it appear. */
export class StandaloneDraft extends StandaloneWrite {
  readonly #target: DraftTarget;

  private constructor(target: DraftTarget, deps: StandaloneWriteDeps) {
    super(target, deps);
    this.#target = target;
  }

  /** Errors: those of `checkVacant`. */
  static async open(request: DraftRequest, deps: StandaloneWriteDeps & DiskRepositoryDeps, signal: AbortSignal): Promise<StandaloneDraft> {
    const { storage, name, options } = request;
    await checkVacant(storage, name.relativePath);
    const directory = await makeDraftDirectory(storage, deps);
    try {
      const gitDir = join(directory.path, "repository");
      await writeRepository(gitDir, options);
      if (options.hooks?.length) await writeHookDirectory(join(gitDir, "custom_hooks"), options.hooks);
      if (options.lfsSourceDir !== undefined) await linkLfsObjects(options.lfsSourceDir, gitDir, signal);
      const quarantineDir = join(directory.path, `tmp_objdir-incoming-${randomHex(deps.random, 6)}`);
      await mkdir(quarantineDir, { mode: 0o700 });
      const repository = new DiskRepository(gitDir, name.relativePath, deps);
      const view = await repository.read(signal);
      const version = new StandaloneVersion(name, view, deps);
      const { journalDir } = storage;
      return new StandaloneDraft({ ...request, ...name, directory, repository, view, version, quarantineDir, journalDir }, deps);
    } catch (error) {
      await directory[Symbol.asyncDispose]();
      throw error;
    }
  }

  override async commit(push: WriteRequest, signal: AbortSignal): Promise<readonly RefResult[]> {
    const { storage, relativePath, repository, options } = this.#target;
    const { results, refs } = await initialRefs(push.commands, options.objectFormat);
    if (!refs) return results;
    await push.outbox?.written;
    try {
      await this.#fill(push, refs);
      signal.throwIfAborted();
      await placeRepository(storage, relativePath, repository.gitDir);
    } catch (error) {
      throw writeFailure(error, { relativePath });
    }
    return results;
  }

  override async [Symbol.asyncDispose](): Promise<void> {
    await this.#target.directory[Symbol.asyncDispose]();
  }

  async #fill({ pack, origin }: WriteRequest, refs: PackedRefTable): Promise<void> {
    const { gitDir } = this.#target.repository;
    const { headChosen, symbolicRefs = noSymbolicRefs } = this.#target.options;
    const objectDir = join(gitDir, "objects");
    if (pack) {
      await migratePack(objectDir, pack, "");
      await releasePack(keepFileOf(objectDir, pack), "");
    }
    const head = originRules[origin].setsHead && !headChosen ? initialHead(refs) : undefined;
    if (head !== undefined) await writeSynced(gitDir, "HEAD", `ref: ${head}\n`);
    for (const [name, target] of symbolicRefs) await writeSynced(gitDir, name, `ref: ${target}\n`);
    if (refs.size > 0) await writeSynced(gitDir, "packed-refs", refs.toPackedRefs());
  }
}

/** Writes a file of a repository durably, with its directories. */
async function writeSynced(gitDir: string, name: ByteString, content: ByteString | Uint8Array): Promise<void> {
  const pathOf = (relative: ByteString) => toPath(`${toByteString(gitDir)}/${relative}`);
  await mkdir(pathOf(dirname(name)), { recursive: true });
  await writeFile(pathOf(name), content, "latin1");
  for (let path = name; path !== "."; path = dirname(path)) await fsyncPath(pathOf(path));
  await fsyncPath(gitDir);
}

/** Gives a new git directory the LFS objects of another one. They are immutable, so both share them through hard links if possible. */
async function linkLfsObjects(sourceDir: string, targetDir: string, signal: AbortSignal): Promise<void> {
  const unsynced = new Set<string>();
  for (const { path } of await filesBelow(join(sourceDir, "lfs/objects"), signal, "lfs/objects/")) {
    signal.throwIfAborted();
    const [from, to] = [join(sourceDir, path), join(targetDir, path)];
    await makeDir(dirname(to));
    await link(from, to).catch(() => copyFile(from, to));
    for (let part = path; part !== "."; part = dirname(part)) unsynced.add(join(targetDir, part));
  }
  for (const path of unsynced) await fsyncPath(path);
}
