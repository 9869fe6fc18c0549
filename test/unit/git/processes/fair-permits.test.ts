import { expect, test } from "vitest";
import { attribute, linkSignals, neverAborted, sharedAbortController, startDeadline } from "../../../../src/base/index.ts";
import { FairPermits } from "../../../../src/git/processes/fair-permits.ts";
import { SimClock } from "../../../support/base/sim-clock.ts";

function request(client: string, repository: string): AbortController {
  const controller = sharedAbortController();
  attribute(controller.signal, { client, repository });
  return controller;
}

function setUp({ limit = 64, maxWaiting = 512 } = {}) {
  const clock = new SimClock();
  const permits = new FairPermits({ limit, maxWaiting, maxWaitMs: 60_000 }, clock);
  /** Starts `count` requests, and returns the permits and errors that they get over time. */
  const acquire = async (count: number, signalOf: (index: number) => AbortSignal) => {
    const outcome = { granted: [] as Disposable[], errors: [] as unknown[] };
    for (let index = 0; index < count; index++) {
      permits.acquire(signalOf(index)).then(
        (permit) => outcome.granted.push(permit),
        (error) => outcome.errors.push(error),
      );
    }
    await clock.advance(0);
    return outcome;
  };
  return { clock, permits, acquire };
}

test.each([
  ["one client in one repository", () => request("a", "x").signal, 43],
  ["many clients in one repository", (index: number) => request(`${index}`, "x").signal, 56],
  ["one client in many repositories", (index: number) => request("a", `${index}`).signal, 56],
])("%s cannot take all permits, nor fill the queue", async (_, signalOf, share) => {
  const { acquire } = setUp();
  const { granted, errors } = await acquire(1000, signalOf);
  expect(granted).toHaveLength(share);
  expect(errors[0]).toMatchObject({ code: "limit_exceeded", retryAfterMs: 1000, message: expect.stringContaining("git.max_processes") });
  const others = await acquire(30, (index) => request(`other ${index}`, `other ${index}`).signal);
  expect(others).toMatchObject({ granted: { length: 64 - share }, errors: [] });
});

test("beside a client that holds its share of a repository, its other repositories and other clients are served", async () => {
  const { acquire } = setUp();
  await acquire(100, () => request("a", "x").signal);
  expect((await acquire(4, () => request("a", "y").signal)).granted).toHaveLength(4);
  expect((await acquire(4, () => request("b", "x").signal)).granted).toHaveLength(4);
});

test("a released permit goes to the waiter that holds the fewest, not to the first", async () => {
  const { acquire, clock } = setUp({ limit: 4 });
  await acquire(1, () => request("a", "x").signal);
  const own = await acquire(3, () => neverAborted);
  const first = await acquire(1, () => request("a", "x").signal);
  const second = await acquire(1, () => request("b", "y").signal);
  own.granted[0]?.[Symbol.dispose]();
  own.granted[0]?.[Symbol.dispose]();
  await clock.advance(0);
  expect([first.granted.length, second.granted.length]).toEqual([0, 1]);
});

test("a request waits for a bounded time, and the node's own work until it gets a permit", async () => {
  const { acquire, clock, permits } = setUp({ limit: 1 });
  const holder = await acquire(1, () => neverAborted);
  const waiting = await acquire(1, () => request("a", "x").signal);
  const own = await acquire(1, () => neverAborted);
  await clock.advance(59_999);
  expect(waiting.errors).toEqual([]);
  await clock.advance(1);
  expect(waiting.errors).toMatchObject([{ code: "limit_exceeded", retryAfterMs: 1000 }]);
  holder.granted[0]?.[Symbol.dispose]();
  await clock.advance(0);
  expect(own).toMatchObject({ granted: { length: 1 }, errors: [] });
  expect(permits.held).toBe(1);
});

test("a cancelled waiter frees its part of the queue", async () => {
  const { acquire, clock } = setUp({ limit: 1, maxWaiting: 1 });
  await acquire(1, () => neverAborted);
  const cancelled = request("a", "x");
  const first = await acquire(1, () => cancelled.signal);
  cancelled.abort("gone");
  await clock.advance(0);
  expect(first.errors).toEqual(["gone"]);
  expect((await acquire(1, () => request("a", "x").signal)).errors).toEqual([]);
});

test("one request at a time gets a second permit beyond its client's share, also under derived signals", async () => {
  const { acquire, clock } = setUp();
  const requests = Array.from({ length: 100 }, () => request("a", "x").signal);
  await acquire(100, (index) => requests[index] as AbortSignal);
  using deadline = startDeadline(clock, 1000, requests[0]);
  using linked = linkSignals(neverAborted, deadline.signal);
  const first = await acquire(1, () => linked.signal);
  const others = await acquire(42, (index) => requests[index + 1] as AbortSignal);
  expect([first.granted.length, others.granted.length]).toEqual([1, 0]);
  first.granted[0]?.[Symbol.dispose]();
  await clock.advance(0);
  expect(others.granted).toHaveLength(1);
});
