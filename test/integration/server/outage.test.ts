import { join } from "node:path";
import { Client, credentials, Metadata, type StatusObject } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { type Clock, neverAborted, systemClock } from "../../../src/base/index.ts";
import { GitalyClient } from "../../../src/client/index.ts";
import { serviceDefinitions } from "../../../src/proto/index.ts";
import { sleepOnTimer } from "../../support/base/sleep-on-timer.ts";
import { until } from "../../support/base/until.ts";
import { LeasedRepository } from "../../support/cluster/leased-repository.ts";
import { git, runGit } from "../../support/git/stock-git.ts";
import { ask } from "../../support/http/http-ask.ts";
import { ServerFixture } from "../../support/server/server-fixture.ts";
import { MemoryObjectStore } from "../../support/storage/memory-object-store.ts";
import { type S3Fault, startS3Front } from "../../support/storage/s3-front.ts";

/** Real timers, with a time that a test can stop or skip, and timeouts that it can fire early. */
class OutageClock implements Clock {
  readonly #timers = new Set<{ readonly ms: number; readonly fire: () => void }>();
  readonly #originMs = systemClock.now() - systemClock.monotonic();
  #stoppedAtMs: number | undefined;
  #aheadMs = 0;

  stop(): void {
    this.#stoppedAtMs = systemClock.monotonic();
  }

  /** Also restarts the time. */
  skip(ms: number): void {
    this.#stoppedAtMs = undefined;
    this.#aheadMs += ms;
  }

  /** Fires the pending timers that were set for one of the durations. */
  fire(...durationsMs: number[]): void {
    for (const { ms, fire } of Array.from(this.#timers)) if (durationsMs.includes(ms)) fire();
  }

  now(): number {
    return Math.floor(this.#originMs + this.monotonic());
  }

  monotonic(): number {
    return (this.#stoppedAtMs ?? systemClock.monotonic()) + this.#aheadMs;
  }

  timer(ms: number, fn: () => void): Disposable {
    const cancel = () => {
      real[Symbol.dispose]();
      return this.#timers.delete(timer);
    };
    const timer = { ms, fire: () => void (cancel() && fn()) };
    const real = systemClock.timer(ms, timer.fire);
    this.#timers.add(timer);
    return { [Symbol.dispose]: () => void cancel() };
  }

  sleep(ms: number, signal: AbortSignal): Promise<void> {
    return sleepOnTimer(this, ms, signal);
  }
}

/** A node on a bucket, with one repository that has one commit. */
async function setUp(onOutage: "fail" | "stale") {
  let fault: S3Fault | undefined;
  let hasRefusedRecord = false;
  const front = await startS3Front({
    store: new MemoryObjectStore(),
    fault: (method, key) => {
      hasRefusedRecord ||= fault !== undefined && method === "PUT" && key.includes("/repos/");
      return fault;
    },
  });
  let closing: PromiseLike<void> | undefined;
  const closeStore = () => (closing ??= front[Symbol.asyncDispose]());
  const clock = new OutageClock();
  const nodes = await ServerFixture.open();
  const env = { GITALY_OBJECT_STORAGE_URL: front.url, GITALY_OBJECT_STORAGE_ON_OUTAGE: onOutage };
  const { server } = await nodes.start("n1", {}, { env, clock });
  await server.whenReady(neverAborted);
  const client = new GitalyClient({ addresses: server.info.grpc });
  const repository = { storageName: "default", relativePath: "a.git" };
  await client.repository.createRepository({ repository });
  const url = `http://${server.info.http}/a.git`;
  const work = join(nodes.root, "work");
  const commit = () => git("-C", work, "commit", "-q", "--allow-empty", "-m", "one");
  await git("init", "-q", "-b", "main", work);
  await commit();
  await git("-C", work, "push", "-q", url, "main");
  await git("clone", "-q", url, join(nodes.root, "warm"));
  const advertisement = (service: string) => ask(Number(server.info.http.split(":").at(-1)), `/a.git/info/refs?service=${service}`);
  return {
    client,
    repository,
    url,
    grpc: server.info.grpc,
    clock,
    /** Resolves when a write has tried to store a record during the outage. */
    untilCommitting: () => until("a record is sent", () => hasRefusedRecord),
    /** The node's clock stands still, so its read lease stays valid. */
    beginLeasedOutage: async () => {
      clock.stop();
      await new LeasedRepository(repository.relativePath).untilLeased(client);
      fault = "reset";
    },
    /** Begins after the term of the node's read lease. */
    beginOutage: () => {
      fault = "reset";
      clock.skip(5000);
    },
    /** From now on the store refuses connections. */
    closeStore,
    endOutage: () => {
      fault = undefined;
    },
    clone: (name: string) => runGit(["clone", "-q", url, join(nodes.root, name)]),
    push: async () => {
      await commit();
      return await runGit(["-C", work, "push", "-q", url, "main"]);
    },
    /** A push without objects, which needs no upload before its record. */
    pushBranch: () => runGit(["-C", work, "push", "-q", url, "main:refs/heads/other"]),
    advertisement,
    [Symbol.asyncDispose]: async () => {
      await client[Symbol.asyncDispose]();
      await nodes[Symbol.asyncDispose]();
      await closeStore();
    },
  };
}

/** Calls FindDefaultBranchName and returns the response's trailers. */
async function trailers(address: string, repository: object): Promise<Metadata> {
  const method = serviceDefinitions["gitaly.RefService"]?.["FindDefaultBranchName"];
  if (!method) throw new Error("no such method");
  const client = new Client(address, credentials.createInsecure());
  try {
    return await new Promise((resolve, reject) => {
      const { path, requestSerialize, responseDeserialize } = method;
      const call = client.makeUnaryRequest(path, requestSerialize, responseDeserialize, { repository }, new Metadata(), () => {});
      call.on("status", ({ code, details, metadata }: StatusObject) => (code === 0 ? resolve(metadata) : reject(new Error(details))));
    });
  } finally {
    client.close();
  }
}

test("while the object store is down, reads and pushes fail with a time to come back, and work again by themselves", async () => {
  await using node = await setUp("fail");
  node.beginOutage();
  for (const service of ["git-upload-pack", "git-receive-pack"]) {
    const answer = await node.advertisement(service);
    expect(answer.status).toBe(503);
    expect(Number(answer.headers["retry-after"])).toBeGreaterThan(0);
  }
  const failure = await node.client.ref.findDefaultBranchName({ repository: node.repository }).catch((error: unknown) => error);
  expect(failure).toMatchObject({ code: "node_unavailable", retryAfterMs: expect.any(Number) });
  node.endOutage();
  expect(await node.push()).toMatchObject({ code: 0 });
  expect(await node.clone("after")).toMatchObject({ code: 0 });
});

test('with on_outage = "stale", clones and calls get the last version and its age, and pushes are refused', async () => {
  await using node = await setUp("stale");
  expect((await node.advertisement("git-upload-pack")).headers).not.toHaveProperty("gitaly-stale");
  node.beginOutage();
  const answer = await node.advertisement("git-upload-pack");
  expect(answer).toMatchObject({ status: 200, headers: { "gitaly-stale": expect.stringMatching(/^\d+$/) } });
  expect(await node.clone("stale")).toMatchObject({ code: 0 });
  expect((await trailers(node.grpc, node.repository)).get("gitaly-stale")).toEqual([expect.stringMatching(/^\d+$/)]);
  expect((await node.advertisement("git-receive-pack")).status).toBe(503);
  const refused = await node.push();
  expect(refused.code).not.toBe(0);
  await expect(node.client.repository.repositoryExists({ repository: node.repository })).rejects.toMatchObject({
    code: "node_unavailable",
  });
  node.endOutage();
  expect(await node.push()).toMatchObject({ code: 0 });
  expect((await node.advertisement("git-upload-pack")).headers).not.toHaveProperty("gitaly-stale");
});

test.each([
  { onOutage: "fail", afterTerm: { status: 503 } },
  { onOutage: "stale", afterTerm: { status: 200, headers: { "gitaly-stale": expect.any(String) } } },
] as const)("with on_outage = $onOutage, reads stay current until the read lease ends", async ({ onOutage, afterTerm }) => {
  await using node = await setUp(onOutage);
  await node.beginLeasedOutage();
  const { status, headers } = await node.advertisement("git-upload-pack");
  expect([status, headers["gitaly-stale"]]).toEqual([200, undefined]);
  expect(await node.clone("leased")).toMatchObject({ code: 0 });
  node.beginOutage();
  expect(await node.advertisement("git-upload-pack")).toMatchObject(afterTerm);
});

test("a push under the read lease is rejected if the store refuses connections", async () => {
  await using node = await setUp("fail");
  await node.beginLeasedOutage();
  await node.closeStore();
  expect(await node.pushBranch()).toMatchObject({ code: 1, stderr: expect.stringMatching(/\[remote rejected\].*refuses connections/) });
});

test("a push that begins under the read lease during an outage ends with an unknown outcome, and can be repeated", async () => {
  await using node = await setUp("fail");
  await node.beginLeasedOutage();
  let hasEnded = false;
  const push = node.pushBranch().finally(() => {
    hasEnded = true;
  });
  await node.untilCommitting();
  const [commitTimeoutMs, fenceTimeoutMs] = [60_000, 10_000];
  await until("the push has ended", () => {
    node.clock.fire(commitTimeoutMs, fenceTimeoutMs);
    return hasEnded;
  });
  expect(await push).toMatchObject({ code: 1, stderr: expect.stringContaining("outcome unknown") });
  node.endOutage();
  node.clock.skip(5000);
  expect(await node.pushBranch()).toMatchObject({ code: 0 });
});
