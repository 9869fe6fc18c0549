import { mkdirSync, readdirSync, symlinkSync, writeFileSync } from "node:fs";
import { expect, test } from "vitest";
import { neverAborted, unknownCaller } from "../../../src/base/index.ts";
import { type AppliedCommands, Hooks, type Outbox, type OutboxEntry, PushHooks } from "../../../src/hooks/index.ts";
import { silentLogger } from "../../../src/observability/index.ts";
import { DiskOutbox } from "../../../src/repository/standalone/disk-outbox.ts";
import { deferred } from "../../support/base/deferred.ts";
import { SimClock } from "../../support/base/sim-clock.ts";
import { simRandom } from "../../support/base/sim-random.ts";
import { tempDir } from "../../support/base/temp-dir.ts";

const repository = { storageName: "default", relativePath: "a.git" };
const creation = (name: string) => ({ ref: `refs/heads/${name}`, oldOid: "0".repeat(40), newOid: "1".repeat(40) });
const [a, b] = [creation("a"), creation("b")];

/** One process with a webhook. */
function nodeOn(outbox: Outbox, respond = async () => 200) {
  const clock = new SimClock();
  const shared = { clock, random: simRandom(1), logger: silentLogger };
  const notified: string[][] = [];
  const post = async (_url: string, body: string) => {
    notified.push([a, b].map(({ ref }) => ref).filter((ref) => body.includes(ref)));
    return { status: await respond(), body: "" };
  };
  const webhooks = { urls: { "post-receive": "http://webhook.test" }, secret: undefined };
  const hooks = new Hooks({ webhooks }, { ...shared, git: { runHook: () => expect.unreachable() }, post });
  const repositories = {
    node: "n1",
    outbox,
    hooksDirs: async () => [],
    showObjects: () => undefined,
    withDirectories: () => () => expect.unreachable(),
  };
  const pushHooks = new PushHooks({ ...shared, hooks, repositories });
  const enqueue = async () => {
    const push = await pushHooks.begin({ repository, caller: unknownCaller, base: 1, symbolicRefs: new Map() }, () => {});
    const enqueued = await push?.enqueue({ commands: [a, b] }, neverAborted);
    await enqueued?.written;
    return enqueued;
  };
  return { clock, notified, pushHooks, enqueue };
}

function memoryOutbox(appliedCommands: (entry: OutboxEntry) => AppliedCommands) {
  const entries = new Map<string, OutboxEntry>();
  const outbox: Outbox = {
    put: async (entry) => void entries.set(entry.id, entry),
    remove: async ({ id }) => void entries.delete(id),
    appliedCommands: async (entry) => appliedCommands(entry),
    async *pending() {
      for (const id of entries.keys()) yield { id, read: async () => entries.get(id) };
    },
  };
  return { outbox, entries };
}

test("the entry of a long upload is renewed, and is not delivered meanwhile", async () => {
  const { outbox, entries } = memoryOutbox(() => ({ commands: [a] }));
  const { clock, pushHooks, enqueue, notified } = nodeOn(outbox);
  await enqueue();
  await clock.advance(2 * 3_600_000);
  await pushHooks.task.runOnce();
  expect([...entries.values()]).toMatchObject([{ writtenAtMs: clock.now(), moved: false }]);
  expect(notified).toEqual([]);
  const renewedAtMs = clock.now();
  await clock.advance(60_000);
  await pushHooks.task.runOnce();
  expect([...entries.values()]).toMatchObject([{ writtenAtMs: renewedAtMs }]);
});

test("an entry stays until its push is decided, and is no backlog meanwhile", async () => {
  let newest = 1;
  const { outbox, entries } = memoryOutbox(({ base }) => {
    return newest === 3 ? { commands: [b] } : { commands: base < newest ? [a] : [], openAfter: newest };
  });
  const { pushHooks, enqueue, notified } = nodeOn(outbox);
  await (await enqueue())?.postReceive(undefined);
  for (newest of [1, 2, 2]) await pushHooks.task.runOnce();
  expect([notified, entries.size, pushHooks.backlog.checks]).toEqual([[[a.ref]], 1, []]);
  expect([...entries.values()]).toMatchObject([{ base: 2, inferred: [0] }]);
  newest = 3;
  await pushHooks.task.runOnce();
  expect([notified, entries.size]).toEqual([[[a.ref], [b.ref]], 0]);
});

test.each([
  [2000, 2],
  [60_000, 1],
])("after an attempt that failed in %i ms, the next round makes %i attempts in all", async (tookMs, attempts) => {
  const { outbox, entries } = memoryOutbox(() => expect.unreachable());
  const { clock, pushHooks, enqueue, notified } = nodeOn(outbox, async () => 500);
  const enqueued = await enqueue();
  await clock.advance(tookMs);
  await enqueued?.postReceive([a, b].map(({ ref }) => ({ ref, status: "ok" })));
  await clock.advance(0);
  expect([...entries.values()]).toMatchObject([{ toldAtMs: clock.now() }]);
  await pushHooks.task.runOnce().catch(() => {});
  expect([notified.length, pushHooks.backlog.entries.size]).toEqual([attempts, 1]);
});

test("after a crash in post-receive, a standalone node notifies the refs that the push moved, whatever they are now", async () => {
  await using dir = await tempDir();
  const outboxDir = `${dir.path}/outbox`;
  mkdirSync(outboxDir);
  // Another push has created a, and b was deleted again.
  const now = { objectFormat: "sha1", refs: new Map([[a.ref, { oid: a.newOid }]]) };
  const open = () => new DiskOutbox({ storages: [{ name: "default", outboxDir }], readRefs: async () => now } as never);
  const called = deferred();
  const crashed = nodeOn(open(), () => new Promise(() => called.resolve()));
  await (await crashed.enqueue())?.postReceive([
    { ref: a.ref, status: "rejected", problem: "exists", reason: "" },
    { ref: b.ref, status: "ok" },
  ]);
  await called.promise;
  const next = nodeOn(open());
  await next.pushHooks.task.runOnce();
  expect(next.notified).toEqual([[b.ref]]);
  expect(readdirSync(outboxDir)).toEqual([]);
});

test("damaged entries and an unreadable outbox stay in the backlog, and delay no other entry", async () => {
  await using dir = await tempDir();
  for (let id = 0; id < 200; id++) writeFileSync(`${dir.path}/${id}.json`, "{");
  symlinkSync("loop", `${dir.path}/loop`);
  const storages = [
    { name: "broken", outboxDir: `${dir.path}/loop` },
    { name: "default", outboxDir: dir.path },
  ];
  const now = { objectFormat: "sha1", refs: new Map([[a.ref, { oid: a.newOid }]]) };
  const { pushHooks, enqueue, notified } = nodeOn(new DiskOutbox({ storages, readRefs: async () => now } as never));
  await (await enqueue())?.postReceive(undefined);
  await expect(pushHooks.task.runOnce()).rejects.toMatchObject({ code: "node_unavailable" });
  expect([notified, pushHooks.backlog.entries.size]).toEqual([[[a.ref]], 201]);
});

test("many undecided entries delay the early round after an interrupted push", async () => {
  let lookups = 0;
  const { outbox } = memoryOutbox(() => ({ commands: [], openAfter: ++lookups }));
  const { clock, pushHooks, enqueue } = nodeOn(outbox);
  for (let count = 0; count < 100; count++) await (await enqueue())?.postReceive(undefined);
  const stop = new AbortController();
  const running = pushHooks.task.run(stop.signal);
  await clock.advance(3000);
  await (await enqueue())?.postReceive(undefined);
  const before = lookups;
  await clock.advance(6000);
  expect(lookups).toBe(before);
  await clock.advance(4000);
  expect(lookups).toBe(before + 101);
  stop.abort();
  await running;
});

test("a node that takes over an entry tries it at once, and then keeps its backoff, of at most an hour", async () => {
  const { outbox, entries } = memoryOutbox(() => ({ commands: [a] }));
  const { clock, pushHooks, enqueue, notified } = nodeOn(outbox, async () => 500);
  await (await enqueue())?.postReceive(undefined);
  for (const entry of [...entries.values()])
    entries.set(entry.id, { ...entry, writtenAtMs: clock.now() - 4 * 24 * 3_600_000, toldAtMs: clock.now() });
  // An earlier round has listed them, but stopped before it read them.
  for (const id of entries.keys()) pushHooks.backlog.entries.set(id, clock.now());
  await expect(pushHooks.task.runOnce()).rejects.toThrow("hooks have not accepted");
  await pushHooks.task.runOnce();
  expect(notified).toHaveLength(1);
  await clock.advance(3_600_000);
  await expect(pushHooks.task.runOnce()).rejects.toThrow("hooks have not accepted");
  expect(notified).toHaveLength(2);
});

test("a listener that hangs does not delay a takeover", async () => {
  let commands = [a];
  const { outbox } = memoryOutbox(() => ({ commands }));
  const [first, second, release] = [deferred(), deferred(), deferred<number>()];
  const calls = [first, second];
  const { clock, pushHooks, enqueue, notified } = nodeOn(outbox, () => {
    calls.shift()?.resolve();
    return release.promise;
  });
  await (await enqueue())?.postReceive(undefined);
  const stop = new AbortController();
  const running = pushHooks.task.run(stop.signal);
  await first.promise;
  commands = [b];
  await (await enqueue())?.postReceive(undefined);
  pushHooks.task.wake();
  await clock.advance(0);
  await second.promise;
  expect([notified, pushHooks.backlog.entries.size]).toEqual([[[a.ref], [b.ref]], 1]);
  release.resolve(200);
  stop.abort();
  await running;
  await pushHooks[Symbol.asyncDispose]();
  expect(pushHooks.backlog.entries.size).toBe(0);
});

test("the task does not count as working again while an entry waits for its retry", async () => {
  let status = 500;
  const { outbox } = memoryOutbox(() => ({ commands: [a] }));
  const { clock, pushHooks, enqueue, notified } = nodeOn(outbox, async () => status);
  await (await enqueue())?.postReceive(undefined);
  await clock.advance(60_000);
  await expect(pushHooks.task.runOnce()).rejects.toThrow("have not accepted");
  status = 200;
  await pushHooks.task.runOnce();
  expect([notified.length, pushHooks.task.failure?.count]).toEqual([1, 1]);
  await clock.advance(60_000);
  await pushHooks.task.runOnce();
  expect([notified.length, pushHooks.task.failure]).toEqual([2, undefined]);
});
