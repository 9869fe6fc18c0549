import { randomBytes } from "node:crypto";
import { readdir, readFile, writeFile } from "node:fs/promises";
import { basename, join } from "node:path";
import { neverAborted } from "../../../src/base/index.ts";
import { packedFiles } from "../../../src/git/packing/packed-files.ts";
import { planCompaction } from "../../../src/maintenance/index.ts";
import type { StoredVersion } from "../../../src/repository/index.ts";
import { artifactsOf, type Generation, packRoles, type RepositoryStorage } from "../../../src/storage/index.ts";
import { tempDir } from "../base/temp-dir.ts";
import { git, runGit } from "../git/stock-git.ts";
import { type ServicesNode, startServicesNode } from "../grpc/services-node.ts";

interface CommitOptions {
  /** The parent of the first commit. Default: none. */
  readonly from?: string;
  readonly count?: number;
  /** The size of each new file, which does not compress. */
  readonly bytes?: number;
  /** The files that each commit adds. */
  readonly files?: number;
  readonly path?: string;
}

const named = (relativePath: string) => ({ storageName: "default", relativePath });

/** A node with the repository "a.git", and a client's bare repository to push from. Compaction runs only on request. */
export class PackingScene implements AsyncDisposable {
  readonly node: ServicesNode;
  readonly work: string;
  readonly #dir: Awaited<ReturnType<typeof tempDir>>;
  #commits = 0;

  private constructor(dir: Awaited<ReturnType<typeof tempDir>>, node: ServicesNode) {
    this.#dir = dir;
    this.node = node;
    this.work = join(dir.path, "work.git");
  }

  static async start(objectFormat: "sha1" | "sha256" = "sha1"): Promise<PackingScene> {
    const dir = await tempDir();
    const binPath = join(dir.path, "traced-git");
    await writeFile(binPath, `#!/bin/sh\nGIT_TRACE2_EVENT='${join(dir.path, "trace")}' exec git "$@"\n`, { mode: 0o755 });
    const scene = new PackingScene(dir, await startServicesNode(dir.path, "n1", { git: { binPath } }));
    await scene.node.storage.create("a.git", { objectFormat, head: "refs/heads/main" }, neverAborted);
    await git("init", "-q", "--bare", "-b", "main", `--object-format=${objectFormat}`, scene.work);
    return scene;
  }

  /** Points a ref of the client's repository to new commits, and returns the last. */
  async commit(ref: string, { from, count = 1, bytes = 20, files = 1, path }: CommitOptions = {}): Promise<string> {
    const parts: (string | Buffer)[] = [];
    for (let i = 0; i < count; i++) {
      const n = ++this.#commits;
      parts.push(
        `commit ${ref}\ncommitter C <c@example.com> ${1_700_000_000 + n} +0000\ndata 0\n`,
        i === 0 && from ? `from ${from}^0\n` : "",
      );
      for (let file = 0; file < files; file++) {
        parts.push(`M 100644 inline ${path ?? `d${n % 5}/f${n % 7}-${file}`}\ndata ${bytes}\n`, randomBytes(bytes), "\n");
      }
    }
    const input = Buffer.concat(parts.map((part) => Buffer.from(part)));
    const { code, stderr } = await runGit(["-C", this.work, "fast-import", "--quiet", "--force"], { input });
    if (code !== 0) throw new Error(stderr);
    return (await git("-C", this.work, "rev-parse", ref)).trim();
  }

  /** Default: all refs. */
  async push(...refspecs: string[]): Promise<void> {
    await git("-C", this.work, "push", "-q", "--force", `${this.node.url}/a.git`, ...(refspecs.length > 0 ? refspecs : ["refs/*:refs/*"]));
  }

  async newest(path = "a.git"): Promise<Generation> {
    return (await this.node.storage.newest(path, neverAborted)) as Generation;
  }

  async roles(path = "a.git"): Promise<string> {
    return packRoles((await this.newest(path)).packs).join(" ");
  }

  async repack(): Promise<void> {
    await this.node.upkeep.repack("a.git", { prune: "never" }, neverAborted);
  }

  /** Replaces the packs as earlier versions did: with one pack for all refs, without a label. Leaves no commit-graph. */
  async packAsEarlierVersion(): Promise<void> {
    await git("-C", this.work, "repack", "-adbq");
    const packDir = join(this.work, "objects", "pack");
    const name = (await readdir(packDir)).find((file) => file.endsWith(".pack")) as string;
    const base = await this.newest();
    const packs = [await packedFiles(join(packDir, basename(name, ".pack")))];
    await (this.node.storage as RepositoryStorage).replacePacks({ base, replaced: base.packs, packs, prunes: false }, neverAborted);
  }

  /** The step that the compactor would run next. */
  async plan(path = "a.git"): Promise<string | undefined> {
    return planCompaction((await this.node.upkeep.look(path, neverAborted)) as StoredVersion)?.kind;
  }

  /** Forks "a.git". `uploadedShare` compares the files that the fork has uploaded with all files of the source. */
  async fork(path: string, branch?: string): Promise<{ readonly fork: Generation; readonly uploadedShare: number }> {
    await this.node.deps.repositories().fork(named("a.git"), named(path), branch ? { branch } : {}, neverAborted);
    const [source, fork] = [await this.newest(), await this.newest(path)];
    const ownBytes = (generation: Generation) =>
      artifactsOf(generation).reduce((sum, { name, sizeBytes }) => sum + (name.startsWith(generation.repoId) ? sizeBytes : 0), 0);
    return { fork, uploadedShare: ownBytes(fork) / ownBytes(source) };
  }

  /** The Trace2 events of the node's git processes during `work`. */
  async trace(work: () => Promise<unknown>): Promise<string> {
    const file = join(this.#dir.path, "trace");
    await writeFile(file, "");
    await work();
    return await readFile(file, "utf8");
  }

  /** Runs stock git on the node's copy of a repository. */
  async inspect(path: string, args: readonly string[]): Promise<string> {
    await using version = await this.node.deps.repositories().open(named(path), neverAborted);
    const { gitDir, objectDir } = await version.read((view) => view.snapshot(neverAborted, { withRefs: true }), neverAborted);
    const { code, stdout, stderr } = await runGit(args, { env: { GIT_DIR: gitDir, GIT_OBJECT_DIRECTORY: objectDir } });
    if (code !== 0) throw new Error(`git ${args.join(" ")} failed: ${stderr}`);
    return stdout;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.node[Symbol.asyncDispose]();
    await this.#dir[Symbol.asyncDispose]();
  }
}
