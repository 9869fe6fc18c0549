export { createRpcServer, type RpcServer } from "./create-rpc-server.ts";
export { parseGrpcTimeout } from "./deadline.ts";
export { callStatusOf, DetailedError } from "./errors.ts";
export {
  type CallContext,
  type CallSidechannel,
  rpcNamesOf,
  type ServiceHandlers,
  type ServiceMap,
} from "./handler.ts";
export type { NodeState } from "./interceptors/availability.ts";
export type { RequestOf, ResponseOf } from "./messages.ts";
export type { RpcOptions } from "./rpc-options.ts";
export { checkStorageName, targetRepository } from "./target-repository.ts";
