// What programs call. Each function completes and validates the configuration, so the code behind it sees only a whole `Config`.
import { systemClock, systemRandom } from "../base/index.ts";
import { completeConfig, type ServerConfig } from "../config/index.ts";
import { noMetrics } from "../observability/index.ts";
import * as storage from "../storage/index.ts";
import * as node from "./create-server.ts";
import * as catalog from "./database/rebuild-catalog.ts";
import * as database from "./database/watch-database.ts";
import type { GitalyServer } from "./gitaly-server.ts";
import * as checks from "./run-checks.ts";

/**
 * Starts a node, as `gitaly serve` does. Resolves once its listeners accept connections; `whenReady` waits until it can serve.
 *
 * Errors: `bad_config`, `data_dir_in_use`, `failed_precondition` if a port is taken.
 */
export async function createServer(config: ServerConfig = {}, overrides: node.ServerOverrides = {}): Promise<GitalyServer> {
  return await node.createServer(completeConfig(config, process.cwd()), overrides);
}

/** Runs the checks of `gitaly check`, and yields each result. Errors: `bad_config`. */
export async function* runChecks(config: ServerConfig): AsyncGenerator<checks.CheckResult> {
  yield* checks.runChecks(completeConfig(config, process.cwd()));
}

/** Follows which database server is the primary, without a node. Errors: `bad_config`. */
export async function watchDatabase(config: ServerConfig): ReturnType<typeof database.watchDatabase> {
  return await database.watchDatabase(completeConfig(config, process.cwd()));
}

/** Rebuilds the catalog from the object store, as `gitaly catalog rebuild` does. Errors: `bad_config`, and those of store and database. */
export async function rebuildCatalog(
  config: ServerConfig,
  options: catalog.RebuildCatalogOptions,
  signal: AbortSignal,
): ReturnType<typeof catalog.rebuildCatalog> {
  return await catalog.rebuildCatalog(completeConfig(config, process.cwd()), options, signal);
}

/** Runs one pass of `gitaly store copy`. Errors: `bad_config`, `failed_precondition`, `cluster_mismatch`, `conflict`, `store_unavailable`. */
export async function copyStore(options: storage.CopyStoreOptions, signal: AbortSignal): ReturnType<typeof storage.copyStore> {
  return await storage.copyStore(options, { clock: systemClock, random: systemRandom, metrics: noMetrics }, signal);
}

/** Runs `gitaly store activate`. Errors: `bad_config`, `failed_precondition`, `store_unavailable`. */
export async function activateStore(url: string, signal: AbortSignal): ReturnType<typeof storage.activateStore> {
  return await storage.activateStore(url, { clock: systemClock, random: systemRandom, metrics: noMetrics }, signal);
}
