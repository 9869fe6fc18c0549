import { CodedError, Semaphore } from "../../base/index.ts";
import type { CallLimits } from "../../policy/limits/index.ts";
import type { RpcMethod, ServerCall } from "./server-call.ts";

export interface LimitOptions {
  /** Maximum number of concurrent repository calls. Default 1024. */
  readonly maxConcurrentCalls: number;
  /** Maximum number of calls that wait for a permit. Further calls are rejected. Default 1024. */
  readonly maxQueuedCalls: number;
}

/** Waits until a call may run. Errors: `limit_exceeded`, the signal's reason. */
export type AcquireCallPermit = (call: ServerCall) => Disposable | Promise<Disposable> | undefined;

/** Limits the calls about repositories that run at once. Calls about the node itself have no limit. */
export function callPermits(options: LimitOptions, limits: CallLimits): (method: RpcMethod) => AcquireCallPermit {
  const forCalls = new Semaphore(options.maxConcurrentCalls, options.maxQueuedCalls);
  // A push holds its permit while it waits for GitLab's callbacks, so they must not queue behind it.
  const forCallbacks = new Semaphore(options.maxConcurrentCalls, options.maxQueuedCalls);
  return ({ route, name }) => {
    if (route.target === undefined) return () => undefined;
    const { counts, onDropped } = limits.count("node", name);
    const counted = (permit: Disposable): Disposable => {
      counts.running++;
      return {
        [Symbol.dispose]: () => {
          counts.running--;
          permit[Symbol.dispose]();
        },
      };
    };
    const onRefused = (error: unknown): never => {
      if (CodedError.is(error, "limit_exceeded")) onDropped("max_size");
      throw error;
    };
    return (call) => {
      const permits = call.isCallback ? forCallbacks : forCalls;
      const permit = permits.tryAcquire();
      return permit ? counted(permit) : permits.acquire(call.signal).then(counted, onRefused);
    };
  };
}
