/** One look at the load of this node and of the others. */
export interface LoadSample {
  readonly atMs: number;
  /** How busy this node is: 0 is idle, 1 or more is full. */
  readonly load: number;
  /** How busy the other owners of repositories are on average, as they say; undefined if there are none. */
  readonly others: number | undefined;
}

/** What the rule remembers between two samples. */
export interface WeightState {
  /** Place in {@link weightShares}. */
  readonly step: number;
  /** The load without its short peaks. */
  readonly load: number;
  readonly sampledAtMs: number;
  readonly changedAtMs: number;
  readonly lastChange: "up" | "down";
  /** Since when the node has been overloaded, or calm, without a break. Begins anew with each change. */
  readonly mood: "overloaded" | "calm" | "busy";
  readonly moodSinceMs: number;
  /** How often it was overloaded again after it had taken repositories back. */
  readonly relapses: number;
}

/** The parts of its configured weight that a node may take. From one to the next, its load grows by half at most. */
export const weightShares = [1, 0.75, 0.5, 0.375, 0.25] as const;

const minuteMs = 60_000;
const smoothingMs = 20_000;

/** Above this load a node gives repositories away, if the others have room. */
const overload = 0.85;
/** What the others must have free, compared with this node. If all are full, giving repositories away only makes caches cold. */
const room = 0.2;
/** Below this load a node takes repositories back. One step more still leaves it below {@link overload}. */
const calm = 0.5;

const overloadedForMs = 30_000;
/** The ring changes with each step, and clients then have to learn the owners anew. */
const minPauseMs = minuteMs;
const calmForMs = 5 * minuteMs;
/** The time of calm doubles with each relapse, so that load that comes and goes does not move repositories each time. */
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
    mood: "busy",
    moodSinceMs: atMs,
    relapses: 0,
  };
}

/** Decides what part of its weight a node takes. It sheds soon and recovers slowly, one step at a time. Pure. */
export function nextWeight(state: WeightState, sample: LoadSample): WeightState {
  const { atMs } = sample;
  const keep = Math.exp(-Math.max(0, atMs - state.sampledAtMs) / smoothingMs);
  // A peak counts as a full node for as long as it lasts, not for longer.
  const load = state.load * keep + Math.min(Math.max(sample.load, 0), 1) * (1 - keep);
  const mood = moodOf(load, sample.others);
  const moodSinceMs = mood === state.mood ? state.moodSinceMs : atMs;
  const next = { ...state, load, sampledAtMs: atMs, mood, moodSinceMs };
  if (atMs - state.changedAtMs < minPauseMs) return next;
  const lastedMs = atMs - moodSinceMs;
  if (mood === "overloaded" && lastedMs >= overloadedForMs && state.step < weightShares.length - 1) {
    return { ...next, step: state.step + 1, relapses: relapsesAt(state, atMs), lastChange: "down", changedAtMs: atMs, moodSinceMs: atMs };
  }
  if (mood === "calm" && lastedMs >= calmForMs * 2 ** state.relapses && state.step > 0) {
    return { ...next, step: state.step - 1, lastChange: "up", changedAtMs: atMs, moodSinceMs: atMs };
  }
  return next;
}

function moodOf(load: number, others: number | undefined): WeightState["mood"] {
  if (load >= overload && others !== undefined && load - others >= room) return "overloaded";
  return load <= calm ? "calm" : "busy";
}

function relapsesAt({ step, changedAtMs, lastChange, relapses }: WeightState, atMs: number): number {
  if (step === 0 && atMs - changedAtMs >= forgetRelapsesMs) return 0;
  return lastChange === "up" ? Math.min(relapses + 1, maxRelapses) : relapses;
}
