import { mkdir, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { type ByteString, forEachInSlices, makeDir, mapInSlices } from "../../base/index.ts";
import {
  distinctTips,
  type ObjectFormat,
  oidLength,
  oidsByName,
  type RefEntry,
  type RefUpdate,
  updatesBetween,
  zeroOid,
} from "../../refs/index.ts";
import type { GitDirectories } from "../processes/git-environment.ts";
import { privateSubdirectory } from "../processes/private-subdirectory.ts";
import { gitFailed, type ProcessGate } from "../processes/process-gate.ts";
import { readOutput } from "../processes/read-output.ts";
import type { VersionView } from "./version-view.ts";

/** The repository that a scratch repository stands in for, or only the object format of one that does not exist yet. */
export type ScratchBase = VersionView | { readonly objectFormat: ObjectFormat };

export interface ScratchDeps {
  readonly gate: ProcessGate;
  /** A directory for private files. */
  readonly dir: string;
}

interface ScratchOptions {
  /** Whether it starts with the refs of its base. Otherwise it has none. */
  readonly withRefs: boolean;
  /** Whether it serves a call that contacts a remote. */
  readonly isRemote: boolean;
}

/** A private repository that borrows the objects of its base, for programs that move refs themselves. Disposing removes it. */
export class ScratchRepository implements AsyncDisposable {
  readonly directories: GitDirectories;
  readonly #base: ScratchBase;
  readonly #isRemote: boolean;
  readonly #gate: ProcessGate;

  private constructor(gitDir: string, base: ScratchBase, isRemote: boolean, gate: ProcessGate) {
    this.directories = { gitDir, objectDir: join(gitDir, "objects") };
    this.#base = base;
    this.#isRemote = isRemote;
    this.#gate = gate;
  }

  static async create(base: ScratchBase, options: ScratchOptions, deps: ScratchDeps, signal: AbortSignal): Promise<ScratchRepository> {
    const snapshot = "snapshot" in base ? await base.snapshot(signal) : undefined;
    const borrowed = snapshot ? [snapshot.objectDir, ...(snapshot.alternates ?? [])] : [];
    const gitDir = await privateSubdirectory(deps.dir, "scratch-");
    try {
      await writeGitDir(gitDir, base.objectFormat, options.withRefs && "refs" in base ? base.refs.withPrefix("refs/") : []);
      for (const dir of ["objects/pack", "objects/info"]) await makeDir(join(gitDir, dir));
      await writeFile(join(gitDir, "objects/info/alternates"), borrowed.map((dir) => `${dir}\n`).join(""));
      return new ScratchRepository(gitDir, base, options.isRemote, deps.gate);
    } catch (error) {
      await rm(gitDir, { recursive: true, force: true });
      throw error;
    }
  }

  /** The updates that would give the base the same refs, and the values in `unwritten`. Errors: `git_failed`. */
  async changes(signal: AbortSignal, unwritten: ReadonlyMap<ByteString, string> = new Map()): Promise<readonly RefUpdate[]> {
    const listing = { command: "for-each-ref", flags: ["--format=%(objectname)%(refname)"], directories: this.directories } as const;
    const { text, exit } = await readOutput(this.#gate, listing, "", signal);
    if (exit.code !== 0) throw gitFailed("for-each-ref", exit);
    const [zero, length] = [zeroOid(this.#base.objectFormat), oidLength(this.#base.objectFormat)];
    const before = "refs" in this.#base ? await oidsByName(this.#base.refs) : new Map<ByteString, string>();
    const after = new Map<ByteString, string>();
    await forEachInSlices(text.matchAll(/[^\n]+/g), ([line]) => void after.set(line.slice(length), line.slice(0, length)));
    for (const [ref, oid] of unwritten) after.set(ref, oid);
    return await updatesBetween(before, after, zero);
  }

  /** A pack with the objects that these updates need beyond the history of the base. Errors: `git_failed`. */
  async *pack(updates: readonly RefUpdate[], signal: AbortSignal): AsyncGenerator<Uint8Array> {
    const flags = ["--revs", "--stdout", "--delta-base-offset", "--quiet"];
    const known = "refs" in this.#base ? await distinctTips(this.#base.refs) : [];
    const excluded = await mapInSlices(known, (oid) => `^${oid}`);
    await using child = await this.#gate.start(
      { command: "pack-objects", flags, directories: this.directories, isRemote: this.#isRemote },
      signal,
    );
    child.stdin.end([...updates.map(({ newOid }) => newOid), ...excluded, ""].join("\n"));
    yield* child.stdout.iterator({ destroyOnReturn: false }) as AsyncIterable<Buffer>;
    const exit = await child.exited;
    signal.throwIfAborted();
    if (exit.code !== 0) throw gitFailed("pack-objects", exit);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await rm(this.directories.gitDir, { recursive: true, force: true });
  }
}

/** Writes a bare repository with these refs and without an object directory. */
export async function writeGitDir(gitDir: string, objectFormat: ObjectFormat, refs: Iterable<RefEntry>): Promise<void> {
  await makeDir(gitDir);
  await initGitDir(gitDir, objectFormat, "refs/heads/main");
  const lines = await mapInSlices(refs, ({ name, oid }) => `${oid} ${name}\n`);
  await writeFile(join(gitDir, "packed-refs"), lines.join(""), "latin1");
}

/** Makes an empty directory a bare repository without refs and without an object directory. */
export async function initGitDir(gitDir: string, format: ObjectFormat, head: ByteString): Promise<void> {
  await Promise.all([
    mkdir(join(gitDir, "refs")),
    writeFile(join(gitDir, "HEAD"), `ref: ${head}\n`, "latin1"),
    writeFile(join(gitDir, "config"), configOf(format)),
  ]);
}

function configOf(format: ObjectFormat): string {
  return format === "sha1"
    ? "[core]\n\trepositoryformatversion = 0\n\tbare = true\n"
    : "[core]\n\trepositoryformatversion = 1\n\tbare = true\n[extensions]\n\tobjectformat = sha256\n";
}
