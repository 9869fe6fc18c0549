import { CodedError, Semaphore } from "../../base/index.ts";
import type { CallLimits } from "../../limits/index.ts";
import type { Interceptor } from "../server-call.ts";

export interface LimitOptions {
  /** Calls about repositories that may run at once. Default 1024. */
  readonly maxConcurrentCalls: number;
  /** Calls that may wait for a permit. The server refuses more. Default 1024. */
  readonly maxQueuedCalls: number;
}

/**
 * Limits the calls about repositories that run at once: first those of one method to one repository, if the operator has set such a limit, then
 * all. Calls about the node itself have no limit.
 */
export function limit(options: LimitOptions, limits: CallLimits): Interceptor {
  const forCalls = new Semaphore(options.maxConcurrentCalls, options.maxQueuedCalls);
  // A push holds its permit while it waits for GitLab's callbacks, so they must not queue behind it.
  const forCallbacks = new Semaphore(options.maxConcurrentCalls, options.maxQueuedCalls);
  return ({ route, name }, next) => {
    if (route.target === undefined) return next;
    const acquirePermit = limits.of(name);
    const { counts, onDropped } = limits.count("node", name);
    return async (call) => {
      // Whoever waits for a busy repository must not take a permit from the callers of others.
      using _methodPermit = acquirePermit && call.repository && (await acquirePermit(call.repository.relativePath, call.signal));
      const permits = call.isCallback ? forCallbacks : forCalls;
      using _permit =
        permits.tryAcquire() ??
        (await permits.acquire(call.signal).catch((error: unknown) => {
          if (CodedError.is(error, "limit_exceeded")) onDropped("max_size");
          throw error;
        }));
      counts.running++;
      try {
        await next(call);
      } finally {
        counts.running--;
      }
    };
  };
}
