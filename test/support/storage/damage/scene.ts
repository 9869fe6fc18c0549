import { cpSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { neverAborted, systemClock, systemRandom } from "../../../../src/base/index.ts";
import { GitalyClient } from "../../../../src/client/index.ts";
import { listAll } from "../../../../src/objectstore/common/listing.ts";
import { type ObjectStore, openFilesystemStore } from "../../../../src/objectstore/index.ts";
import { uploadFile } from "../../../../src/storage/artifacts/artifacts.ts";
import { digestOfBytes, type Generation, lfsUploadsPrefix, newestRecordFormat, type Pack } from "../../../../src/storage/index.ts";
import { encodeGeneration } from "../../../../src/storage/records/generation-codec.ts";
import { encodeRepositoryPath, purgeTimesPrefix, slotKey } from "../../../../src/storage/records/keys.ts";
import { successor } from "../../../../src/storage/records/successor.ts";
import { git, runGit } from "../../git/stock-git.ts";
import { ServerFixture } from "../../server/server-fixture.ts";
import { provenStorage } from "../scratch-storage.ts";

const lfsContent = "the content of an LFS object\n";
const lfsObject = { oid: digestOfBytes(Buffer.from(lfsContent)), size: lfsContent.length };

export const named = (relativePath: string) => ({ repository: { storageName: "default", relativePath } });

/** A node on a copy of the scene's store. */
export interface DamageNode extends AsyncDisposable {
  readonly client: GitalyClient;
  readonly grpc: string;
  url(path: string): string;
  metrics(): Promise<string>;
  /** How many artifacts the node does not evict, because the store lacks them. */
  onlyCopies(): number;
}

/** What a user sees of a repository, or "error: " and the message. */
export type Reads = Record<"clone" | "lfs" | "fork's lfs" | "locks", string>;

/** A store that has every kind of key of a repository and no garbage: `a.git`, its fork `fork.git`, and a fork that has ended. */
export class DamageScene implements AsyncDisposable {
  readonly #nodes: ServerFixture;
  readonly #work: string;
  #names = 0;

  private constructor(nodes: ServerFixture) {
    this.#nodes = nodes;
    this.#work = join(nodes.root, "work");
  }

  static async create(): Promise<DamageScene> {
    const scene = new DamageScene(await ServerFixture.open());
    await scene.#fill();
    return scene;
  }

  /** A copy of the store, and its directory. */
  async copyStore(): Promise<{ readonly dir: string; readonly store: ObjectStore }> {
    const dir = this.#newPath();
    cpSync(join(this.#nodes.root, "store"), dir, { recursive: true });
    return { dir, store: await openStore(dir) };
  }

  /** A warm node has every artifact of `a.git` in its cache, and has read its newest record and its refs. */
  async start(
    storeDir: string,
    state: "warm" | "cold",
    flags: Record<string, string> = {},
    name = `n${this.#names++}`,
  ): Promise<DamageNode> {
    const cacheOf = (node: string) => join(this.#nodes.root, node, "cache", "artifacts");
    if (state === "warm") cpSync(cacheOf("warmed"), cacheOf(name), { recursive: true });
    const env = { GITALY_STORAGE_COMPACTIONS: "0" };
    const { server, metrics } = await this.#nodes.start(
      name,
      { "object-storage": pathToFileURL(storeDir).href, "node-name": name, ...flags },
      { env },
    );
    await server.whenReady(neverAborted);
    const client = new GitalyClient({ addresses: server.info.grpc });
    if (state === "warm") await client.cluster.getRepository(named("a.git"));
    return {
      client,
      metrics,
      onlyCopies: () => readdirSync(join(this.#nodes.root, name, "cache", "only-copies")).length,
      grpc: server.info.grpc,
      url: (path) => `http://${server.info.http}/${path}`,
      async [Symbol.asyncDispose]() {
        await client[Symbol.asyncDispose]();
        await server.destroy();
      },
    };
  }

  async read(node: DamageNode): Promise<Reads> {
    const orError = (reading: Promise<string>) => reading.catch((error: Error) => `error: ${error.message}`);
    return {
      clone: await orError(this.#clone(node)),
      lfs: await orError(download(node.url("a.git"))),
      "fork's lfs": await orError(download(node.url("fork.git"))),
      locks: await orError(http(`${node.url("a.git")}/info/lfs/locks`)),
    };
  }

  /** Pushes a new commit to the branch `pushed` of `a.git`. Returns whether the node acknowledged it. */
  async push(node: DamageNode): Promise<boolean> {
    return (await runGit(["-C", this.#work, "push", "--quiet", node.url("a.git"), "pushed"])).code === 0;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#nodes[Symbol.asyncDispose]();
  }

  /** The refs of a clone. Git verifies each object, and that none is missing. */
  async #clone(node: DamageNode): Promise<string> {
    const dir = this.#newPath();
    await git("-c", "core.fsync=none", "clone", "--quiet", "--bare", "--template=", node.url("a.git"), dir);
    return await git("-C", dir, "show-ref");
  }

  #newPath(): string {
    return join(this.#nodes.root, `dir-${this.#names++}`);
  }

  async #commit(name: string): Promise<void> {
    writeFileSync(join(this.#work, name), name);
    await git("-C", this.#work, "add", name);
    await git("-C", this.#work, "commit", "--quiet", "-m", name);
  }

  async #fill(): Promise<void> {
    const dir = join(this.#nodes.root, "store");
    {
      await using node = await this.start(dir, "cold", {}, "writer");
      await this.#write(node);
    }
    await using store = await openStore(dir);
    await this.#addLargePackFiles(store);
    const source = await newestOf(store);
    await store.put(`${lfsUploadsPrefix(source, lfsObject.oid)}1`, Buffer.from(lfsContent), neverAborted);
    await store.put(purgeTimesPrefix(source.poolId) + source.repoId, new Uint8Array(), neverAborted);
    // A negative retention puts the removed fork past its margin for a restore.
    await collect(store, -3_600_000);
    await this.#writeLast(dir);
  }

  async #write(node: DamageNode): Promise<void> {
    const { repository } = node.client;
    const url = node.url("a.git");
    await git("init", "--quiet", "--initial-branch=main", this.#work);
    await this.#commit("first");
    await repository.createRepository(named("a.git"));
    // More refs than fit into a record.
    const tags = Array.from({ length: 70 }, (_, i) => `main:refs/tags/${"t".repeat(200)}${i}`);
    await git("-C", this.#work, "push", "--quiet", url, "main", ...tags);
    await repository.optimizeRepository({ ...named("a.git"), strategy: "STRATEGY_EAGER" });
    await http(await lfsHref(url, "upload"), "PUT", lfsContent);
    await http(`${url}/info/lfs/locks`, "POST", JSON.stringify({ path: "locked.bin" }));
    for (const path of ["fork.git", "ended.git"])
      await repository.createFork({ ...named(path), sourceRepository: named("a.git").repository });
    await repository.removeRepository(named("ended.git"));
  }

  /** Makes the newest generation a push, and leaves a cache with all its artifacts. */
  async #writeLast(dir: string): Promise<void> {
    await using node = await this.start(dir, "cold", {}, "warmed");
    await this.#commit("second");
    await git("-C", this.#work, "push", "--quiet", node.url("a.git"), "main");
    await this.#clone(node);
    await git("-C", this.#work, "checkout", "--quiet", "-b", "pushed");
    await this.#commit("third");
  }

  /** Nodes store a reverse index and a commit-graph only for thousands of objects, which would slow down every case. */
  async #addLargePackFiles(store: ObjectStore): Promise<void> {
    const base = await newestOf(store);
    const [pack, ...others] = base.packs as [Pack, ...Pack[]];
    const dir = this.#newPath();
    await git("init", "--quiet", "--bare", dir);
    await provenStorage(store).fetchArtifact(base, pack.pack, join(dir, "a.pack"), neverAborted);
    await git("-C", dir, "index-pack", "--rev-index", "a.pack");
    const file = join(dir, "a.rev");
    const reverseIndex = await uploadFile(store, base, "rev", file, neverAborted);
    await git("-C", this.#work, "commit-graph", "write", "--reachable");
    const commitGraph = await uploadFile(store, base, "graph", join(this.#work, ".git/objects/info/commit-graph"), neverAborted);
    const by = { txid: "e".repeat(32), writer: "test", writtenAtMs: 0, change: { kind: "compact", actor: "" } };
    const { bytes } = encodeGeneration(
      successor(base, by, { packs: [{ ...pack, reverseIndex }, ...others], commitGraph }),
      newestRecordFormat,
    );
    await store.put(slotKey(encodeRepositoryPath("a.git"), base.n + 1), bytes, neverAborted);
  }
}

function openStore(directory: string): Promise<ObjectStore> {
  return openFilesystemStore({ directory }, { clock: systemClock, random: systemRandom });
}

/** The newest generation of a repository, as a node without any state reads it. */
export async function newestOf(store: ObjectStore, path = "a.git"): Promise<Generation> {
  return (await provenStorage(store).newest(path, neverAborted)) as Generation;
}

/** Every key but the temporary ones of probes. */
export async function keysOf(store: ObjectStore): Promise<string[]> {
  return (await listAll(store, "", neverAborted)).map(({ key }) => key).filter((key) => !key.startsWith("probe/"));
}

/** Collects every pool at once, as a node without any state. */
export async function collect(store: ObjectStore, keepMs: number): Promise<void> {
  await using storage = provenStorage(store, { keepMs, pendingMs: 0 });
  for await (const pools of storage.pools(neverAborted)) for (const id of pools) await storage.collect(id, { atOnce: true }, neverAborted);
}

async function http(url: string, method = "GET", body?: string): Promise<string> {
  const type = method === "PUT" ? "application/octet-stream" : "application/vnd.git-lfs+json";
  const response = await fetch(url, { method, headers: { "Content-Type": type }, body: body ?? null });
  const text = await response.text();
  if (!response.ok) throw new Error(text);
  return text;
}

async function lfsHref(url: string, operation: "upload" | "download"): Promise<string> {
  const batch = await http(`${url}/info/lfs/objects/batch`, "POST", JSON.stringify({ operation, objects: [lfsObject] }));
  const [{ actions, error }] = JSON.parse(batch).objects;
  if (error) throw new Error(error.message);
  return actions[operation].href;
}

async function download(url: string): Promise<string> {
  return await http(await lfsHref(url, "download"));
}
