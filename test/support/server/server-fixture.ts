import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { Config } from "../../../src/config/index.ts";
import { loadConfig } from "../../../src/config/index.ts";
import { createMetrics, type LogFields, type Logger } from "../../../src/observability/index.ts";
import type { GitalyServer } from "../../../src/server/gitaly-server.ts";
import { createServer, type ServerOverrides } from "../../../src/server/index.ts";
import { tempDir } from "../base/temp-dir.ts";
import { configInput } from "../config/config-input.ts";
import { removeDataDirs, withoutDatabase } from "./gitaly-process.ts";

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
}

/**
 * Nodes in this process, each on free ports with its own directory. Disposing it destroys them and removes the
 * directories.
 */
export class ServerFixture implements AsyncDisposable {
  readonly root: string;
  readonly #dir: AsyncDisposable;
  readonly #servers: GitalyServer[] = [];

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
    const clusterEnv = toml === undefined ? { ...withoutDatabase, GITALY_DRAIN_LINGER: "100ms" } : {};
    return loadConfig(configInput({ flags: given, env: { ...clusterEnv, ...env }, ...(toml === undefined ? {} : { toml }) }));
  }

  /** Starts a node. It listens when this resolves, but may still be warming up. */
  async start(
    name: string,
    flags: Record<string, string | readonly string[]> = {},
    { env = {}, toml, ...overrides }: ServerOverrides & { env?: Record<string, string>; toml?: string } = {},
  ): Promise<ServerNode> {
    const { lines, logger } = keptLog();
    const metrics = createMetrics();
    const server = await createServer(this.config(name, flags, env, toml), { logger, metrics, ...overrides });
    this.#servers.push(server);
    return {
      server,
      dataDir: join(this.root, name),
      readyFile: join(this.root, `${name}.ready`),
      log: lines,
      metrics: () => metrics.expose(),
    };
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all(this.#servers.map((server) => server.destroy()));
    await removeDataDirs(this.root);
    await this.#dir[Symbol.asyncDispose]();
  }
}

/** Reads the facts in a ready file. */
export function readFacts(file: string): Record<string, unknown> {
  return JSON.parse(readFileSync(file, "utf8")) as Record<string, unknown>;
}
