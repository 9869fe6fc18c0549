import { afterEach, expect, test } from "vitest";
import { Withdrawal } from "../../../../src/cluster/health/withdrawal.ts";
import { NodeStatus } from "../../../../src/cluster/node-status.ts";
import { silentLogger } from "../../../../src/observability/index.ts";
import { SimClock } from "../../../support/base/sim-clock.ts";
import { noJitter } from "../../../support/base/sim-random.ts";
import { memberInfo, memberView } from "../../../support/cluster/member-view.ts";

let stop = new AbortController();
afterEach(() => stop.abort());

function running({ warmUpMs = 0 } = {}) {
  stop = new AbortController();
  const clock = new SimClock();
  const status = new NodeStatus();
  status.state = "ready";
  const world = {
    fault: "",
    reachesStore: true,
    others: ["b"],
    failing: [] as string[],
    warmUps: 0,
    respondedAtMs: Number.POSITIVE_INFINITY,
  };
  /** When the node withdrew and returned, in seconds. */
  const changes: [owner: boolean, seconds: number][] = [];
  const views = {
    get current() {
      return memberView("a", [memberInfo("a"), memberInfo("b")], [...(status.withdrawal === "" ? ["a"] : []), ...world.others]);
    },
  };
  const startMs = clock.monotonic();
  const withdrawal = new Withdrawal(
    { warmUpTimeoutMs: 60_000 },
    {
      clock,
      random: noJitter,
      logger: silentLogger,
      status,
      views,
      membership: { setOwner: (owner) => void changes.push([owner, Math.floor((clock.monotonic() - startMs) / 1000)]) },
      ownFault: () => world.fault,
      canServe: () => world.reachesStore && (world.fault === "" || world.fault === "unreachable"),
      hasResponded: (_name, sinceMs) => world.respondedAtMs > sinceMs,
      cannotServe: (name) => world.failing.includes(name),
      warmUp: async (signal) => {
        world.warmUps++;
        await clock.sleep(warmUpMs, signal).catch(() => {});
      },
    },
  );
  void withdrawal.task.run(stop.signal);
  /** Lets a fault last for some seconds; "" is health. */
  const during = async (seconds: number, fault: string) => {
    world.fault = fault;
    await clock.advance(seconds * 1000);
  };
  return { status, world, changes, during };
}

test("a node withdraws at once, and returns after ten healthy seconds and its warm-up", async () => {
  const { status, changes, world, during } = running({ warmUpMs: 7000 });
  await during(20, "no store");
  expect(status.notReadyReason).toBe("no store");
  await during(16, "");
  expect([status.notReadyReason, world.warmUps]).toEqual(["no store", 1]);
  await during(5, "");
  expect([status.notReadyReason, changes.map(([owner]) => owner)]).toEqual(["", [false, true]]);
});

test("a warm-up that does not end holds the node back no longer than its timeout", async () => {
  const { status, during } = running({ warmUpMs: 1e9 });
  await during(1, "no store");
  await during(69, "");
  expect(status.withdrawal).toBe("no store");
  await during(3, "");
  expect(status.withdrawal).toBe("");
});

test("a fault that comes and goes every five seconds changes the ring once", async () => {
  const { changes, during } = running();
  for (let round = 0; round < 30; round++) {
    await during(5, "no store");
    await during(5, "");
  }
  expect(changes).toEqual([[false, 0]]);
});

test("each relapse doubles the time out of the ring, until the node has been stable for five minutes", async () => {
  const { changes, during } = running();
  for (const healthySeconds of [59, 59, 399, 59]) {
    await during(1, "no store");
    await during(healthySeconds, "");
  }
  const outFor = changes.flatMap(([owner, seconds], i) => (owner ? [seconds - (changes[i - 1]?.[1] ?? 0)] : []));
  expect(outFor).toEqual([11, 21, 41, 11]);
});

test("a node stays in the ring if it is the only one there, or if the others cannot serve either", async () => {
  const { world, changes, during } = running();
  world.others = [];
  await during(30, "no room");
  world.others = ["b"];
  world.failing = ["b"];
  await during(30, "no room");
  expect(changes).toEqual([]);
});

test("a withdrawn node returns at once if the ring becomes empty, or if it alone is healthy", async () => {
  const { status, world, during } = running();
  await during(1, "no room");
  world.others = [];
  await during(1, "no room");
  expect(status.withdrawal).toBe("");
  world.others = ["b"];
  await during(1, "no room");
  world.failing = ["b"];
  await during(5, "no room");
  expect(status.withdrawal).toBe("no room");
  await during(1, "");
  expect(status.withdrawal).toBe("");
});

test("a withdrawn node does not return while the store is down for everybody", async () => {
  const { status, world, during } = running();
  await during(1, "no store");
  world.reachesStore = false;
  await during(60, "");
  expect(status.withdrawal).toBe("no store");
});

test("a node that drains announces no withdrawal", async () => {
  const { status, changes, during } = running();
  status.state = "draining";
  await during(5, "no room");
  expect([changes, status.notReadyReason]).toEqual([[], "draining"]);
});

test("a node does not withdraw on a peer's response from before the fault", async () => {
  const { status, world, during } = running();
  await during(5, "");
  world.respondedAtMs = 1000;
  await during(5, "no room");
  expect(status.withdrawal).toBe("");
  world.respondedAtMs = Number.POSITIVE_INFINITY;
  await during(1, "no room");
  expect(status.withdrawal).toBe("no room");
});

test("a node that peers cannot reach returns if none of them can serve", async () => {
  const { status, world, during } = running();
  await during(1, "unreachable");
  expect(status.withdrawal).toBe("unreachable");
  world.failing = ["b"];
  await during(5, "unreachable");
  expect(status.withdrawal).toBe("");
});
