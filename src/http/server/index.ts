export { createGateway, type Gateway } from "./create-gateway.ts";
export type { GatewayDeps, GatewayOptions } from "./gateway-options.ts";
export { storageUrl } from "./repository-url.ts";
