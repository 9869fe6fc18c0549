import { setTimeout as delay } from "node:timers/promises";

/** A tenth of the time waited so far, within these limits. Many conditions call a node, and would otherwise keep a core busy. */
const intervalMs = { least: 20, most: 200 };
const observeLimitMs = 5000;
const timedOut = Symbol("timed out");

/**
 * Polls until `condition` holds. After `limitMs`, also while a call of `condition` hangs, fails with `what` and the state that
 * `observe` returns. The limit only ends a wait that has failed, so it must be generous on a very busy machine.
 */
export async function until(
  what: string,
  condition: () => boolean | Promise<boolean>,
  limitMs = 60_000,
  observe?: () => unknown,
): Promise<void> {
  const startMs = performance.now();
  const endMs = startMs + limitMs;
  do {
    const holds = await within(endMs - performance.now(), condition());
    if (holds === timedOut) break;
    if (holds) return;
    await delay(Math.min(Math.max((performance.now() - startMs) / 10, intervalMs.least), intervalMs.most));
  } while (performance.now() < endMs);
  throw new Error(`after ${limitMs} ms still not: ${what}${observe === undefined ? "" : `; last state: ${await stateOf(observe)}`}`);
}

async function stateOf(observe: () => unknown): Promise<string> {
  try {
    const state = await within(observeLimitMs, observe());
    return state === timedOut ? "unknown" : JSON.stringify(state);
  } catch (error) {
    return `unknown (${String(error)})`;
  }
}

async function within<T>(limitMs: number, result: T | Promise<T>): Promise<T | typeof timedOut> {
  let timer: NodeJS.Timeout | undefined;
  const late = new Promise<typeof timedOut>((resolve) => {
    timer = setTimeout(resolve, Math.max(limitMs, 0), timedOut);
  });
  try {
    return await Promise.race([result, late]);
  } finally {
    clearTimeout(timer);
  }
}
