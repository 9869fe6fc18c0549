import { PassThrough } from "node:stream";
import { expect, test } from "vitest";
import { CodedError, neverAborted } from "../../../../src/base/index.ts";
import {
  defaultProcessGateOptions,
  type GitInvocation,
  gitFailed,
  ProcessGate,
  type ProcessGateOptions,
} from "../../../../src/git/processes/process-gate.ts";
import type { ChildExit, EndStage, SpawnedChild, Spawner, SpawnRequest } from "../../../../src/git/processes/spawner.ts";
import { noMetrics } from "../../../../src/observability/index.ts";
import { SimClock } from "../../../support/base/sim-clock.ts";

/** Starts children that end at the stage `diesAt`. */
class FakeSpawner implements Spawner {
  readonly requests: SpawnRequest[] = [];
  readonly stages: [number, EndStage][] = [];
  diesAt: EndStage = "gentle";
  readonly #clock: SimClock;

  constructor(clock: SimClock) {
    this.#clock = clock;
  }

  async spawn(request: SpawnRequest): Promise<SpawnedChild> {
    this.requests.push(request);
    let exit: (exit: ChildExit) => void = () => {};
    const exited = new Promise<ChildExit>((resolve) => {
      exit = resolve;
    });
    const end = (stage: EndStage) => {
      this.stages.push([this.#clock.monotonic(), stage]);
      if (stage === this.diesAt) exit({ code: undefined, signal: "SIGTERM", stderr: "", problem: undefined });
    };
    return { stdin: new PassThrough(), stdout: new PassThrough(), exited, end };
  }

  async [Symbol.asyncDispose](): Promise<void> {}
}

function gateOf(options: Partial<ProcessGateOptions> = {}): { gate: ProcessGate; spawner: FakeSpawner; clock: SimClock } {
  const clock = new SimClock();
  const spawner = new FakeSpawner(clock);
  const deps = { clock, metrics: noMetrics, spawner, program: { path: "/usr/bin/git" } };
  return { gate: new ProcessGate({ ...defaultProcessGateOptions, ...options }, deps), spawner, clock };
}

const revList: GitInvocation = { command: "rev-list", flags: ["--objects"] };
const catFile: GitInvocation = { command: "cat-file", flags: ["--batch-command"], longLived: true };

test("a child that ignores the gentle end gets SIGTERM, then SIGKILL", async () => {
  const { gate, spawner, clock } = gateOf();
  spawner.diesAt = "kill";
  const child = await gate.start(revList, neverAborted);
  await clock.until(Promise.resolve(child[Symbol.asyncDispose]()));
  expect(spawner.stages).toEqual([
    [0, "gentle"],
    [500, "terminate"],
    [3000, "kill"],
  ]);
  await clock.advance(10_000);
  expect(spawner.stages).toHaveLength(3);
});

test("an aborted signal ends the child, and no child starts if the signal was aborted before", async () => {
  const { gate, spawner } = gateOf();
  const controller = new AbortController();
  const child = await gate.start(revList, controller.signal);
  controller.abort(new Error("enough"));
  expect((await child.exited).signal).toBe("SIGTERM");
  await expect(gate.start(revList, controller.signal)).rejects.toThrow("enough");
  expect(spawner.requests).toHaveLength(1);
  await child[Symbol.asyncDispose]();
  expect(spawner.stages).toEqual([[0, "gentle"]]);
});

test.each([
  ["blame", 10],
  ["archive", 60],
  ["rev-list", 360],
])("git %s is ended after %i minutes, with an error that says so", async (command, minutes) => {
  const { gate, clock } = gateOf();
  await using child = await gate.start({ command, flags: [] } as GitInvocation, neverAborted);
  const exit = await clock.until(child.exited, 24 * 3_600_000);
  expect(clock.monotonic()).toBe(minutes * 60_000);
  expect(gitFailed("blame", exit)).toMatchObject({ code: "deadline_exceeded", message: expect.stringContaining("time limit") });
});

test("the numbers of children and of waiting calls are limited, and long-lived children do not count", async () => {
  const { gate, spawner } = gateOf({ maxChildren: 1, maxWaiting: 1 });
  const pooled = await gate.start(catFile, neverAborted);
  const first = await gate.start(revList, neverAborted);
  const waiting = gate.start(revList, neverAborted);
  await expect(gate.start(revList, neverAborted)).rejects.toMatchObject({ code: "limit_exceeded" });
  expect(spawner.requests).toHaveLength(2);
  await first[Symbol.asyncDispose]();
  const second = await waiting;
  expect(spawner.requests).toHaveLength(3);
  await second[Symbol.asyncDispose]();
  await pooled[Symbol.asyncDispose]();
});

test("hooks that run for long leave git its places", async () => {
  const { gate } = gateOf({ maxChildren: 1 });
  const hook = await gate.startHook({ file: "/hook", args: [], directories: { gitDir: "/a.git" }, variables: {} }, neverAborted);
  const child = await gate.start(revList, neverAborted);
  await child[Symbol.asyncDispose]();
  await hook[Symbol.asyncDispose]();
});

test("a child that does not start leaves its place to the next", async () => {
  const { gate, spawner } = gateOf({ maxChildren: 1 });
  const { spawn } = spawner;
  spawner.spawn = () => Promise.reject(new CodedError("git_failed", "spawn helper is gone"));
  await expect(gate.start(revList, neverAborted)).rejects.toMatchObject({ code: "git_failed" });
  spawner.spawn = spawn;
  const child = await gate.start(revList, neverAborted);
  await child[Symbol.asyncDispose]();
});

test.each([
  [128, "fatal: Out of memory, malloc failed (tried to allocate 25165825 bytes)", { code: undefined, problem: "out of memory" }],
  [128, "fatal: inflateInit: out of memory (no message)", { code: undefined, problem: "out of memory" }],
  [1, "error: patch failed: out of memory.md:1", { code: 1, problem: undefined }],
  [127, "sh: 1: exec: /usr/bin/git: not found", { code: undefined, problem: "ENOENT" }],
])("exit code %i with %j is git's verdict only if git could work", async (code, stderr, expected) => {
  const { gate, spawner } = gateOf();
  const exited = Promise.resolve({ code, signal: undefined, stderr, problem: undefined });
  spawner.spawn = async () => ({ stdin: new PassThrough(), stdout: new PassThrough(), exited, end: () => {} });
  await using child = await gate.start(revList, neverAborted);
  expect(await child.exited).toMatchObject(expected);
});
