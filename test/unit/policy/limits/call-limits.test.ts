import { expect, test } from "vitest";
import { neverAborted, sharedAbortController } from "../../../../src/base/index.ts";
import { createMetrics } from "../../../../src/observability/index.ts";
import { CallLimits, type CallLimitsOptions, noCallLimits } from "../../../../src/policy/limits/index.ts";
import { SimClock } from "../../../support/base/sim-clock.ts";

const method = "gitaly.SmartHTTPService/PostUploadPack";
const labels = 'system="gitaly",grpc_service="gitaly.SmartHTTPService",grpc_method="PostUploadPack"';

function scene(options: Partial<CallLimitsOptions>) {
  const clock = new SimClock();
  const metrics = createMetrics();
  const limits = new CallLimits({ ...noCallLimits, ...options }, { clock, metrics });
  return {
    ...{ clock, limits },
    take: (path: string, signal = neverAborted) => limits.of(method)?.(path, signal) ?? Promise.resolve(undefined),
    metric: async (name: string, ofLabels = labels) => {
      const line = (await metrics.expose())
        .split("\n")
        .find((text) => text.startsWith(`${name}{${ofLabels}`) || text.startsWith(`${name} `));
      return line === undefined ? undefined : Number(line.split(" ").at(-1));
    },
  };
}

const most = (limit: number, maxQueueLength = 0, maxQueueWaitMs = 0) => ({
  concurrency: [{ method, limit, maxQueueLength, maxQueueWaitMs }],
});

test("calls to one repository wait for each other in their order, and those to others do not", async () => {
  const { take, limits, metric } = scene(most(2));
  expect(limits.of("gitaly.SmartHTTPService/PostReceivePack")).toBeUndefined();
  const first = await take("a");
  await take("a");
  await take("b");
  const order: string[] = [];
  const waiting = ["third", "fourth"].map(async (name) => {
    using _place = await take("a");
    order.push(name);
  });
  expect([await metric("gitaly_concurrency_limiting_in_progress"), await metric("gitaly_concurrency_limiting_queued")]).toEqual([3, 2]);
  first?.[Symbol.dispose]();
  first?.[Symbol.dispose]();
  await Promise.all(waiting);
  expect(order).toEqual(["third", "fourth"]);
  expect([await metric("gitaly_concurrency_limiting_in_progress"), await metric("gitaly_concurrency_limiting_queued")]).toEqual([2, 0]);
  expect(await metric("gitaly_concurrency_limiting_acquiring_seconds_count")).toBe(5);
});

test("a fetch counts as the same whichever of its two RPCs a limit names, as GitLab's documentation does", async () => {
  const limit = { limit: 1, maxQueueLength: 0, maxQueueWaitMs: 0 };
  const services = ["gitaly.SmartHTTPService/Post", "gitaly.SSHService/SSH"];
  const { limits } = scene({ concurrency: services.map((start) => ({ method: `${start}UploadPackWithSidechannel`, ...limit })) });
  for (const start of services) {
    expect(limits.of(`${start}UploadPack`)).toBe(limits.of(`${start}UploadPackWithSidechannel`));
    expect(limits.of(`${start}UploadPack`)).toBeDefined();
  }
});

test("a full queue refuses at once, and one that waits for too long gives up, in Gitaly's words", async () => {
  const { take, clock, metric } = scene(most(1, 1, 5000));
  const held = await take("a");
  const late = expect(take("a")).rejects.toMatchObject({
    ...{ code: "limit_exceeded", message: "maximum time in concurrency queue reached", retryAfterMs: 1000 },
  });
  await expect(take("a")).rejects.toMatchObject({ code: "limit_exceeded", message: "maximum queue size reached", retryAfterMs: 1000 });
  await clock.advance(5000);
  await late;
  expect(await metric("gitaly_requests_dropped_total", `${labels},reason="max_size"`)).toBe(1);
  expect(await metric("gitaly_requests_dropped_total", `${labels},reason="max_time"`)).toBe(1);
  held?.[Symbol.dispose]();
  using next = await take("a");
  expect(next).toBeDefined();
});

test("a caller that leaves gets its own reason, and leaves its place in the queue to others", async () => {
  const { take } = scene(most(1, 1));
  const held = await take("a");
  const caller = sharedAbortController();
  const left = expect(take("a", caller.signal)).rejects.toThrow("gone");
  caller.abort(new Error("gone"));
  await left;
  const next = take("a");
  held?.[Symbol.dispose]();
  using place = await next;
  expect(place).toBeDefined();
});

test("a queue without a length ends where the node lets no more callers wait", async () => {
  const { take } = scene(most(1));
  const held = await take("a");
  const caller = sharedAbortController();
  const waiting = Array.from({ length: 1024 }, () => take("a", caller.signal).catch((error: unknown) => error));
  await expect(take("a")).rejects.toThrow("maximum queue size reached");
  caller.abort(new Error("gone"));
  await Promise.all(waiting);
  held?.[Symbol.dispose]();
});

test("a burst may come at once, and then one call in each interval", async () => {
  const { take, clock, metric } = scene({ rates: [{ method, burst: 3, intervalMs: 1000 }] });
  const refused = (retryAfterMs: number) => ({ code: "limit_exceeded", message: "rate limit reached", retryAfterMs });
  for (let i = 0; i < 3; i++) await take("a");
  await expect(take("a")).rejects.toMatchObject(refused(1000));
  await take("b");
  await clock.advance(400);
  await expect(take("a")).rejects.toMatchObject(refused(600));
  await clock.advance(600);
  await take("a");
  await expect(take("a")).rejects.toMatchObject(refused(1000));
  await clock.advance(10_000);
  for (let i = 0; i < 3; i++) await take("a");
  await expect(take("a")).rejects.toMatchObject(refused(1000));
  expect(await metric("gitaly_requests_dropped_total", `${labels},reason="rate"`)).toBe(4);
});

test("git answers so many fetches of a client at once, and any number for programs on the same machine", async () => {
  const { limits, metric } = scene({ packObjects: { limit: 1, maxQueueLength: 1, maxQueueWaitMs: 0 } });
  const start = (address: string | undefined) => limits.acquirePackPermit(address, neverAborted);
  using _first = await start("10.0.0.1");
  using _other = await start("10.0.0.2");
  using _ipv6 = await start("2001:db8::1");
  void start("::ffff:10.0.0.1");
  void start("2001:db8::2");
  await expect(start("10.0.0.1")).rejects.toThrow("maximum queue size reached");
  await expect(start("2001:db8:0:0:1::")).rejects.toThrow("maximum queue size reached");
  for (const address of ["127.0.0.1", "::1", "127.8.9.1", "::ffff:127.0.0.1", "@", undefined]) {
    for (let i = 0; i < 3; i++) expect(await start(address)).toBeUndefined();
  }
  expect(await metric("gitaly_pack_objects_in_progress")).toBe(3);
  expect(await metric("gitaly_pack_objects_queued")).toBe(2);
  expect(await metric("gitaly_pack_objects_dropped_total", 'reason="max_size"')).toBe(2);
});
