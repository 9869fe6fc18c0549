import { expect, test } from "vitest";
import { CodedError, neverAborted } from "../../../src/base/index.ts";
import { persistedRevocations, RevokedTokens } from "../../../src/cluster/index.ts";
import { checkEnforced } from "../../../src/grpc/services/cluster/check-enforced.ts";
import { silentLogger } from "../../../src/observability/index.ts";
import type { MemberInfo } from "../../../src/routing/index.ts";
import type { FormatPin } from "../../../src/storage/index.ts";
import { SimClock } from "../../support/base/sim-clock.ts";
import { simRandom } from "../../support/base/sim-random.ts";
import { tempDir } from "../../support/base/temp-dir.ts";
import { memberInfo, memberView } from "../../support/cluster/member-view.ts";
import { MemoryObjectStore } from "../../support/storage/memory-object-store.ts";

const dayMs = 86_400_000;
const digest = (digit: string) => digit.repeat(64);

function scene() {
  const clock = new SimClock();
  const state = { isDown: false, recordFormat: 6, members: [] as MemberInfo[], pin: undefined as FormatPin | undefined };
  const intercept = () => {
    if (state.isDown) throw new CodedError("store_unavailable", "the store is down");
    return undefined;
  };
  const store = new MemoryObjectStore({ intercept, now: () => clock.now() });
  const view = () => memberView("n1", state.members, []);
  const node = (options = {}, nodeClock = clock) =>
    new RevokedTokens(
      { acceptsTokens: true, ...options },
      {
        store,
        clock: nodeClock,
        random: simRandom(1),
        logger: silentLogger,
        view,
        recordFormat: () => state.recordFormat,
        pin: () => state.pin,
      },
    );
  return { clock, state, store, node, tomorrow: clock.now() + dayMs };
}

test("another node knows a revocation after three seconds", async () => {
  const { clock, node, tomorrow } = scene();
  const [first, second] = [node(), node()];
  await Promise.all([first.refresh(neverAborted), second.refresh(neverAborted)]);
  const stop = new AbortController();
  const running = second.task?.run(stop.signal);
  await first.add(digest("a"), tomorrow, neverAborted);
  expect([first.has(digest("a")), second.has(digest("a"))]).toEqual([true, false]);
  await clock.advance(3000);
  expect(second.has(digest("a"))).toBe(true);
  expect(second.has(digest("b"))).toBe(false);
  stop.abort();
  await running;
});

test("a node refuses all tokens until it has loaded the list, and keeps its list in an outage", async () => {
  const { state, store, node, tomorrow } = scene();
  await node().add(digest("a"), tomorrow, neverAborted);
  const revoked = node();
  state.isDown = true;
  await revoked.refresh(neverAborted);
  expect(() => revoked.has(digest("b"))).toThrow(expect.objectContaining({ code: "node_unavailable" }));
  expect(revoked.checks).toMatchObject([{ ok: false, message: expect.stringContaining("refuses all tokens") }]);
  state.isDown = false;
  await revoked.refresh(neverAborted);
  expect(revoked.checks).toMatchObject([{ ok: true }]);
  state.isDown = true;
  await revoked.refresh(neverAborted);
  expect([revoked.has(digest("a")), revoked.has(digest("b"))]).toEqual([true, false]);
  expect(revoked.checks).toMatchObject([{ ok: false, message: expect.stringContaining("stay valid here") }]);
  await expect(revoked.add(digest("b"), tomorrow, neverAborted)).rejects.toThrow("the store is down");
  state.isDown = false;
  store.objects.clear();
  await revoked.refresh(neverAborted);
  expect(revoked.has(digest("a"))).toBe(true);
});

test("a revocation is deleted a week after its token expired, but not by a node whose clock is ahead", async () => {
  const { clock, store, node, tomorrow } = scene();
  const stored = () => [...store.objects.keys()].map((key) => key.at(-1)).join("");
  await node().add(digest("a"), tomorrow, neverAborted);
  const ahead = new SimClock();
  await ahead.advance(100 * dayMs);
  await node({}, ahead).add(digest("b"), tomorrow + 50 * dayMs, neverAborted);
  expect(stored()).toBe("ab");
  await clock.advance(9 * dayMs);
  for (const digit of "cd") await node().add(digest(digit), tomorrow + 50 * dayMs, neverAborted);
  expect(stored()).toBe("bcd");
});

test("the list is bounded", async () => {
  const { store, node, tomorrow } = scene();
  const keyOf = (i: number) => `revoked-tokens/${tomorrow / 1000}.${String(i).padStart(64, "0")}`;
  for (let i = 0; i < 10_000; i++) store.objects.set(keyOf(i), { bytes: new Uint8Array(), lastModifiedMs: 0 });
  await expect(node().add(digest("a"), tomorrow, neverAborted)).rejects.toMatchObject({ code: "limit_exceeded" });
  await node().add(digest("0"), tomorrow, neverAborted);
});

test("nothing is revoked while an older node may run or a rollback is open", async () => {
  const { state, store, node, tomorrow } = scene();
  state.pin = { node: "n2", format: 4 };
  await expect(node().add(digest("a"), tomorrow, neverAborted)).rejects.toThrow("storage.max_record_format is 4 on node n2");
  state.pin = undefined;
  state.recordFormat = 5;
  await expect(node().add(digest("a"), tomorrow, neverAborted)).rejects.toThrow("older version");
  expect([node().areEnforced, store.objects.size]).toEqual([false, 0]);
});

test("older nodes are named, also failed ones, in the refusal and in the status", async () => {
  const { state, node, tomorrow } = scene();
  const revoked = node();
  const older = (name: string, status: MemberInfo["status"]) => memberInfo(name, { status, ignoresProtection: true });
  state.members = [memberInfo("n1"), older("n2", "ready"), older("n3", "failed"), older("n4", "left")];
  expect(() => checkEnforced(memberView("n1", state.members, []), "token revocations")).toThrow(/revocations: n2, n3$/);
  expect(revoked.checks).toMatchObject([{ ok: true }]);
  await revoked.add(digest("a"), tomorrow, neverAborted);
  expect(revoked.checks).toMatchObject([{ ok: false, message: expect.stringMatching(/accept revoked tokens.*: n2, n3$/) }]);
});

test("a node without token keys sends no requests", async () => {
  const { store, node } = scene();
  const revoked = node({ acceptsTokens: false });
  await revoked.refresh(neverAborted);
  expect([store.requests, revoked.checks, revoked.task]).toEqual([[], [], undefined]);
});

test("a lost revocation is written again, also after a restart, and a failure to do so fails the check", async () => {
  await using dir = await tempDir();
  const { clock, tomorrow } = scene();
  let isReadOnly = false;
  const store = new MemoryObjectStore({ intercept: (op) => (isReadOnly && op === "put" ? "dropped" : undefined) });
  const start = (clusterId = "c1") => {
    const persisted = persistedRevocations(dir.path, clusterId, silentLogger);
    const deps = { store, clock, random: simRandom(1), logger: silentLogger, view: () => memberView("n1", [], []), recordFormat: () => 6 };
    return new RevokedTokens({ acceptsTokens: true }, { ...deps, persisted });
  };
  const running = start();
  await running.add(digest("a"), tomorrow, neverAborted);
  const keys = [...store.objects.keys()];
  const afterLoss = async (node: RevokedTokens) => {
    store.objects.clear();
    await node.refresh(neverAborted);
    return [node.has(digest("a")), [...store.objects.keys()], node.checks[0]?.ok];
  };
  expect(await afterLoss(running)).toEqual([true, keys, true]);
  expect(await afterLoss(start())).toEqual([true, keys, true]);
  expect(await afterLoss(start("another cluster"))).toEqual([false, [], true]);
  isReadOnly = true;
  expect(await afterLoss(running)).toEqual([true, [], false]);
  await clock.advance(3 * dayMs);
  expect(await afterLoss(running)).toEqual([true, [], true]);
});
