import type { Interceptor } from "../server-call.ts";

/** Adds this node's name to every response. */
export function nodeName(name: string): Interceptor {
  return (_method, next) => (call) => {
    call.header["gitaly-node"] = name;
    return next(call);
  };
}
