import { existsSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { CodedError, neverAborted } from "../../../../src/base/index.ts";
import { silentLogger } from "../../../../src/observability/index.ts";
import type { GitalyServer } from "../../../../src/server/gitaly-server.ts";
import { ProcessGroup } from "../../../../src/server/processes/process-group.ts";
import { deferred } from "../../../support/base/deferred.ts";
import { failureOf } from "../../../support/base/failure-of.ts";
import { SimClock } from "../../../support/base/sim-clock.ts";
import { simRandom } from "../../../support/base/sim-random.ts";
import { tempDir } from "../../../support/base/temp-dir.ts";
import { ScriptedProcess } from "../../../support/server/scripted-process.ts";
import { readFacts } from "../../../support/server/server-fixture.ts";

/** The first node of a group. The test says when it can serve and when it closes. */
function firstNode() {
  const ready = deferred();
  const end = deferred<unknown>();
  const calls: string[] = [];
  const closed = end.promise.then((error) => {
    if (error !== undefined) throw error;
  });
  closed.catch(() => {});
  const close = (name: string) => async () => {
    calls.push(name);
    end.resolve(undefined);
  };
  const info = { node: "a", pid: 1, version: "1", dataDir: "/d", clusterId: "", storages: [], processes: [] };
  const server: GitalyServer = {
    info: { ...info, grpc: "a:1", http: "a:2", gossip: "a:3" },
    whenReady: () => ready.promise,
    waitingFor: () => "",
    reopenLogs: () => {},
    drain: close("drain"),
    destroy: close("destroy"),
    closed,
    [Symbol.asyncDispose]: close("dispose"),
  };
  return { server, calls, becomeReady: () => ready.resolve(), fail: (error: unknown) => end.resolve(error) };
}

function setUp(readyFile?: string) {
  const clock = new SimClock();
  const first = firstNode();
  const started = new Map<number, ScriptedProcess>();
  const start = (number: number) => {
    const process = new ScriptedProcess();
    started.set(number, process);
    return process;
  };
  const options = { processes: 3, readyFile, drainTimeoutMs: 60_000 };
  const group = new ProcessGroup(first.server, options, {
    clock,
    random: simRandom(1),
    logger: silentLogger,
    start,
    status: { childrenDrained: false },
  });
  const orders = () => [...started.values()].map((process) => process.orders.join());
  return { clock, first, started, group, orders };
}

test("the others start once the first node can serve, and the group is ready when all are", async () => {
  await using dir = await tempDir();
  const readyFile = join(dir.path, "ready");
  const { clock, first, started, group } = setUp(readyFile);
  await clock.advance(1000);
  expect(started.size).toBe(0);
  first.becomeReady();
  await clock.advance(0);
  expect([...started.keys()]).toEqual([2, 3]);
  started.get(2)?.becomeReady("b");
  await clock.advance(0);
  expect([group.waitingFor(), existsSync(readyFile)]).toEqual(["process 3", false]);
  started.get(3)?.becomeReady("c");
  await group.whenReady(neverAborted);
  expect([group.waitingFor(), group.info.processes.map(({ node }) => node)]).toEqual(["", ["b", "c"]]);
  expect(readFacts(readyFile)).toMatchObject({ node: "a", grpc: "a:1", http: "a:2", gossip: "a:3" });
  await group.destroy();
});

test("a drain lets all finish, and the group is closed when the last one has", async () => {
  const { clock, first, started, group, orders } = setUp();
  first.becomeReady();
  await clock.advance(0);
  const drained = group.drain();
  let closed = false;
  void group.closed.then(() => {
    closed = true;
  });
  started.get(2)?.end("exit code 0");
  await clock.advance(1000);
  expect([first.calls, orders(), closed]).toEqual([["drain"], ["drain", "drain"], false]);
  started.get(3)?.end("exit code 0");
  await Promise.all([drained, group.closed]);
  expect([...started.keys()]).toEqual([2, 3]);
});

test("a drain before the first node can serve starts no others", async () => {
  const { clock, first, started, group } = setUp();
  await group.drain();
  first.becomeReady();
  await clock.advance(1000);
  await group.closed;
  expect(started.size).toBe(0);
});

test("if the first node fails, the others end with it and the group closes with its error", async () => {
  const { clock, first, group, orders } = setUp();
  first.becomeReady();
  await clock.advance(0);
  first.fail(new CodedError("cluster_mismatch", "another cluster"));
  expect(await failureOf(group.closed)).toMatchObject({ code: "cluster_mismatch" });
  expect(orders()).toEqual(["destroy", "destroy"]);
});

test("if the ready file cannot be written, all end and the group closes with that error", async () => {
  const { clock, first, started, group, orders } = setUp("/dev/null/ready");
  first.becomeReady();
  await clock.advance(0);
  for (const process of started.values()) process.becomeReady("x");
  expect(await failureOf(group.closed)).toMatchObject({ code: "failed_precondition" });
  expect([first.calls, orders()]).toEqual([["destroy"], ["destroy", "destroy"]]);
});
