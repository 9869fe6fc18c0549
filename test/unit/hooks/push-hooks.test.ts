import { setImmediate as nextTurn } from "node:timers/promises";
import { expect, test } from "vitest";
import { neverAborted, requesterOf, systemClock, systemRandom, unknownCaller } from "../../../src/base/index.ts";
import { Hooks, type Outbox, type OutboxEntry, PushHooks, parseOutboxEntry } from "../../../src/hooks/index.ts";
import { silentLogger } from "../../../src/observability/index.ts";
import { deferred } from "../../support/base/deferred.ts";

const repository = { storageName: "default", relativePath: "a.git" };

test.each([
  // Ten failures, and the seven that were under way.
  ["stops early while the listener fails", 503, 17],
  ["delivers all notices while the listener accepts them", 200, 50],
])("a round %s", async (_, status, expected) => {
  let reads = 0;
  let requester: unknown;
  const notice: OutboxEntry = {
    ...{ id: "1", node: "n1", base: 1, writtenAtMs: Date.now() - 1000, listeners: ["webhook"], moved: true },
    ...{ repository, caller: unknownCaller, pushOptions: [], commands: [{ ref: "refs/heads/a", oldOid: "0", newOid: "1" }] },
  };
  const outbox: Outbox = {
    put: async () => {},
    remove: async () => {},
    appliedCommands: () => expect.unreachable(),
    async *pending() {
      for (let i = 0; i < 50; i++) {
        const read = async () => {
          reads++;
          return { ...notice, id: String(i) };
        };
        yield { id: String(i), read };
      }
    },
  };
  const shared = { clock: systemClock, random: systemRandom, logger: silentLogger };
  const webhooks = { urls: { "post-receive": "http://127.0.0.1/down" }, secret: undefined };
  const hooks = new Hooks(
    { webhooks },
    {
      ...shared,
      git: { runHook: () => Promise.reject(new Error("not needed")) },
      post: async (...args) => {
        requester = requesterOf(args.find((arg) => arg instanceof AbortSignal));
        return { status, body: "" };
      },
    },
  );
  const repositories = {
    ...{ node: "n1", outbox, hooksDirs: async () => [], showObjects: () => undefined },
    withDirectories: () => () => Promise.reject(new Error()),
  };
  await using pushHooks = new PushHooks({ ...shared, hooks, repositories });
  const hasFailed = await pushHooks.task.runOnce().then(
    () => false,
    () => true,
  );
  expect(hasFailed).toBe(status >= 500);
  expect(reads).toBe(expected);
  expect(pushHooks.backlog.entries.size).toBe(hasFailed ? 50 : 0);
  expect(requester).toMatchObject({ client: "", repository: "a.git" });
});

test("a repeated delivery goes only to the listener that failed, with the caller's context", async () => {
  const caller = { user: "ann", glId: "user-7", clientContext: "e30=", forwardedFor: "192.0.2.7", correlationId: "request-1" };
  let stored: string | undefined = JSON.stringify({
    ...{ id: "1", node: "n1", base: 1, writtenAtMs: 0, listeners: ["gitlab", "webhook"], moved: true },
    ...{ repository, caller, pushOptions: [], commands: [{ ref: "refs/heads/a", oldOid: "0", newOid: "1" }] },
  });
  const outbox: Outbox = {
    put: async (notice) => {
      stored = JSON.stringify(notice);
    },
    remove: async () => {
      stored = undefined;
    },
    appliedCommands: () => expect.unreachable(),
    async *pending() {
      yield { id: "1", read: async () => parseOutboxEntry(stored ?? "") };
    },
  };
  const requests: { host: string; body: unknown; headers: object }[] = [];
  let gitlabStatus = 503;
  const clock = Object.assign(Object.create(systemClock), { now: () => 0 });
  const shared = { clock, random: systemRandom, logger: silentLogger };
  const gitlab = { url: "http://gitlab.test", relativeUrlRoot: "", secret: "s", readTimeoutMs: 60_000 };
  const hooks = new Hooks(
    {
      webhooks: { urls: { "post-receive": "http://webhook.test" }, secret: undefined },
      gitlab: { ...gitlab, user: undefined, password: undefined, ca: undefined },
    },
    {
      ...shared,
      git: { runHook: () => Promise.reject(new Error("not needed")) },
      post: async (url, body, headers) => {
        const { host } = new URL(url);
        requests.push({ host, body: JSON.parse(body), headers });
        return { status: host === "gitlab.test" ? gitlabStatus : 200, body: "{}" };
      },
    },
  );
  const repositories = {
    ...{ node: "n1", outbox, hooksDirs: async () => [], showObjects: () => undefined },
    withDirectories: () => () => Promise.reject(new Error()),
  };
  await using pushHooks = new PushHooks({ ...shared, hooks, repositories });
  await expect(pushHooks.task.runOnce()).rejects.toThrow("hooks have not accepted");
  gitlabStatus = 200;
  await pushHooks.task.runOnce();
  expect(requests.map(({ host }) => host)).toEqual(["gitlab.test", "webhook.test", "gitlab.test"]);
  expect(requests[2]).toMatchObject({
    body: { gitaly_client_context_bin: "e30=" },
    headers: { "X-Forwarded-For": "192.0.2.7", "X-Request-Id": "request-1" },
  });
  expect(stored).toBeUndefined();
});

test.each(["commands", "listeners", "pushOptions", "id", "node", "repository", "caller"])("a notice without %s is damaged", (field) => {
  const notice = { id: "1", node: "n1", repository, caller: unknownCaller, commands: [], listeners: [], pushOptions: [] };
  expect(parseOutboxEntry(JSON.stringify(notice))).toEqual(notice);
  expect(parseOutboxEntry(JSON.stringify({ ...notice, [field]: undefined }))).toBeUndefined();
});

test("a write overlaps its outbox entry, and only a drain waits for the entry's removal", async () => {
  const [put, remove] = [deferred(), deferred()];
  const steps: string[] = [];
  const outbox = { put: () => put.promise, remove: () => remove.promise.then(() => void steps.push("removed")) } as unknown as Outbox;
  const shared = { clock: systemClock, random: systemRandom, logger: silentLogger };
  const hooks = new Hooks(
    { webhooks: { urls: { "post-receive": "http://webhook.test" }, secret: undefined } },
    { ...shared, git: { runHook: () => Promise.reject(new Error("not needed")) }, post: async () => ({ status: 200, body: "" }) },
  );
  const repositories = {
    ...{ node: "n1", outbox, hooksDirs: async () => [], showObjects: () => undefined },
    withDirectories: () => () => Promise.reject(new Error()),
  };
  const pushHooks = new PushHooks({ ...shared, hooks, repositories });
  const push = await pushHooks.begin({ repository, caller: unknownCaller, base: 1, symbolicRefs: new Map() }, () => {});
  const enqueued = await push?.enqueue({ commands: [{ ref: "refs/heads/a", oldOid: "0", newOid: "1" }] }, neverAborted);
  steps.push("uploaded");
  const written = enqueued?.written.then(async () => {
    steps.push("committed");
    await enqueued.postReceive([{ ref: "refs/heads/a", status: "ok" }]);
  });
  await nextTurn();
  expect(steps).toEqual(["uploaded"]);
  put.resolve();
  await written;
  await push?.notified;
  const drained = pushHooks[Symbol.asyncDispose]().then(() => steps.push("drained"));
  await nextTurn();
  remove.resolve();
  await drained;
  expect(steps).toEqual(["uploaded", "committed", "removed", "drained"]);
});
