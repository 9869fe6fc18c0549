import fc from "fast-check";
import { expect, test } from "vitest";
import { initialWeight, nextWeight, type WeightState, weightShares } from "../../../../src/cluster/load/weight-rule.ts";
import { Ring } from "../../../../src/ring/index.ts";

const minute = 60_000;
const hour = 60 * minute;
const stepMs = 20_000;
const idle = 0.2;

interface Change {
  readonly atMs: number;
  readonly step: number;
}

/** Feeds the rule a sample every 20 s and returns each change of the share. */
function run(untilMs: number, loadAt: (atMs: number, state: WeightState) => number, others: number | undefined) {
  const changes: Change[] = [];
  let state = initialWeight(0);
  for (let atMs = stepMs; atMs <= untilMs; atMs += stepMs) {
    const next = nextWeight(state, { atMs, load: loadAt(atMs, state), others });
    if (next.step !== state.step) changes.push({ atMs, step: next.step });
    state = next;
  }
  return { changes, state };
}

const inMinutes = (changes: readonly Change[]) => changes.map(({ atMs, step }) => [Math.ceil(atMs / minute), step]);

test.each<[string, (atMs: number) => number, number | undefined, [minute: number, step: number][]]>([
  ["a load that leaves room changes nothing", () => 0.8, 0.1, []],
  [
    "a full node gives repositories away each minute, down to the floor",
    () => 1,
    0.2,
    [
      [2, 1],
      [3, 2],
      [4, 3],
      [5, 4],
    ],
  ],
  [
    "a node whose load is beyond measure counts as a full one",
    () => 1e9,
    0.2,
    [
      [2, 1],
      [3, 2],
      [4, 3],
      [5, 4],
    ],
  ],
  ["if the others are as busy, nothing moves", () => 1, 0.9, []],
  ["a node without others keeps everything", () => 1, undefined, []],
  ["a peak of half a minute moves nothing", (atMs) => (atMs <= minute / 2 ? 1 : 0), 0.2, []],
  [
    "a short time of distress is followed by a slow return",
    (atMs) => (atMs <= 2 * minute ? 1 : 0),
    0.2,
    [
      [2, 1],
      [8, 0],
    ],
  ],
])("%s", (_, loadAt, others, expected) => {
  expect(inMinutes(run(30 * minute, loadAt, others).changes)).toEqual(expected);
});

const wave = fc.record({
  onMs: fc.integer({ min: 1000, max: 2 * hour }),
  offMs: fc.integer({ min: 1000, max: 2 * hour }),
  high: fc.double({ min: 0, max: 3, noNaN: true }),
  low: fc.double({ min: 0, max: 0.5, noNaN: true }),
});

test("load that comes and goes moves repositories a few times, and then never again", () => {
  fc.assert(
    fc.property(wave, ({ onMs, offMs, high, low }) => {
      const { changes } = run(60 * hour, (atMs) => (atMs % (onMs + offMs) < onMs ? high : low), idle);
      const pauses = changes.slice(1).map(({ atMs }, i) => atMs - (changes[i]?.atMs ?? 0));
      expect(pauses.filter((pause) => pause < minute)).toEqual([]);
      const returns = changes.filter(({ step }, i) => step < (changes[i - 1]?.step ?? 0));
      expect(returns.length).toBeLessThanOrEqual(20);
      expect(changes.filter(({ atMs }) => atMs > 36 * hour)).toEqual([]);
    }),
    { numRuns: 50 },
  );
});

test("a node whose load follows its share finds a share and keeps it", () => {
  fc.assert(
    fc.property(fc.double({ min: 0, max: 5, noNaN: true }), (demand) => {
      const { changes, state } = run(12 * hour, (_, { step }) => demand * (weightShares[step] ?? 1), idle);
      // It only goes down, and stops where it is no longer full or at the floor.
      expect(changes.map(({ step }) => step)).toEqual(changes.map((_, i) => i + 1));
      expect(demand * (weightShares[state.step] ?? 1) < 0.86 || state.step === weightShares.length - 1).toBe(true);
    }),
  );
});

test("a day after the last trouble, a node returns as soon as at first", () => {
  const trouble = (atMs: number, fromMs: number) => atMs > fromMs && atMs <= fromMs + 2 * minute;
  const starts = [0, 10 * minute, 30 * minute, 30 * hour];
  const { changes } = run(32 * hour, (atMs) => (starts.some((fromMs) => trouble(atMs, fromMs)) ? 1 : 0), idle);
  const waits = changes.filter((_, i) => i % 2 === 1).map(({ atMs }, i) => Math.round((atMs - (changes[i * 2]?.atMs ?? 0)) / minute));
  expect(changes.map(({ step }) => step)).toEqual([1, 0, 1, 0, 1, 0, 1, 0]);
  expect(waits).toEqual([6, 11, 21, 6]);
});

test("another share of one node moves repositories only from or to that node", () => {
  const keys = Array.from({ length: 500 }, (_, i) => `default\0group-${i % 97}/repo-${i}.git`);
  const weights = fc.array(fc.constantFrom(0.5, 1, 2, 3.5), { minLength: 2, maxLength: 12 });
  const step = fc.integer({ min: 0, max: weightShares.length - 2 });
  fc.assert(
    fc.property(weights, step, fc.nat(), fc.integer({ min: 1, max: 3 }), (configured, from, pick, replicas) => {
      const changed = pick % configured.length;
      const ringAt = (place: number) =>
        new Ring(
          configured.map((weight, i) => ({ name: `n${i}`, weight: i === changed ? weight * (weightShares[place] ?? 1) : weight })),
          { replicas },
        );
      const [before, after] = [ringAt(from), ringAt(from + 1)];
      for (const key of keys) {
        const names = before.owners(key).map(({ name }) => name);
        const others = (list: string[]) => list.filter((name) => name !== `n${changed}`);
        const now = after.owners(key).map(({ name }) => name);
        // Those that stay keep their order, and at most one node takes the place of the changed one.
        expect(others(now).slice(0, others(names).length)).toEqual(others(names));
        if (!names.includes(`n${changed}`)) expect(now).toEqual(names);
      }
    }),
    { numRuns: 25 },
  );
});
