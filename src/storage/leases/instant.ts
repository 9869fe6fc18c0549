import type { Clock } from "../../base/index.ts";

/** A moment on both clocks of this process. */
export interface Instant {
  readonly monotonicMs: number;
  readonly wallMs: number;
}

/** The present moment. */
export function instantOf(clock: Clock): Instant {
  return { monotonicMs: clock.monotonic(), wallMs: clock.now() };
}

/** The time since an instant, by the clock that says more: the monotonic one may stand still while the machine is suspended. */
export function elapsedSince({ monotonicMs, wallMs }: Instant, clock: Clock): number {
  return Math.max(clock.monotonic() - monotonicMs, clock.now() - wallMs);
}

/** How long to wait until a duration has passed on another node. The rates of two clocks are assumed to differ by at most a tenth. */
export function withDriftMargin(ms: number): number {
  return ms * 1.25;
}
