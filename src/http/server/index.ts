export { createGateway } from "./create-gateway.ts";
export type { Gateway } from "./gateway.ts";
export { defaultGatewayOptions, type GatewayDeps, type GatewayOptions } from "./gateway-options.ts";
export { storageUrl } from "./repository-url.ts";
