import { expect, test } from "vitest";
import { defaultPlacement, type Placement, sharedAbortController } from "../../../src/base/index.ts";
import { Placements } from "../../../src/catalog/placements.ts";
import { silentLogger } from "../../../src/observability/index.ts";
import { SimClock } from "../../support/base/sim-clock.ts";
import { simRandom } from "../../support/base/sim-random.ts";

const placed: Placement = { ...defaultPlacement, replicas: 3 };
const minuteMs = 60_000;

interface Scene {
  readonly clock: SimClock;
  readonly placements: Placements;
  /** When the table was read, in milliseconds. */
  readonly readAtMs: readonly number[];
}

interface Table {
  /** When the table exists. Default: at once. */
  readonly readyMs?: number;
  readonly paths?: readonly string[];
  /** What happens while it is read. */
  readonly read?: (clock: SimClock) => Promise<void>;
}

/** Runs `work` with a node that looks every 5 seconds and keeps two placements. */
async function withPlacements(
  { readyMs = 0, paths = ["a"], read = async () => {} }: Table,
  work: (scene: Scene) => Promise<void>,
): Promise<void> {
  const clock = new SimClock();
  const stop = sharedAbortController();
  const readAtMs: number[] = [];
  const deps = {
    clock,
    random: simRandom(1),
    logger: silentLogger,
    read: async (limit: number) => {
      readAtMs.push(clock.monotonic());
      await read(clock);
      return new Map(paths.slice(0, limit).map((path) => [path, placed]));
    },
  };
  const placements = new Placements({ intervalMs: 5000, maxKnown: 2 }, deps);
  const running = clock.sleep(readyMs, stop.signal).then(() => placements.task.run(stop.signal));
  await work({ clock, placements, readAtMs });
  stop.abort(new Error("the test is over"));
  await running;
}

/** The longest time without a new read since the first one. */
const longestRestMs = ({ clock, readAtMs }: Scene) => Math.max(...readAtMs.map((atMs, i) => (readAtMs[i + 1] ?? clock.monotonic()) - atMs));

test("a database that starts slowly does not delay later looks", async () => {
  await withPlacements({ readyMs: 20_000 }, async (scene) => {
    await scene.clock.advance(minuteMs);
    expect(scene.readAtMs[0]).toBe(20_000);
    expect(scene.placements.of("a")).toEqual(placed);
    expect(longestRestMs(scene)).toBeLessThan(7000);
  });
});

test("reading takes a tenth of the time at most, but a read that fails is repeated soon", async () => {
  const slow = (clock: SimClock) => clock.sleep(2000, new AbortController().signal);
  await withPlacements({ read: slow }, async (scene) => {
    await scene.clock.advance(5 * minuteMs);
    expect(longestRestMs(scene)).toBeGreaterThan(15_000);
  });
  const failing = async (clock: SimClock) => {
    await slow(clock);
    throw new Error("no answer in time");
  };
  await withPlacements({ read: failing }, async (scene) => {
    await scene.clock.advance(minuteMs);
    expect(longestRestMs(scene)).toBeLessThan(9000);
  });
});

test("a change is looked for at once, unless there are more placements than a node keeps", async () => {
  const readsAfterChange = async (paths: readonly string[]) => {
    let reads = 0;
    await withPlacements({ paths }, async ({ clock, placements, readAtMs }) => {
      await clock.advance(1);
      placements.refresh();
      await clock.advance(1);
      reads = readAtMs.length;
    });
    return reads;
  };
  expect([await readsAfterChange(["a"]), await readsAfterChange(["a", "b", "c"])]).toEqual([2, 1]);
});
