/** One sample of the load of this node and of the others. */
export interface LoadSample {
  readonly atMs: number;
  /** This node's load: 0 is idle, 1 or more is saturated. */
  readonly load: number;
  /** The average reported load of the other owners of repositories; undefined if there are none. */
  readonly others: number | undefined;
}

/** The rule's state between two samples. */
export interface WeightState {
  /** Index into {@link weightShares}. */
  readonly step: number;
  /** The smoothed load. */
  readonly load: number;
  readonly sampledAtMs: number;
  readonly changedAtMs: number;
  readonly lastChange: "up" | "down";
  /** Whether the node is overloaded, calm or in between, and since when without a break. The time restarts with each weight change. */
  readonly level: "overloaded" | "calm" | "busy";
  readonly levelSinceMs: number;
  /** How often it was overloaded again after it had taken repositories back. */
  readonly relapses: number;
}

/** The fractions of its configured weight that a node may use. From one to the next, its load grows by half at most. */
export const weightShares = [1, 0.75, 0.5, 0.375, 0.25] as const;

const minuteMs = 60_000;
const smoothingMs = 20_000;

/** Above this load a node sheds repositories, if the others have spare capacity. */
const overload = 0.85;
/** How much lower the others' load must be than this node's. If all are saturated, shedding only makes caches cold. */
const minHeadroom = 0.2;
/** Below this load a node takes repositories back. One step more still leaves it below {@link overload}. */
const calm = 0.5;

const overloadedForMs = 30_000;
/** Each step changes the ring, and clients then have to learn the owners again. */
const minPauseMs = minuteMs;
const calmForMs = 5 * minuteMs;
/** The required calm period doubles with each relapse, so that intermittent load does not move repositories each time. */
const maxRelapses = 5;
const forgetRelapsesMs = 24 * 60 * minuteMs;

/** The state of a node that has just started. */
export function initialWeight(atMs: number): WeightState {
  return {
    step: 0,
    load: 0,
    sampledAtMs: atMs,
    changedAtMs: atMs,
    lastChange: "down",
    level: "busy",
    levelSinceMs: atMs,
    relapses: 0,
  };
}

/** Decides what fraction of its weight a node uses. It sheds quickly and recovers slowly, one step at a time. Pure. */
export function nextWeight(state: WeightState, sample: LoadSample): WeightState {
  const { atMs } = sample;
  const decay = Math.exp(-Math.max(0, atMs - state.sampledAtMs) / smoothingMs);
  // The sample is clamped to 1, so that a peak counts as saturation only for as long as it lasts.
  const load = state.load * decay + Math.min(Math.max(sample.load, 0), 1) * (1 - decay);
  const level = levelOf(load, sample.others);
  const levelSinceMs = level === state.level ? state.levelSinceMs : atMs;
  const next = { ...state, load, sampledAtMs: atMs, level, levelSinceMs };
  if (atMs - state.changedAtMs < minPauseMs) return next;
  const lastedMs = atMs - levelSinceMs;
  if (level === "overloaded" && lastedMs >= overloadedForMs && state.step < weightShares.length - 1) {
    return { ...next, step: state.step + 1, relapses: relapsesAt(state, atMs), lastChange: "down", changedAtMs: atMs, levelSinceMs: atMs };
  }
  if (level === "calm" && lastedMs >= calmForMs * 2 ** state.relapses && state.step > 0) {
    return { ...next, step: state.step - 1, lastChange: "up", changedAtMs: atMs, levelSinceMs: atMs };
  }
  return next;
}

function levelOf(load: number, others: number | undefined): WeightState["level"] {
  if (load >= overload && others !== undefined && load - others >= minHeadroom) return "overloaded";
  return load <= calm ? "calm" : "busy";
}

function relapsesAt({ step, changedAtMs, lastChange, relapses }: WeightState, atMs: number): number {
  if (step === 0 && atMs - changedAtMs >= forgetRelapsesMs) return 0;
  return lastChange === "up" ? Math.min(relapses + 1, maxRelapses) : relapses;
}
