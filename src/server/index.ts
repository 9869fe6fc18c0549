export type { ServerConfig } from "../config/index.ts";
export type { GitalyServer } from "./buildable-types.ts";
export type { ServerOverrides } from "./create-server.ts";
export type { RebuildCatalogOptions } from "./database/rebuild-catalog.ts";
export type { WatchedPrimary } from "./database/watch-database.ts";
export { activateStore, copyStore, createServer, rebuildCatalog, runChecks, watchDatabase } from "./entry-points.ts";
export type { CheckResult } from "./run-checks.ts";
