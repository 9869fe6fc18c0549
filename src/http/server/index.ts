export { createGateway } from "./create-gateway.ts";
export type { Gateway } from "./gateway.ts";
export type { GatewayDeps, GatewayOptions } from "./gateway-options.ts";
export { storageUrl } from "./repository-url.ts";
