import { expect, test } from "vitest";
import { CodedError, neverAborted, systemClock } from "../../../src/base/index.ts";
import type { ObjectStore } from "../../../src/objectstore/index.ts";
import { defaultManagedStoreOptions, ManagedStore, type ManagedStoreOptions } from "../../../src/objectstore/managed/managed-store.ts";
import { createMetrics } from "../../../src/observability/index.ts";
import { SimClock } from "../../support/base/sim-clock.ts";
import { simRandom } from "../../support/base/sim-random.ts";
import { MemoryObjectStore } from "../../support/storage/memory-object-store.ts";

const never = new Promise<never>(() => {});

/** A managed store whose timers fire at once where `expire` says so, and whose pauses take no time. */
function setUp(driver: ObjectStore, options: Partial<ManagedStoreOptions> = {}) {
  const pauses: number[] = [];
  const timers: { readonly ms: number; readonly fire: () => void }[] = [];
  const clock = {
    ...systemClock,
    sleep: async (ms: number) => void pauses.push(ms),
    timer: (ms: number, fire: () => void) => {
      const timer = { ms, fire };
      timers.push(timer);
      return { [Symbol.dispose]: () => void timers.splice(timers.indexOf(timer), 1) };
    },
  };
  const metrics = createMetrics();
  const store = new ManagedStore(driver, { ...defaultManagedStoreOptions, ...options }, { clock, random: simRandom(1), metrics });
  return { store, metrics, pauses, timers, expire: () => timers.shift()?.fire() };
}
const settle = () => new Promise((resolve) => setImmediate(resolve));

test("a request that may succeed later is repeated with growing, jittered pauses; a refused one is not", async () => {
  let calls = 0;
  const driver = new MemoryObjectStore({ intercept: () => (++calls < 4 ? "dropped" : undefined) });
  const { store, pauses } = setUp(driver);
  await store.put("a", Buffer.from("x"), neverAborted);
  expect(calls).toBe(4);
  pauses.forEach((ms, i) => {
    expect(ms).toBeGreaterThanOrEqual(50 * 2 ** i);
    expect(ms).toBeLessThan(150 * 2 ** i);
  });
  driver.get = async () => {
    calls++;
    throw new CodedError("store_unavailable", "no", { transient: false });
  };
  await expect(store.get("a", 1, neverAborted)).rejects.toMatchObject({ code: "store_unavailable" });
  expect(calls).toBe(5);
});

test("the latency is that of the fastest recent request, and follows a store that has become slower", async () => {
  let [nowMs, requestMs] = [0, 2];
  const intercept = (): undefined => {
    nowMs += requestMs;
  };
  const driver = new MemoryObjectStore({ intercept });
  const deps = { clock: { ...systemClock, monotonic: () => nowMs }, random: simRandom(1), metrics: createMetrics() };
  const store = new ManagedStore(driver, defaultManagedStoreOptions, deps);
  const latencyAfter = async (requests: number, eachMs: number) => {
    requestMs = eachMs;
    for (let sent = 0; sent < requests; sent++) await store.get("a", 1, neverAborted);
    return Math.round(store.latencyMs);
  };
  expect([await latencyAfter(1, 2), await latencyAfter(10, 40), await latencyAfter(300, 40), await latencyAfter(1, 5)]).toEqual([
    2, 2, 40, 5,
  ]);
});

/** A store that says "slow down" as often as listed, on a clock that moves only while somebody waits. */
function overloaded(answers: readonly number[]) {
  let nowMs = 0;
  const left = [...answers];
  const pauses: number[] = [];
  const driver = new MemoryObjectStore({
    intercept: () => {
      const pauseMs = left.shift();
      if (pauseMs === undefined) return undefined;
      const fields = { transient: true, overloaded: true, pauseMs };
      throw new CodedError("store_unavailable", "slow down", fields, { retryAfterMs: pauseMs || 1000 });
    },
  });
  const clock = {
    ...systemClock,
    monotonic: () => nowMs,
    sleep: async (ms: number, signal: AbortSignal) => {
      signal.throwIfAborted();
      pauses.push(ms);
      nowMs += ms;
    },
  };
  const store = new ManagedStore(driver, defaultManagedStoreOptions, { clock, random: simRandom(1), metrics: createMetrics() });
  return { store, pauses, left };
}

const slowDown = () => {
  throw new CodedError("store_unavailable", "slow down", { transient: true, overloaded: true, pauseMs: 0 });
};

/** A store in virtual time. `fault` is called for each request. */
function simulated(fault: (key: string) => undefined | Promise<never>, options: Partial<ManagedStoreOptions> = {}) {
  const clock = new SimClock();
  const driver = new MemoryObjectStore({ intercept: (_, key) => fault(key) });
  const store = new ManagedStore(
    driver,
    { ...defaultManagedStoreOptions, ...options },
    { clock, random: simRandom(1), metrics: createMetrics() },
  );
  return { clock, driver, store };
}

test("while the store asks to slow down, requests of every kind are repeated for longer than a few attempts", async () => {
  const often = Array.from({ length: 6 }, () => 0);
  for (const ask of [
    ({ store }: ReturnType<typeof overloaded>) => store.get("a", 1, neverAborted),
    ({ store }: ReturnType<typeof overloaded>) => store.open("a", neverAborted),
    ({ store }: ReturnType<typeof overloaded>) => store.put("a", Buffer.from("x"), neverAborted),
    ({ store }: ReturnType<typeof overloaded>) => store.list({ prefix: "" }, neverAborted),
  ]) {
    const scene = overloaded(often);
    await ask(scene);
    expect(scene.left).toEqual([]);
    scene.pauses.forEach((ms, i) => {
      const base = 500 * Math.min(2 ** i, 10);
      expect(ms).toBeGreaterThanOrEqual(base / 2);
      expect(ms).toBeLessThan(base * 1.5);
    });
    expect(new Set(scene.pauses.slice(4).map(Math.round)).size).toBeGreaterThan(1);
  }
});

test("a request waits at least as long as the store asks, but not beyond its own bound", async () => {
  const patient = overloaded([7000, 0]);
  await patient.store.get("a", 1, neverAborted);
  expect(patient.pauses[0]).toBeGreaterThanOrEqual(7250);
  const asked = overloaded([40_000]);
  await expect(asked.store.get("a", 1, neverAborted)).rejects.toMatchObject({ code: "store_unavailable", retryAfterMs: 40_000 });
  expect(asked.pauses).toEqual([]);
  const forever = overloaded(Array.from({ length: 1000 }, () => 0));
  await expect(forever.store.get("a", 1, neverAborted)).rejects.toMatchObject({ code: "store_unavailable" });
  const waitedMs = forever.pauses.reduce((sum, ms) => sum + ms, 0);
  expect(waitedMs).toBeLessThanOrEqual(30_000);
  expect(waitedMs).toBeGreaterThan(20_000);
});

test("a request that waits for an overloaded store holds no place, and ends with its caller", async () => {
  const { clock, store, driver } = simulated((key) => (key === "busy" ? slowDown() : undefined), { maxConcurrency: 1 });
  const caller = new AbortController();
  const waiting = expect(store.get("busy", 1, caller.signal)).rejects.toThrow("the caller left");
  await clock.until(store.put("other", Buffer.from("x"), neverAborted));
  expect(driver.objects.has("other")).toBe(true);
  caller.abort(new Error("the caller left"));
  await waiting;
  expect(clock.pending).toBe(0);
});

test("a thousand callers wait together for an overloaded store, and all are served when it recovers", async () => {
  let overloadedUntilMs = 20_000;
  const { clock, store, driver } = simulated(() => (clock.monotonic() < overloadedUntilMs ? slowDown() : undefined));
  const callers = Promise.all(Array.from({ length: 1000 }, (_, i) => store.get(`a/${i}`, 1, neverAborted)));
  await clock.advance(overloadedUntilMs - 1);
  // 64 are sent before the first answer.
  expect(driver.requests.length).toBeLessThan(64 + 100);
  await clock.until(callers);
  expect(clock.monotonic()).toBeLessThan(overloadedUntilMs + 5000);
  overloadedUntilMs = Number.POSITIVE_INFINITY;
  const given = Promise.allSettled(Array.from({ length: 1000 }, (_, i) => store.get(`b/${i}`, 1, neverAborted)));
  const startedMs = clock.monotonic();
  const codes = (await clock.until(given)).map((result) => (result.status === "rejected" ? result.reason.code : "answered"));
  expect(new Set(codes)).toEqual(new Set(["store_unavailable"]));
  expect(clock.monotonic() - startedMs).toBeLessThanOrEqual(60_000);
});

test("once a store has answered nobody for a while, requests fail at once until it is back", async () => {
  let down = true;
  const { clock, store, driver } = simulated(() => (down ? never : undefined));
  await expect(clock.until(store.get("a", 1, neverAborted))).rejects.toMatchObject({ code: "store_unavailable" });
  // The second attempt was under way when the store was found to be down, and there was no third.
  expect(clock.monotonic()).toBeLessThan(61_000);
  const startedMs = clock.monotonic();
  const sent = driver.requests.length;
  await expect(clock.until(store.get("a", 1, neverAborted))).rejects.toMatchObject({ code: "store_unavailable", retryAfterMs: 2000 });
  await expect(clock.until(store.put("a", Buffer.from("x"), neverAborted))).rejects.toMatchObject({ code: "store_unavailable" });
  expect(clock.monotonic()).toBe(startedMs);
  expect(driver.requests).toHaveLength(sent);
  down = false;
  await clock.advance(7000);
  expect(await clock.until(store.get("a", 1, neverAborted))).toBeUndefined();
  // The next outage is noticed too.
  down = true;
  await expect(clock.until(store.get("a", 1, neverAborted))).rejects.toMatchObject({ code: "store_unavailable" });
  await expect(clock.until(store.get("a", 1, neverAborted))).rejects.toMatchObject({ retryAfterMs: 2000 });
  await store[Symbol.asyncDispose]();
  expect(clock.pending).toBe(0);
});

test("a connection that hung, or that broke after a long upload, does not keep a request from being repeated", async () => {
  const slow: (() => Promise<never>)[] = [];
  const { clock, store, driver } = simulated(() => slow.shift()?.());
  slow.push(() => never);
  expect(await clock.until(store.get("a", 1, neverAborted))).toBeUndefined();
  slow.push(async () => {
    await clock.sleep(29_000, neverAborted);
    throw new CodedError("store_unavailable", "the connection broke", { transient: true });
  });
  await clock.advance(60_000);
  await clock.until(store.put("a", Buffer.from("x"), neverAborted));
  expect(driver.objects.has("a")).toBe(true);
});

test("a request that fails while others are answered does not make the store count as down", async () => {
  const { clock, store } = simulated((key) => (key === "a" ? never : undefined));
  const reading = expect(store.get("a", 1, neverAborted)).rejects.toMatchObject({ message: "the object store timed out" });
  for (let i = 0; i < 130; i++) {
    await clock.advance(1000);
    expect(await store.get("b", 1, neverAborted)).toBeUndefined();
  }
  await reading;
});

test("a create-only write is sent once, and is unknown when its deadline passes", async () => {
  const driver = new MemoryObjectStore({ intercept: async () => await never });
  const { store, expire } = setUp(driver);
  const creating = store.createIfAbsent("a", Buffer.from("x"), neverAborted);
  await settle();
  expire();
  expect(await creating).toEqual({ outcome: "unknown", detail: "timed out", refused: false });
  expect(driver.requests).toHaveLength(1);
});

test("a create-only write that was certainly not applied is an error", async () => {
  const driver = new MemoryObjectStore();
  driver.createIfAbsent = async () => {
    throw new CodedError("limit_exceeded", "full");
  };
  await expect(setUp(driver).store.createIfAbsent("a", Buffer.from("x"), neverAborted)).rejects.toMatchObject({ code: "limit_exceeded" });
});

test("a create-only write that was not sent is retried, and is unknown only if an attempt may have been applied", async () => {
  const create = (unsent: number, last: ObjectStore["createIfAbsent"]) => {
    const driver = new MemoryObjectStore();
    let calls = 0;
    driver.createIfAbsent = async (...request) => {
      if (++calls > unsent) return await last(...request);
      throw new CodedError("store_unavailable", "no connection", { transient: true });
    };
    const { store, expire } = setUp(driver);
    return { result: store.createIfAbsent("a", Buffer.from("x"), neverAborted), expire };
  };
  const created = async () => ({ outcome: "created" }) as const;
  expect(await create(3, created).result).toEqual({ outcome: "created" });
  await expect(create(4, created).result).rejects.toThrow("no connection");
  const hanging = create(1, () => never);
  await settle();
  hanging.expire();
  expect(await hanging.result).toMatchObject({ outcome: "unknown" });
});

test("a read without an answer fails after its attempts, or when its caller aborts it", async () => {
  const driver = new MemoryObjectStore({ intercept: async () => await never });
  const { store, expire } = setUp(driver, { maxAttempts: 2 });
  const reading = store.get("a", 1, neverAborted);
  const outcome = expect(reading).rejects.toMatchObject({ code: "store_unavailable" });
  for (let attempt = 0; attempt < 2; attempt++) {
    await settle();
    expire();
  }
  await outcome;
  const caller = new AbortController();
  const given = store.get("a", 1, caller.signal);
  caller.abort(new Error("gone"));
  await expect(given).rejects.toThrow("gone");
});

test("a larger upload gets more time", async () => {
  const driver = new MemoryObjectStore({ intercept: async () => await never });
  const { store, timers, expire } = setUp(driver, { requestTimeoutMs: 1000, minBytesPerSecond: 1000, maxAttempts: 1 });
  const uploading = store.put("a", new Uint8Array(5000), neverAborted);
  const outcome = expect(uploading).rejects.toMatchObject({ code: "store_unavailable" });
  await settle();
  expect(timers.map(({ ms }) => ms)).toEqual([6000]);
  expire();
  await outcome;
});

test("a download fails if no data arrives", async () => {
  const driver = new MemoryObjectStore();
  driver.open = async () => ({
    sizeBytes: 10,
    body: (async function* () {
      yield Buffer.from("12345");
      await never;
    })(),
    [Symbol.asyncDispose]: async () => {},
  });
  const { store, expire } = setUp(driver);
  await using stream = await store.open("a", neverAborted);
  const chunks = stream?.body[Symbol.asyncIterator]();
  expect((await chunks?.next())?.value).toHaveLength(5);
  const next = chunks?.next();
  await settle();
  expire();
  await expect(next).rejects.toMatchObject({ code: "store_unavailable", fields: { transient: true } });
});

test("no more requests run at a time than allowed, and an open download counts as one until it is closed", async () => {
  const driver = new MemoryObjectStore();
  const { store } = setUp(driver, { maxConcurrency: 2 });
  await store.put("a", Buffer.from("x"), neverAborted);
  const first = await store.open("a", neverAborted);
  const second = await store.open("a", neverAborted);
  let third = false;
  const waiting = store.get("a", 1, neverAborted).then(() => (third = true));
  await settle();
  expect(third).toBe(false);
  await first?.[Symbol.asyncDispose]();
  await waiting;
  await second?.[Symbol.asyncDispose]();
});

test("the last failure is reported until a request is answered; aborted and invalid requests are no failures", async () => {
  let down = false;
  const driver = new MemoryObjectStore({ intercept: () => (down ? "dropped" : undefined) });
  const { store, metrics } = setUp(driver, { maxAttempts: 1 });
  expect(store.lastError).toBe("");
  expect(await metrics.expose()).toContain("gitaly_storage_answers 1\n");
  await expect(store.get("no key/", 1, neverAborted)).rejects.toMatchObject({ code: "invalid_argument" });
  await expect(store.get("a", 1, AbortSignal.abort(new Error("left")))).rejects.toThrow("left");
  expect(store.lastError).toBe("");
  down = true;
  const failure = await store.get("a", 1, neverAborted).catch((error: Error) => error);
  expect(failure).toMatchObject({ code: "store_unavailable" });
  expect(store.lastError).toBe((failure as Error).message);
  expect(await metrics.expose()).toContain("gitaly_storage_answers 0\n");
  down = false;
  expect(await store.get("a", 1, neverAborted)).toBeUndefined();
  expect(store.lastError).toBe("");
  expect(await metrics.expose()).toContain("gitaly_storage_answers 1\n");
});

test("throttled writes of one key delay no other request, but those of two keys do", async () => {
  const { clock, store } = simulated((key) => (key.startsWith("hot") ? slowDown() : undefined));
  const caller = new AbortController();
  const write = (key: string) => store.put(key, Buffer.from("x"), caller.signal).catch(() => {});
  const readTakesMs = async () => {
    await clock.advance(1);
    const startedMs = clock.monotonic();
    await clock.until(store.get("other", 1, neverAborted));
    return clock.monotonic() - startedMs;
  };
  const writes = [write("hot-1"), write("hot-1")];
  expect(await readTakesMs()).toBe(0);
  writes.push(write("hot-1"), write("hot-2"));
  expect(await readTakesMs()).toBeGreaterThan(200);
  caller.abort();
  await Promise.all(writes);
});

test("while the store counts as down, errors still name the cause", async () => {
  const { clock, store } = simulated(() => {
    throw new CodedError("store_unavailable", "no bucket", { transient: true, answer: "404" });
  });
  const failure = () => clock.until(store.get("a", 1, neverAborted).catch((error: unknown) => error));
  await failure();
  await clock.advance(5000);
  await failure();
  await clock.advance(20_000);
  expect(await failure()).toMatchObject({ message: expect.stringContaining("for a while"), fields: { answer: "no bucket (404)" } });
});
