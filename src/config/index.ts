export { isLoopback, isWildcard } from "./addresses.ts";
export { loadClientConfig, localGrpcUrl } from "./client-config.ts";
export type { Config, JoinAddress, ListenAddress, StorageDirectory } from "./config.ts";
export { initialConfig } from "./initial-config.ts";
export { type LoadedConfig, loadConfig } from "./load-config.ts";
export type { ConfigInput, FlagValue } from "./merge.ts";
export { completeConfig } from "./program/complete-config.ts";
export type { ServerConfig } from "./program/server-config.ts";
export { type FormattedConfig, type FormattedSetting, showConfig } from "./show-config.ts";
