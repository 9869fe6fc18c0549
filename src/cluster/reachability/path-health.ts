import { blocksClients, type Cause, failureOf, type Path, type PathFailure, type PathResults, paths } from "./paths.ts";

interface PathState {
  /** Consecutive failed tests. */
  failures: number;
  cause: Cause | undefined;
  isConfirmed: boolean;
  hasWorked: boolean;
  /** Requests avoid the path until this time. */
  avoidUntilMs: number;
}

/** A path that failed must work for this long before requests use it again. */
const recoveryMs = 10_000;
/** A process that pauses between two responses looks the same, so this cause needs the most evidence. */
const noResponseFailures = 3;

/**
 * What repeated tests say about the paths in one direction between two nodes. A path that has worked counts as failed after two
 * consecutive failures, any other after the first.
 */
export class PathHealth {
  readonly #states = new Map<Path, PathState>();

  /** The confirmed failures. */
  get failures(): readonly PathFailure[] {
    return paths.flatMap((path) => {
      const { cause, isConfirmed } = this.#states.get(path) ?? {};
      return isConfirmed && cause ? [failureOf(path, cause, this.#states.get("gossip_tcp")?.cause)] : [];
    });
  }

  /** Whether the last test of some path failed. */
  get isSuspect(): boolean {
    return [...this.#states.values()].some(({ failures }) => failures > 0);
  }

  /** Whether a failure still awaits confirmation. */
  get isUndecided(): boolean {
    return [...this.#states.values()].some(({ failures, isConfirmed }) => failures > 0 && !isConfirmed);
  }

  /** Whether the last conclusive test of the path succeeded. */
  works(path: Path): boolean {
    return this.#states.get(path)?.failures === 0;
  }

  /** Whether requests should go elsewhere: the path fails, or has only just recovered. */
  isAvoided(path: Path, nowMs: number): boolean {
    return nowMs < (this.#states.get(path)?.avoidUntilMs ?? Number.NEGATIVE_INFINITY);
  }

  /** A failure that is `corroborated` by another node needs no second test. */
  record(results: PathResults, nowMs: number, corroborated = false): void {
    for (const path of paths) {
      const result = results[path];
      if (result === undefined) continue;
      const state = this.#states.get(path) ?? untested();
      this.#states.set(path, state);
      if (result === "ok") {
        const avoidUntilMs = Math.min(state.avoidUntilMs, nowMs + recoveryMs);
        this.#states.set(path, { ...untested(), hasWorked: true, avoidUntilMs });
      } else this.#fail(state, { path, cause: result }, nowMs, corroborated);
    }
  }

  #fail(state: PathState, failure: PathFailure, nowMs: number, corroborated: boolean): void {
    const usual = state.hasWorked && !corroborated ? 2 : 1;
    state.failures++;
    state.cause = failure.cause;
    state.isConfirmed ||= state.failures >= (failure.cause === "no_response" ? noResponseFailures : usual);
    if (blocksClients(failure) && (state.isConfirmed || nowMs < state.avoidUntilMs)) state.avoidUntilMs = Number.POSITIVE_INFINITY;
  }
}

function untested(): PathState {
  return { failures: 0, cause: undefined, isConfirmed: false, hasWorked: false, avoidUntilMs: Number.NEGATIVE_INFINITY };
}
