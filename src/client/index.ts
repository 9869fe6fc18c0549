export { socketPathOf } from "../base/index.ts";
export type { ClientTls } from "../network/index.ts";
export type { CallInfo, CallOptions, ClientOptions } from "./client-options.ts";
export { type ClientDeps, GitalyClient } from "./gitaly-client.ts";
