import { readdir, readFile, rename, stat } from "node:fs/promises";
import { join } from "node:path";
import { CodedError, makeDir } from "../../base/index.ts";
import type { LocalPack } from "../../refs/index.ts";
import type { VersionDirs } from "../directories/version-view.ts";
import { packedFiles } from "../packing/packed-files.ts";
import { feed } from "../processes/feed.ts";
import type { GitDirectories } from "../processes/git-environment.ts";
import { gitFailed, type ProcessGate } from "../processes/process-gate.ts";
import { readOutput } from "../processes/read-output.ts";
import type { ChildExit } from "../processes/spawner.ts";
import type { FsckFlags } from "./fsck-flags.ts";
import { hasFsckFinding } from "./unpack-problem.ts";

interface IndexPackOptions {
  readonly maxPackBytes: number;
  /** Whether all objects that the pack references are known to exist. Default: git checks that. */
  readonly linksExist?: boolean;
  readonly onStderr: ((chunk: Uint8Array) => void) | undefined;
  readonly signal: AbortSignal;
}

/** A completed pack of more bytes is not held in memory. */
const maxCompletedBytes = 1024 ** 2;

/** Runs `git index-pack` into a quarantine. */
export class PackIndexer {
  /** The quarantine, with the repository as its alternate. */
  readonly directories: GitDirectories;
  readonly #packDir: string;
  readonly #gate: ProcessGate;
  readonly #fsckFlags: FsckFlags;

  constructor(quarantineDir: string, snapshot: VersionDirs, gate: ProcessGate, fsckFlags: FsckFlags) {
    this.directories = { gitDir: snapshot.gitDir, objectDir: quarantineDir, alternates: [snapshot.objectDir] };
    this.#packDir = join(quarantineDir, "pack");
    this.#gate = gate;
    this.#fsckFlags = fsckFlags;
  }

  /** Makes the directories that git expects, also where another program has removed the quarantine. */
  async prepare(): Promise<void> {
    await makeDir(this.#packDir);
  }

  /** Indexes and checks the pack in `source`. Errors: `git_failed` if git refuses the pack; those of `source`. */
  async indexPack(source: AsyncIterator<Uint8Array>, options: IndexPackOptions): Promise<LocalPack> {
    await this.prepare();
    const exit = await this.#indexStream(source, options);
    if (exit.code === 0) return { ...(await this.#received()), linksExist: true };
    const complete = exit.code === undefined || hasFsckFinding(exit.stderr) ? undefined : await this.#recoverRejectedPack();
    if (complete === undefined) throw gitFailed("index-pack", exit);
    // Some refs may not need the object that the pack lacks. Index it again without that check; each ref is checked later.
    const secondExit = await this.#indexFile(complete, options.signal);
    if (secondExit.code === 0) return await this.#received();
    throw gitFailed("index-pack", hasFsckFinding(secondExit.stderr) ? secondExit : exit);
  }

  /**
   * Indexes and checks a pack that may have duplicate objects, which `indexPack` refuses. Errors: `git_failed` if git refuses the pack,
   * perhaps only because an old git supports no severities here.
   */
  async indexJoinedPack(pack: Uint8Array, { followLinks }: { readonly followLinks: boolean }, signal: AbortSignal): Promise<LocalPack> {
    const flags = ["--stdin", "--fix-thin", "--no-rev-index", this.#fsckFlags[followLinks ? "strict" : "objects"]];
    const { text, exit } = await readOutput(this.#gate, { command: "index-pack", flags, directories: this.directories }, pack, signal);
    const id = /^pack\t([0-9a-f]+)\n$/.exec(text)?.[1];
    if (exit.code !== 0 || id === undefined) throw gitFailed("index-pack", exit);
    const base = join(this.#packDir, `pack-${id}`);
    const files = { packFile: `${base}.pack`, indexFile: `${base}.idx` };
    // Git has completed a thin pack, perhaps with large objects. Its id is its checksum, with which it ends.
    const isUnchanged = Buffer.from(id, "hex").equals(pack.subarray(-id.length / 2));
    if (!isUnchanged && (await stat(files.packFile)).size > maxCompletedBytes) return await packedFiles(base);
    const [index, packed] = await Promise.all([readFile(files.indexFile), isUnchanged ? pack : readFile(files.packFile)]);
    return { ...files, objectCount: new DataView(packed.buffer, packed.byteOffset).getUint32(8), content: { pack: packed, index } };
  }

  async #indexStream(source: AsyncIterator<Uint8Array>, options: IndexPackOptions): Promise<ChildExit> {
    await using child = await this.#gate.start(
      {
        command: "index-pack",
        flags: [
          "--stdin",
          "--fix-thin",
          this.#fsckFlags[options.linksExist ? "objects" : "strict"],
          `--max-input-size=${options.maxPackBytes}`,
          ...(options.onStderr ? ["--show-resolving-progress"] : []),
        ],
        directories: this.directories,
        ...(options.onStderr ? { onStderr: options.onStderr } : {}),
      },
      options.signal,
    );
    child.stdout.resume();
    const { error } = await feed(source, child.stdin, child.exited);
    if (error !== undefined) throw error;
    const exit = await child.exited;
    options.signal.throwIfAborted();
    return exit;
  }

  async #indexFile(packFile: string, signal: AbortSignal): Promise<ChildExit> {
    await using child = await this.#gate.start(
      { command: "index-pack", flags: [this.#fsckFlags.objects], operands: { path: packFile }, directories: this.directories },
      signal,
    );
    child.stdout.resume();
    child.stdin.end();
    const exit = await child.exited;
    signal.throwIfAborted();
    return exit;
  }

  /** The pack that index-pack refused. It left the file behind. */
  async #recoverRejectedPack(): Promise<string | undefined> {
    const names = (await readdir(this.#packDir)).filter((name) => name.startsWith("tmp_pack_"));
    if (names.length !== 1) return undefined;
    const packFile = join(this.#packDir, "pack-incomplete.pack");
    await rename(join(this.#packDir, names[0] as string), packFile);
    return packFile;
  }

  async #received(): Promise<LocalPack> {
    const name = (await readdir(this.#packDir)).find((candidate) => candidate.startsWith("pack-") && candidate.endsWith(".pack"));
    if (name === undefined) throw new CodedError("git_failed", "git wrote no pack");
    return await packedFiles(join(this.#packDir, name.slice(0, -".pack".length)));
  }
}
