import { describe, expect, test } from "vitest";
import { CodedError, neverAborted, type Random } from "../../../src/base/index.ts";
import { defineDbMetrics } from "../../../src/db/db-metrics.ts";
import { defaultExecutorOptions, Executor } from "../../../src/db/executor.ts";
import { NotConnectedError } from "../../../src/db/hosts/error-class.ts";
import type { Host } from "../../../src/db/hosts/host.ts";
import { defaultOverloadOptions } from "../../../src/db/overload/overload-options.ts";
import { PrimaryShedError } from "../../../src/db/overload/primary-shed-error.ts";
import { RetryBudget } from "../../../src/db/overload/retry-budget.ts";
import { Session } from "../../../src/db/session.ts";
import { createMetrics } from "../../../src/observability/index.ts";
import { failureOf } from "../../support/base/failure-of.ts";
import { certain, fakeHost, ofPool, refused, replicaState, scene, serverError } from "../../support/db/executor-scene.ts";

describe("a write", () => {
  test("that was never sent is repeated at once, then after at most 2, 4 and 8 seconds", async () => {
    const { clock, script, write, asked, reported } = scene();
    const attempt = script(refused, refused, refused, refused);
    expect(await clock.until(write(attempt))).toBe("p");
    expect(asked).toHaveLength(5);
    expect(clock.monotonic()).toBeGreaterThan(13_900);
    expect(clock.monotonic()).toBeLessThan(14_100);
    expect(new Set(reported)).toEqual(new Set(["p"]));
  });

  test("gives up without a wait after its last attempt", async () => {
    const { clock, script, write, asked } = scene();
    const failure = await clock.until(failureOf(write(script(...Array.from({ length: 9 }, () => refused)))));
    expect(failure.code).toBe("database_unavailable");
    expect(asked).toHaveLength(5);
    expect(clock.monotonic()).toBeLessThan(14_100);
  });

  test.each(["08006", "57P01", "57P02"])("whose connection is lost (%s) is not repeated, and its outcome is unknown", async (code) => {
    const { clock, script, write, asked } = scene();
    expect((await clock.until(failureOf(write(script(() => serverError(code, "FATAL")))))).code).toBe("outcome_unknown");
    expect(asked).toEqual(["p"]);
  });

  test("whose connection is lost is repeated if it is idempotent", async () => {
    const { clock, script, write, asked } = scene();
    const lost = () => serverError("57P01", "FATAL");
    expect(await clock.until(write(script(lost, lost), { idempotent: true }))).toBe("p");
    expect(asked).toHaveLength(3);
    const always = scene();
    const failure = await always.clock.until(failureOf(always.write(always.script(...Array(9).fill(lost)), { idempotent: true })));
    expect(failure.code).toBe("outcome_unknown");
  });

  test.each([
    ["cannot connect", refused],
    ["finds no free connection", (host: Host) => new NotConnectedError(host.name, "overload", undefined)],
    ["is refused", () => serverError("23505")],
    ["is cancelled", () => serverError("57014")],
  ])("that was lost once has an unknown outcome, even if a later try %s", async (_what, later) => {
    const { clock, script, write } = scene();
    const attempt = script(() => serverError("57P01", "FATAL"), later, later, later, later);
    const failure = await clock.until(failureOf(write(attempt, { idempotent: true })));
    expect(failure).toMatchObject({ code: "outcome_unknown", cause: later({ name: "p" } as Host) });
  });

  test("whose server stops answering has an unknown outcome, and a read moves on", async () => {
    const silence = () => new Error("Query read timeout");
    const { clock, script, write, read, reported } = scene({ replicas: 1 });
    expect(await clock.until(failureOf(write(script(silence))))).toMatchObject({ code: "outcome_unknown" });
    expect(reported).toEqual(["p"]);
    expect(await clock.until(read(script(silence)))).toBe("p");
    expect(reported).toEqual(["p", "r0"]);
  });

  test("that the server rolls back with its lost connection has certainly not run", async () => {
    const { clock, script, write } = scene();
    const attempt = script(() => serverError("57P01", "FATAL"));
    expect((await clock.until(failureOf(write(attempt, { undoneWhenLost: true })))).code).toBe("database_unavailable");
  });

  test("moves to a new primary as soon as there is one", async () => {
    const { clock, script, write, asked, publish } = scene();
    const next = fakeHost("p2", "primary");
    const attempt = script(
      () => serverError("25006"),
      () => serverError("25006"),
    );
    const writing = write(attempt);
    await clock.advance(500);
    expect(asked).toEqual(["p", "p"]);
    publish(undefined);
    await clock.advance(100);
    publish(next);
    expect(await clock.until(writing)).toBe("p2");
    expect(clock.monotonic()).toBe(600);
  });

  test("waits for a primary until its deadline", async () => {
    const { clock, script, write, asked, publish, primary } = scene();
    publish(undefined);
    expect(await clock.until(failureOf(write(script())))).toMatchObject({ code: "database_unavailable", fields: { reason: "no_primary" } });
    expect(asked).toEqual([]);
    const writing = write(script());
    await clock.advance(50);
    publish(primary);
    expect(await clock.until(writing)).toBe("p");
  });

  test("that a demoted server refuses is not repeated if a part of it may have run", async () => {
    const { clock, script, write, asked } = scene();
    await expect(
      clock.until(
        write(
          script(() => serverError("25006")),
          { refusedWhole: false },
        ),
      ),
    ).rejects.toMatchObject({ code: "25006" });
    expect(asked).toHaveLength(1);
  });

  test.each(["23505", "42601", "40001", "57014", "28P01"])("fails with the server's error %s, without another attempt", async (code) => {
    const { clock, script, write, asked } = scene();
    await expect(clock.until(write(script(() => serverError(code))))).rejects.toMatchObject({ code });
    expect(asked).toHaveLength(1);
  });

  test("stops waiting when it is aborted", async () => {
    const { clock, script, hosts } = scene();
    const controller = new AbortController();
    const executor = new Executor(defaultExecutorOptions, {
      ...({ hosts, clock, monitor: { reportFailure: () => {} }, sticking: {} } as unknown as ConstructorParameters<typeof Executor>[1]),
      random: { float: () => 0.999 } as Random,
      retries: new RetryBudget(defaultOverloadOptions, { clock }),
      metrics: defineDbMetrics(createMetrics(), hosts),
    });
    const writing = failureOf(executor.write(certain, script(refused, refused, refused), controller.signal));
    await clock.advance(1000);
    controller.abort(new CodedError("cancelled", "enough"));
    expect((await clock.until(writing)).code).toBe("cancelled");
    expect(clock.pending).toBe(0);
  });
});

describe("a read", () => {
  test("tries the next replica, and the primary after all have failed, without a wait", async () => {
    const { clock, script, read, asked, reported } = scene({ replicas: 3 });
    expect(await clock.until(read(script(refused, refused, refused)))).toBe("p");
    expect(new Set(asked.slice(0, 3))).toEqual(new Set(["r0", "r1", "r2"]));
    expect(reported).toHaveLength(3);
    expect(clock.monotonic()).toBe(0);
  });

  test("that recovery cancels again and again is tried three times per replica, then on the primary", async () => {
    const { clock, script, read, asked } = scene({ replicas: 2 });
    const conflict = () => serverError("40001");
    expect(await clock.until(read(script(...Array(6).fill(conflict))))).toBe("p");
    expect(asked).toHaveLength(7);
    expect(asked.slice(0, 6).filter((name) => name === "r0")).toHaveLength(3);
    expect(clock.monotonic()).toBe(0);
  });

  test("that a replica refuses as a write runs once on the primary, as a write, and is not repeated", async () => {
    const { clock, script, read, asked, reported } = scene({ replicas: 2 });
    const misroutes: string[] = [];
    const attempt = script(
      () => serverError("25006"),
      () => serverError("57P01", "FATAL"),
    );
    const failure = await clock.until(failureOf(read(attempt, new Session(), { onMisroute: () => void misroutes.push("once") })));
    expect(failure.code).toBe("outcome_unknown");
    expect(asked).toHaveLength(2);
    expect(misroutes).toEqual(["once"]);
    expect(reported).toEqual([]);
  });

  test("whose connection is lost moves to another replica, if there is one and its session need not stay", async () => {
    const lost = () => serverError("57P01", "FATAL");
    const { clock, script, read, asked, reported } = scene({ replicas: 2 });
    await clock.until(read(script(lost)));
    expect(new Set(asked)).toEqual(new Set(["r0", "r1"]));
    const pinned = scene({ replicas: 2 });
    const session = new Session();
    session.pinned = pinned.standbys[0];
    await pinned.clock.until(pinned.read(pinned.script(lost), session));
    expect(pinned.asked).toEqual(["r0", "r0"]);
    expect([...reported, ...pinned.reported, ...pinned.moves]).toEqual([]);
  });

  test("whose idle connection was dead is repeated on the same replica, and a second loss takes the replica out of use", async () => {
    const { clock, script, read, asked, reported } = scene({ replicas: 1 });
    const lost = () => serverError("57P01", "FATAL");
    expect(await clock.until(read(script(lost)))).toBe("r0");
    expect(reported).toEqual([]);
    expect(await clock.until(read(script(lost, lost)))).toBe("p");
    expect(reported).toEqual(["r0"]);
    expect(asked).toEqual(["r0", "r0", "r0", "r0", "p"]);
  });

  test("on the primary is repeated only for a moment", async () => {
    const { clock, script, read } = scene();
    const failure = await clock.until(failureOf(read(script(...Array(9).fill(refused)))));
    expect(failure.code).toBe("database_unavailable");
    expect(clock.monotonic()).toBeLessThan(400);
  });

  test("on the primary that knows nothing of sessions waits for the end of a failover, but is sent at most twice", async () => {
    const { clock, script, read, asked } = scene();
    expect(await clock.until(read(script(refused, refused, refused, refused), ofPool()))).toBe("p");
    expect(asked).toHaveLength(5);
    const lost = () => serverError("57P01", "FATAL");
    expect(await clock.until(failureOf(read(script(lost, lost), ofPool())))).toMatchObject({ code: "database_unavailable" });
    expect(asked).toHaveLength(7);
  });

  test("avoids replicas that lack what its session must see, unless it does not follow writes", async () => {
    const { clock, script, read } = scene({ replicas: 2, stale: ["r0", "r1"] });
    expect(await clock.until(read(script()))).toBe("p");
    expect(await clock.until(read(script(), new Session(), { followsWrites: false }))).toMatch(/r[01]/);
  });

  test("stays on its session's replica, and moves to one that is no older if that fails or is out of use", async () => {
    const { clock, script, read, moves, standbys, publish, primary } = scene({ replicas: 2 });
    const session = new Session();
    const first = await clock.until(read(script(), session));
    for (let i = 0; i < 5; i++) expect(await clock.until(read(script(), session))).toBe(first);
    expect(moves).toEqual([]);
    const second = await clock.until(read(script(refused), session));
    expect([first, second].sort()).toEqual(["r0", "r1"]);
    expect(moves).toHaveLength(1);
    publish(
      primary,
      standbys.filter(({ name }) => name === second),
    );
    expect(await clock.until(read(script(), session))).toBe(first);
    expect(moves).toHaveLength(2);
  });

  test("that fell back to the primary does not return to a replica that may be older", async () => {
    const { clock, script, read, moves, publish, primary, standbys } = scene({ replicas: 1 });
    const session = new Session();
    publish(primary, standbys);
    expect(await clock.until(read(script(), session))).toBe("p");
    publish(primary);
    await clock.until(read(script(), session));
    expect(moves).toHaveLength(1);
  });
});

describe("without usable replicas", () => {
  test("a fifth of the reads reach the primary, the others are refused with a time to retry, and all writes run", async () => {
    const { clock, script, read, write, publish, standbys, primary, registry } = scene({ replicas: 3, overload: {} });
    publish(primary, standbys);
    const outcomes = new Map<string, number>();
    const count = (name: string) => outcomes.set(name, (outcomes.get(name) ?? 0) + 1);
    const work: Promise<unknown>[] = [];
    for (let i = 0; i < 2000; i++) {
      const reading = read(script());
      work.push(
        reading.then(
          () => count("read"),
          (error) => count(error instanceof PrimaryShedError && (error.retryAfterMs ?? 0) > 0 ? "shed" : "error"),
        ),
      );
      if (i % 10 === 0) work.push(write(script()).then(() => count("write")));
      await clock.advance(5);
    }
    await clock.advance(1000);
    await Promise.all(work);
    expect(outcomes.get("write")).toBe(200);
    expect(outcomes.get("error")).toBeUndefined();
    expect(outcomes.get("read")).toBeGreaterThan(350);
    expect(outcomes.get("read")).toBeLessThanOrEqual(2000 * 0.2 + 60);
    expect(await registry.expose()).toContain(`dblb_shed_total{reason="rate"} ${outcomes.get("shed")}`);
  });

  test("reads of sessions that wrote do not count as fall-back reads", async () => {
    const { script, executor, read, publish, standbys, primary } = scene({
      replicas: 1,
      overload: { fallbackMaxPerSecond: 0, fallbackBurst: 1 },
    });
    publish(primary, standbys);
    expect(await read(script())).toBe("p");
    const sticky = () => executor.readPrimary({ session: new Session(), repeatable: true }, script(), "sticky", neverAborted);
    expect(await Promise.all(Array.from({ length: 50 }, sticky))).toHaveLength(50);
  });

  test.each([false, true])("the reads of a pool are not limited by rate (primary short of connections: %s)", async (strained) => {
    const { clock, read, script } = scene({ overload: { fallbackMaxPerSecond: 0, fallbackBurst: 0 }, strained });
    expect(await clock.until(read(script(), ofPool()))).toBe("p");
  });

  test("a lagging replica is preferred to the primary if its lag is within the caller's limit", async () => {
    const { clock, script, read, hosts, primary, standbys, registry } = scene({
      replicas: 3,
      overload: { fallbackMaxPerSecond: 0, fallbackBurst: 0 },
    });
    const lags = [{ lagMs: 9000 }, { lagMs: 4000 }, { lagMs: undefined }];
    const replicas = standbys.map((host, i) => ({
      ...replicaState(host),
      ...lags[i],
      lagMs: lags[i]?.lagMs,
      usable: false,
      reason: "lag",
    }));
    hosts.publish({ primary: { host: primary, position: undefined }, withoutPrimary: "", replicas });
    expect(await read(script(), undefined, { maxStalenessMs: 10_000 })).toBe("r1");
    expect(await read(script(refused), undefined, { maxStalenessMs: 10_000 })).toBe("r0");
    expect(await registry.expose()).toContain('dblb_reads_total{target="replica",reason="stale"} 2');
    const session = new Session();
    session.stuck = true;
    for (const maxStalenessMs of [3000, undefined]) {
      const more = maxStalenessMs === undefined ? {} : { maxStalenessMs };
      expect(await clock.until(failureOf(read(script(), undefined, more)))).toMatchObject({ reason: "rate" });
    }
    expect(await read(script(), session, { maxStalenessMs: 10_000 })).toBe("p");
  });

  test("retries are limited, and beyond the budget the first failure is thrown", async () => {
    const { script, read, asked, registry } = scene({ replicas: 2, overload: { minRetries: 3, retryShare: 0 } });
    for (let i = 0; i < 3; i++) await read(script(() => serverError("40001")));
    const before = asked.length;
    await expect(read(script(() => serverError("40001")))).rejects.toMatchObject({ code: "40001" });
    expect(asked).toHaveLength(before + 1);
    expect(await registry.expose()).toContain('dblb_shed_total{reason="retry"} 1');
  });
});

test("a read through the pool is not repeated on a connection that a stopping primary is about to close", async () => {
  const { clock, read } = scene();
  const attempt = async (host: Host) => {
    if (clock.monotonic() < 200) throw serverError("57P01", "FATAL");
    if (clock.monotonic() < 1000) throw refused(host);
    return host.name;
  };
  expect(await clock.until(read(attempt, ofPool()))).toBe("p");
});
