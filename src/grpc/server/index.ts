export { createRpcServer, type RpcDeps, type RpcServer } from "./create-rpc-server.ts";
export { callStatusOf, DetailedError } from "./errors.ts";
export {
  type BidiHandler,
  type CallContext,
  type CallSidechannel,
  type ClientStreamHandler,
  type Handler,
  rpcNamesOf,
  type ServerStreamHandler,
  type ServiceHandlers,
  type ServiceMap,
  type UnaryHandler,
} from "./handler.ts";
export type { NodeState } from "./interceptors/availability.ts";
export { defaultRpcOptions, type RpcOptions } from "./rpc-options.ts";
export { checkStorageName, targetRepository } from "./target-repository.ts";
