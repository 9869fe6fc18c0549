export { isLoopback, isWildcard } from "./addresses.ts";
export { loadClientConfig, localGrpcUrl } from "./client-config.ts";
export type { Config, JoinAddress, ListenAddress, StorageDirectory } from "./config.ts";
export { initialConfig } from "./initial-config.ts";
export { loadConfig } from "./load-config.ts";
export type { ConfigInput } from "./merge.ts";
export { completeConfig } from "./program/complete-config.ts";
export type { ServerConfig } from "./program/server-config.ts";
export { showConfig } from "./show-config.ts";
