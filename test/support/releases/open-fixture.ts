import { execFileSync } from "node:child_process";
import { existsSync, mkdtempSync, readFileSync, realpathSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { json } from "node:stream/consumers";
import pg from "pg";
import { startEmbeddedPostgres } from "../../../src/catalog/embedded/embedded-postgres.ts";
import { nodeCommandJson } from "../cli/node-command.ts";
import { listenHttp } from "../http/stub-http.ts";
import { reservePort } from "../network/reserved-port.ts";
import { type GitalyProcess, type ReadyFacts, removeDataDirs, withoutDatabase } from "../server/gitaly-process.ts";
import { type Bucket, loadBucket } from "./bucket.ts";
import { currentBuild } from "./builds.ts";
import { fixtureDir, type Manifest, readManifest, repositoryUrl } from "./fixture.ts";
import type { Stage } from "./scenario.ts";
import { shiftedClock } from "./shifted-clock.ts";

/**
 * The current build on a copy of a release's data. Its clock starts when the release stopped, so that tokens, retention and pending
 * deliveries do not expire as the fixture ages.
 */
export class OpenedFixture implements Stage, AsyncDisposable {
  readonly dir = realpathSync(mkdtempSync(join(tmpdir(), "release-")));
  readonly manifest: Manifest;
  /** The bodies that the `post-receive` webhook got. */
  readonly delivered: unknown[] = [];
  readonly nodes: ReadyFacts[] = [];
  readonly #commit: string;
  readonly #gossip = new Map<string, string>();
  readonly #closing: AsyncDisposable[] = [];
  readonly #ageMs: number;
  readonly #env: Record<string, string>;

  constructor(commit: string) {
    this.#commit = commit;
    this.manifest = readManifest(commit);
    this.#ageMs = Date.now() - this.manifest.writtenAtMs;
    this.#env = shiftedClock(this.manifest.writtenAtMs);
  }

  /** The data directory with the embedded store and database. */
  get founderDir(): string {
    return join(this.dir, Object.keys(this.manifest.gossip)[0] as string);
  }

  /** The directory of the embedded store. */
  get storeDir(): string {
    return join(this.founderDir, "objects");
  }

  /** Unpacks the data directories and the copies of the store. */
  unpack(): void {
    execFileSync("tar", ["-xzmf", join(fixtureDir(this.#commit), "data-dirs.tar.gz"), "-C", this.dir]);
  }

  /** Unpacks the fixture and loads the catalog. */
  async restore(): Promise<void> {
    this.unpack();
    await this.#relocate();
    const database = await startEmbeddedPostgres({ dir: this.founderDir });
    this.#closing.push(database);
    const client = new pg.Client(database.url());
    await client.connect();
    await client.query(readFileSync(join(fixtureDir(this.#commit), "catalog.sql"), "utf8")).finally(() => client.end());
  }

  /** Starts the nodes without a name or a join address: they have only their data directories to go by. */
  async start(): Promise<void> {
    const webhook = await listenHttp((request, response) => {
      void json(request).then((body) => {
        this.delivered.push(body);
        response.end();
      });
    });
    this.#closing.push(webhook);
    const { extras } = this.manifest;
    const access = { GITALY_HTTP_AUTH: "basic", GITALY_HTTP_PASSWORD_FILE: join(this.dir, "passwords") };
    // A compaction would change the generations and sizes that the manifest has.
    const env = {
      ...this.#env,
      GITALY_STORAGE_COMPACTIONS: "0",
      ...(extras && { ...extras.env, ...access, GITALY_HOOKS_POST_RECEIVE_URL: webhook.url }),
    };
    const started: GitalyProcess[] = [...this.#gossip].map(([name, address]) =>
      currentBuild.serve(join(this.dir, name), ["--gossip-addr", address], env),
    );
    this.#closing.push(...started);
    this.nodes.push(...(await Promise.all(started.map((node) => node.ready()))));
  }

  /** Starts a single node with an empty data directory and no database on the store at `storeUrl`. */
  async startOn(storeUrl: string): Promise<void> {
    const node = currentBuild.serve(join(this.dir, "new"), [], { ...this.#env, ...withoutDatabase, GITALY_OBJECT_STORAGE_URL: storeUrl });
    this.#closing.push(node);
    this.nodes.push(await node.ready());
  }

  /** Serves the bucket that the release wrote. */
  async openBucket(): Promise<Bucket> {
    const bucket = await loadBucket(this.dir, this.#ageMs);
    this.#closing.push(bucket);
    return bucket;
  }

  url = (path: string, password?: string): string => repositoryUrl((this.nodes[0] as ReadyFacts).http, path, password);

  command = <T>(...args: string[]): Promise<T> => nodeCommandJson((this.nodes[0] as ReadyFacts).grpc, args);

  /** Runs a command that needs no node. */
  offline<T>(args: readonly string[], env: Readonly<Record<string, string>> = {}): Promise<T> {
    return currentBuild.json(args, { ...this.#env, ...env });
  }

  async [Symbol.asyncDispose](): Promise<void> {
    for (const part of this.#closing.reverse()) await part[Symbol.asyncDispose]();
    await removeDataDirs(this.dir);
  }

  /** Replaces the paths and gossip ports of the machine that wrote the fixture. */
  async #relocate(): Promise<void> {
    const replacements = new Map([[this.manifest.root, this.dir]]);
    for (const [name, recorded] of Object.entries(this.manifest.gossip)) {
      const address = `127.0.0.1:${await reservePort()}`;
      this.#gossip.set(name, address);
      replacements.set(recorded, address);
    }
    const files = [...this.#gossip.keys()].flatMap((name) => ["cluster.json", "peers.json"].map((file) => join(this.dir, name, file)));
    for (const file of files.filter((each) => existsSync(each))) {
      let text = readFileSync(file, "utf8");
      for (const [from, to] of replacements) text = text.replaceAll(from, to);
      writeFileSync(file, text);
    }
  }
}
