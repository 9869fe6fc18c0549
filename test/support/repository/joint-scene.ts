import { execFileSync } from "node:child_process";
import { mkdtempSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { Readable } from "node:stream";
import { neverAborted, systemClock, systemRandom } from "../../../src/base/index.ts";
import { createRepositoryCache, type RepositoryCache } from "../../../src/cache/index.ts";
import type { CheckedTogether, Git, GitOptions, WholePack } from "../../../src/git/index.ts";
import { joinPacks, parseWholePack } from "../../../src/git/push/join-packs.ts";
import { createMetrics, silentLogger } from "../../../src/observability/index.ts";
import type { LocalPack, ObjectFormat, RefResult } from "../../../src/refs/index.ts";
import { PushBatcher, type PushBatcherOptions } from "../../../src/repository/clustered/write/push-batcher.ts";
import { LinkedPacks } from "../../../src/repository/index.ts";
import type { Origin } from "../../../src/repository/write/write-request.ts";
import type { Generation, RepositoryStorage } from "../../../src/storage/index.ts";
import { runProgram } from "../base/run-program.ts";
import { tempDir } from "../base/temp-dir.ts";
import { startGit } from "../git/git-fixture-start.ts";
import { git as stockGit } from "../git/stock-git.ts";
import { TempRepo } from "../git/temp-repo.ts";
import { MemoryObjectStore, type MemoryObjectStoreOptions } from "../storage/memory-object-store.ts";
import { provenStorage } from "../storage/scratch-storage.ts";

const path = "a.git";

export interface ClientPush {
  /** The new value of each ref; "" deletes it. */
  readonly refs: Readonly<Record<string, string>>;
  readonly atomic?: boolean;
  /** Default: the objects that the client's generation lacks. */
  readonly pack?: WholePack;
  readonly signal?: AbortSignal;
  readonly actor?: string;
  /** Default: client. */
  readonly origin?: Origin;
  /** Whether it was checked in a quarantine of its own, and seen by hooks. Default false. */
  readonly isApproved?: boolean;
  /** The write of its outbox entry. Default: no hooks listen. */
  readonly prerequisite?: Promise<unknown>;
}

interface SceneParts extends Pick<JointScene, "work" | "storage" | "store" | "cacheDir"> {
  readonly git: Git;
  readonly cache: RepositoryCache;
  readonly close: readonly AsyncDisposable[];
}

/** The pushes of clients that one node serves together, on a store in memory. */
export class JointScene implements AsyncDisposable {
  readonly work: TempRepo;
  joint: PushBatcher;
  readonly storage: RepositoryStorage;
  readonly store: MemoryObjectStore;
  readonly cacheDir: string;
  /** The generations that the node was told of. */
  readonly committed: number[] = [];
  readonly linkedPacks = new LinkedPacks();
  /** Called once, before git checks the next pushes. */
  beforeCheck: (() => Promise<void>) | undefined;
  /** The result of the last check. */
  checked: CheckedTogether | undefined;
  /** What the batcher takes for the store's. */
  readonly latency = { latencyMs: 0 };
  readonly #cache: RepositoryCache;
  readonly #format: ObjectFormat;
  readonly #parts: SceneParts;

  private constructor(parts: SceneParts, format: ObjectFormat) {
    this.work = parts.work;
    this.storage = parts.storage;
    this.store = parts.store;
    this.cacheDir = parts.cacheDir;
    this.#cache = parts.cache;
    this.#format = format;
    this.#parts = parts;
    this.joint = this.#start({});
  }

  /** The repository has one commit on `main`, which the work tree has too. */
  static async create(
    options: MemoryObjectStoreOptions & { readonly format?: ObjectFormat; readonly git?: Partial<GitOptions> } = {},
  ): Promise<JointScene> {
    const { format = "sha1" } = options;
    const dir = await tempDir();
    const work = await TempRepo.create({ objectFormat: format });
    const store = new MemoryObjectStore(options);
    const storage = provenStorage(store);
    const deps = { clock: systemClock, random: systemRandom, logger: silentLogger, metrics: createMetrics() };
    const cacheDir = join(dir.path, "cache");
    const cache = await createRepositoryCache({ dir: cacheDir, minFreeBytes: 0 }, { ...deps, storage });
    storage.cacheRefTablesIn(cache.refTables);
    const git = await startGit(options.git);
    const scene = new JointScene({ work, storage, store, cacheDir, git, cache, close: [git, cache, storage, work, dir] }, format);
    await storage.create(path, { objectFormat: format, head: "refs/heads/main" }, neverAborted);
    const first = await work.commit("a.txt", "one\n");
    await scene.push(await scene.newest(), { refs: { "refs/heads/main": first } });
    return scene;
  }

  /** Changes the limits for the pushes that follow. */
  async limit(options: Partial<PushBatcherOptions>): Promise<void> {
    await this.joint[Symbol.asyncDispose]();
    this.joint = this.#start(options);
  }

  async newest(): Promise<Generation> {
    return (await this.storage.newest(path, neverAborted)) as Generation;
  }

  /** Lets clients that know `generation` push at the same moment. */
  async push(generation: Generation, ...pushes: readonly ClientPush[]): Promise<PromiseSettledResult<readonly RefResult[] | undefined>[]> {
    const zero = "0".repeat(this.#format === "sha1" ? 40 : 64);
    const { refs: table } = await this.storage.refTable(generation, neverAborted);
    const known = [...table.withPrefix("")].map(({ oid }) => oid);
    const prepare = async ({
      refs,
      pack,
      atomic = false,
      origin = "client",
      isApproved,
      signal = neverAborted,
      actor = "",
      prerequisite,
    }: ClientPush) => {
      const commands = Object.entries(refs).map(([ref, oid]) => ({ ref, oldOid: table.get(ref)?.oid ?? zero, newOid: oid || zero }));
      const wants = Object.values(refs).filter(Boolean);
      const whole = pack ?? this.packOf(wants, known);
      const written = prerequisite ?? (isApproved ? Promise.resolve() : undefined);
      const outbox = written && { written, committedEntries: () => [], postReceive: async () => {} };
      const request = { origin, commands, atomic, outbox, pack: isApproved ? await this.#check(whole, generation) : whole };
      return () => this.joint.join(request, { base: generation, actor, staysComplete: false }, signal);
    };
    return await Promise.allSettled((await Promise.all(pushes.map(prepare))).map((join) => join()));
  }

  async #check(pack: WholePack, checkedOn: Generation): Promise<LocalPack> {
    await using pin = await this.#cache.acquireGeneration(checkedOn, neverAborted);
    const dir = mkdtempSync(join(this.cacheDir, "..", "approved-"));
    const quarantine = await this.#parts.git.quarantine(pin, { dir }, neverAborted);
    return await quarantine.take(Readable.from([joinPacks([pack], this.#format)]), neverAborted);
  }

  /** What a client sends that has `haves` from the server. */
  packOf(wants: readonly string[], haves: readonly string[]): WholePack {
    const input = [...wants, ...haves.map((oid) => `^${oid}`), ""].join("\n");
    const options = { input, cwd: this.work.dir, maxBuffer: 2 ** 26 };
    return this.whole(execFileSync("git", ["pack-objects", "--revs", "--thin", "--stdout", "-q"], options));
  }

  /** What a reader on this node does with the newest generation. */
  async read(): Promise<void> {
    await using lease = await this.#cache.acquire(path, neverAborted);
    await lease.snapshot(neverAborted);
  }

  whole(pack: Buffer): WholePack {
    const opened = parseWholePack(pack, this.#format);
    if (!opened) throw new Error("the test made a broken pack");
    return opened;
  }

  /** Whether any pack in the store, named by a record or not, has the object. */
  stores(oid: string): boolean {
    const indexes = [...this.store.objects].filter(([key]) => key.endsWith(".idx"));
    return indexes.some(([, { bytes }]) => Buffer.from(bytes).includes(Buffer.from(oid, "hex")));
  }

  /** Runs stock git on the newest generation. */
  async git(...args: string[]): Promise<string> {
    await using lease = await this.#cache.acquire(path, neverAborted);
    const { objectDir } = await lease.snapshot(neverAborted);
    const gitDir = join(this.cacheDir, "..", "bare");
    await stockGit("init", "-q", "--bare", `--object-format=${this.#format}`, gitDir);
    writeFileSync(join(gitDir, "packed-refs"), Buffer.concat([...lease.refs.packedRefs()]));
    const env = { PATH: process.env["PATH"], GIT_DIR: gitDir, GIT_OBJECT_DIRECTORY: objectDir };
    const { code, stdout, stderr } = await runProgram("git", args, { env });
    if (code !== 0) throw new Error(`git ${args.join(" ")} failed with ${code}: ${stderr}`);
    return stdout.toString("latin1");
  }

  /** Throws if git finds fault with an object or a pack. */
  async check(): Promise<void> {
    await this.git("fsck", "--full", "--strict");
    await using lease = await this.#cache.acquire(path, neverAborted);
    const packDir = join((await lease.snapshot(neverAborted)).objectDir, "pack");
    const indexes = readdirSync(packDir).filter((name) => name.endsWith(".idx"));
    await stockGit("verify-pack", `--object-format=${this.#format}`, ...indexes.map((name) => join(packDir, name)));
  }

  async [Symbol.asyncDispose](): Promise<void> {
    for (const part of [this.joint, ...this.#parts.close]) await part[Symbol.asyncDispose]();
  }

  #start(options: Partial<PushBatcherOptions>): PushBatcher {
    return new PushBatcher(options, {
      ...this.#parts,
      linkedPacks: this.linkedPacks,
      git: {
        packer: this.#parts.git.packer,
        quarantine: (...args) => this.#parts.git.quarantine(...args),
        checkTogether: async (...args) => {
          const before = this.beforeCheck;
          this.beforeCheck = undefined;
          await before?.();
          this.checked = await this.#parts.git.checkTogether(...args);
          return this.checked;
        },
      },
      clock: systemClock,
      store: this.latency,
      logger: silentLogger,
      onCommitted: ({ n }) => void this.committed.push(n),
    });
  }
}
