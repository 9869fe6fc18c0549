import { readdir, rm, stat, utimes } from "node:fs/promises";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { neverAborted } from "../../../../src/base/index.ts";
import { GitalyClient } from "../../../../src/client/index.ts";
import { releasePort, reservePort } from "../../network/reserved-port.ts";
import { type BatchCounts, batchCounts } from "../batch-counts.ts";
import { ServerFixture, type ServerNode } from "../server-fixture.ts";

const secret = "the secret of the guarded node";

/** A running node and a client for it. */
export interface ModelNode {
  readonly node: ServerNode;
  readonly client: GitalyClient;
  urlOf(path: string): string;
}

/**
 * Whole nodes in this process on one directory store. They do not gossip, so a request is served by the node that it is sent to, and each
 * cache is as stale as the sequence makes it.
 */
export class ModelNodes implements AsyncDisposable {
  readonly compacts: boolean;
  readonly #fixture: ServerFixture;
  readonly #running = new Map<string, ModelNode>();
  readonly #started: ServerNode[] = [];
  #coldPort: number | undefined;
  #agings = 0;

  private constructor(fixture: ServerFixture, compacts: boolean) {
    this.#fixture = fixture;
    this.compacts = compacts;
  }

  /** With `compacts`, the nodes also compact in the background, at times that no seed decides. */
  static async open(compacts: boolean): Promise<ModelNodes> {
    return new ModelNodes(await ServerFixture.open(), compacts);
  }

  get root(): string {
    return this.#fixture.root;
  }

  get storeDir(): string {
    return join(this.root, "store");
  }

  /** A later pass would take objects that `ageStore` has backdated for copied, so that begins a new backup. */
  get backupDir(): string {
    return join(this.root, `backup-${this.#agings}`);
  }

  /** The node that requires authentication, and so issues and checks tokens. */
  async guarded(): Promise<ModelNode> {
    const env = { GITALY_AUTH_TOKEN: secret, GITALY_HTTP_TOKEN_KEYS: "the key that signs the model's tokens" };
    return this.#running.get("guarded") ?? (await this.#start("guarded", {}, env));
  }

  /** Starts the node at its first use. */
  async get(name: string): Promise<ModelNode> {
    return this.#running.get(name) ?? (await this.#start(name, {}, {}));
  }

  /** Starts a node with an empty cache that offers packs by URI. */
  async cold(): Promise<ModelNode> {
    this.#coldPort ??= await reservePort();
    const address = `127.0.0.1:${this.#coldPort}`;
    return await this.#start("cold", { "http-addr": address }, { GITALY_OBJECT_STORAGE_PUBLIC_URL: `http://${address}` });
  }

  /** Stops the node as a crash does. Its next use starts it again. */
  async crash(name: string): Promise<void> {
    const running = this.#running.get(name);
    this.#running.delete(name);
    await running?.client.close();
    await running?.node.server.destroy();
  }

  /** The batches of all nodes, stopped ones included. */
  batchCounts(): Promise<BatchCounts> {
    return batchCounts(...this.#started);
  }

  async loseCache(name: string): Promise<void> {
    await rm(join(this.root, name, "cache"), { recursive: true, force: true, maxRetries: 10 });
  }

  /** Makes every stored object older. The directory store dates objects by their modification time. */
  async ageStore(ms: number): Promise<void> {
    const store = this.storeDir;
    this.#agings++;
    // The other directories have files that come and go while the nodes are idle.
    for (const directory of (await readdir(store)).filter((name) => name === "repos" || name === "pools")) {
      for (const name of await readdir(join(store, directory), { recursive: true })) {
        const file = join(store, directory, name);
        const time = ((await stat(file)).mtimeMs - ms) / 1000;
        await utimes(file, time, time);
      }
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    for (const { client } of this.#running.values()) await client.close();
    await this.#fixture[Symbol.asyncDispose]();
    if (this.#coldPort !== undefined) releasePort(this.#coldPort);
  }

  async #start(name: string, flags: Record<string, string>, env: Record<string, string>): Promise<ModelNode> {
    const store = pathToFileURL(this.storeDir).href;
    const settings = { GITALY_STORAGE_COMPACTIONS: this.compacts ? "1" : "0", ...env };
    const node = await this.#fixture.start(name, { "node-name": name, "object-storage": store, ...flags }, { env: settings });
    await node.server.whenReady(neverAborted);
    const { grpc, http } = node.server.info;
    const client = new GitalyClient({ addresses: [grpc], ...("GITALY_AUTH_TOKEN" in env && { token: secret }) });
    const started = { node, client, urlOf: (path: string) => `http://${http}/${path}` };
    this.#running.set(name, started);
    this.#started.push(node);
    return started;
  }
}
