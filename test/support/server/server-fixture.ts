import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { Config } from "../../../src/config/index.ts";
import { loadConfig } from "../../../src/config/index.ts";
import type { TransportFactory } from "../../../src/gossip/index.ts";
import type { ObjectStore } from "../../../src/objectstore/index.ts";
import { defaultManagedStoreOptions, ManagedStore } from "../../../src/objectstore/managed/managed-store.ts";
import { createMetrics, type LogFields, type Logger } from "../../../src/observability/index.ts";
import { createServer, type ServerOverrides } from "../../../src/server/create-server.ts";
import type { GitalyServer } from "../../../src/server/gitaly-server.ts";
import { SimClock } from "../base/sim-clock.ts";
import { tempDir } from "../base/temp-dir.ts";
import { configInput } from "../config/config-input.ts";
import { advance, runTask, whenIdle } from "../tasks/step-tasks.ts";
import { removeDataDirs, withoutDatabase } from "./gitaly-process.ts";
import { nodeOf, whileTimePasses, workOn } from "./step-node.ts";

/** A node that waited for this database to come back would seldom be idle. */
const absentDatabase = { ...withoutDatabase, GITALY_DATABASE_PRIMARY_ATTEMPTS: "1" };

/** A logger that keeps each line as JSON text. */
function keptLog(): { readonly lines: string[]; readonly logger: Logger } {
  const lines: string[] = [];
  const at = (level: string, base: LogFields) => (message: string, fields?: LogFields) =>
    void lines.push(JSON.stringify({ level, message, ...base, ...fields }, withErrors));
  const make = (base: LogFields): Logger => ({
    debug: at("debug", base),
    info: at("info", base),
    warn: at("warn", base),
    error: at("error", base),
    child: (fields) => make({ ...base, ...fields }),
  });
  return { lines, logger: make({}) };
}

function withErrors(_key: string, value: unknown): unknown {
  if (typeof value === "bigint") return String(value);
  if (!(value instanceof Error)) return value;
  const { name, message, stack, cause } = value;
  return { name, message, stack, cause, ...(value as object) };
}

/** A node in this process. */
export interface ServerNode {
  readonly server: GitalyServer;
  readonly dataDir: string;
  readonly readyFile: string;
  readonly log: readonly string[];
  /** Reads the metrics page. */
  metrics(): Promise<string>;
  /**
   * Resolves when the node has started and neither background work nor a write or an HTTP request is running. Work that waits for its
   * next run does not count.
   */
  idle(): Promise<void>;
  /** Runs the periodic task of this name once, and waits until the node is idle. Rejects if the task fails. */
  runTask(name: string): Promise<void>;
  /** Advances the node's {@link SimClock}, timer by timer. Before each one, all nodes of the fixture become idle. */
  advance(ms: number): Promise<void>;
}

export interface NodeOptions extends ServerOverrides {
  readonly env?: Record<string, string>;
  /** The text of a configuration file. */
  readonly toml?: string;
  /** The driver below the node's store, which the node takes for a bucket. Nodes may share one. Default: a directory. */
  readonly objectStore?: ObjectStore;
  /** Default: UDP and TCP on loopback. */
  readonly gossipTransport?: TransportFactory;
}

/**
 * Nodes in this process, each on free ports with its own directory. Disposing it destroys them and removes the
 * directories.
 */
export class ServerFixture implements AsyncDisposable {
  readonly root: string;
  readonly #dir: AsyncDisposable;
  readonly #servers: GitalyServer[] = [];
  readonly #clocks = new Set<SimClock>();

  private constructor(dir: { readonly path: string } & AsyncDisposable) {
    this.root = dir.path;
    this.#dir = dir;
  }

  static async open(): Promise<ServerFixture> {
    return new ServerFixture(await tempDir());
  }

  /** Builds the configuration of a node `name` from flags by name, environment variables, and the text of a file. */
  config(name: string, flags: Record<string, string | readonly string[]> = {}, env: Record<string, string> = {}, toml?: string): Config {
    const any = "127.0.0.1:0";
    const given = {
      "data-dir": join(this.root, name),
      "ready-file": join(this.root, `${name}.ready`),
      ...{ "listen-addr": any, "http-addr": any },
      ...(toml === undefined ? { "gossip-addr": any } : {}),
      ...flags,
    };
    // A file with storages of its own takes no settings of a cluster.
    const hasDatabase = "GITALY_DATABASE_URL" in env || "database" in flags;
    const clusterEnv = toml === undefined ? { ...(hasDatabase ? {} : absentDatabase), GITALY_DRAIN_LINGER: "100ms" } : {};
    return loadConfig(configInput({ flags: given, env: { ...clusterEnv, ...env }, ...(toml === undefined ? {} : { toml }) }));
  }

  /** Starts a node. It listens when this resolves, but may still be warming up. */
  async start(
    name: string,
    flags: Record<string, string | readonly string[]> = {},
    { env = {}, toml, objectStore, gossipTransport, ...overrides }: NodeOptions = {},
  ): Promise<ServerNode> {
    const { lines, logger } = keptLog();
    const metrics = createMetrics();
    const config = this.config(name, flags, { ...(objectStore && { GITALY_OBJECT_STORAGE_URL: "s3://fixture" }), ...env }, toml);
    const server = await createServer(config, {
      logger,
      metrics,
      ...(objectStore && { openStore: async (_url, deps) => new ManagedStore(objectStore, defaultManagedStoreOptions, deps) }),
      ...(gossipTransport && { bindGossip: gossipTransport }),
      ...overrides,
    });
    this.#servers.push(server);
    if (overrides.clock instanceof SimClock) this.#clocks.add(overrides.clock);
    return {
      server,
      dataDir: join(this.root, name),
      readyFile: join(this.root, `${name}.ready`),
      log: lines,
      metrics: () => metrics.expose(),
      idle: () => whenIdle(workOn([server])),
      runTask: (task) => runTask(nodeOf(server).tasks, task, workOn([server])),
      advance: (ms) => advance(overrides.clock, ms, workOn(this.#servers)),
    };
  }

  /** Resolves when all nodes are idle at the same time. */
  idle(): Promise<void> {
    return whenIdle(workOn(this.#servers));
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await whileTimePasses(this.#clocks, Promise.all(this.#servers.map((server) => server.destroy())));
    await removeDataDirs(this.root);
    await this.#dir[Symbol.asyncDispose]();
  }
}

/** Reads the facts in a ready file. */
export function readFacts(file: string): Record<string, unknown> {
  return JSON.parse(readFileSync(file, "utf8")) as Record<string, unknown>;
}
