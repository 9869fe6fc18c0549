import type { ServiceDefinition } from "@grpc/grpc-js";
import { methodRoute, requestReader } from "../../proto/index.ts";
import type { ServiceHandlers } from "./handler.ts";
import type { RunningCall, ServedMethod } from "./running-call.ts";
import type { CallStep, Interceptor, RpcMethod } from "./server-call.ts";

/**
 * The methods of one service, by paths such as `/gitaly.RefService/ListRefs`. Every call passes the interceptors first, in their order.
 */
export function* servedMethods(
  service: string,
  definition: ServiceDefinition,
  handlers: ServiceHandlers,
  interceptors: readonly Interceptor[],
  maxReceiveBytes: number,
): Generator<[path: string, served: ServedMethod]> {
  for (const [shortName, handler] of Object.entries(handlers)) {
    const { path, requestStream, responseStream, ...codec } = definition[shortName] ?? unknownMethod(service, shortName);
    const type = requestStream ? (responseStream ? "bidi_stream" : "client_stream") : responseStream ? "server_stream" : "unary";
    const method: RpcMethod = {
      name: `${service}/${shortName}`,
      service,
      shortName,
      type,
      route: methodRoute(`${service}/${shortName}`),
    };
    const handle: CallStep = (call) => (call as RunningCall).handle(handler);
    const steps = interceptors.reduceRight((next, interceptor) => interceptor(method, next), handle);
    const reader = requestReader(service, shortName);
    yield [path, { method, steps, ...reader, encode: codec.responseSerialize, encodeRequest: codec.requestSerialize, maxReceiveBytes }];
  }
}

function unknownMethod(service: string, shortName: string): never {
  throw new TypeError(`no method ${service}/${shortName} in the .proto files`);
}
