import { Readable } from "node:stream";
import { expect, test } from "vitest";
import { CodedError, neverAborted, unknownCaller } from "../../../../src/base/index.ts";
import { PushBody } from "../../../../src/git/index.ts";
import { silentLogger } from "../../../../src/observability/index.ts";
import { Pipeline, type WriteTarget } from "../../../../src/repository/write/pipeline.ts";
import { creation, fakePushGit } from "../../../support/git/fake-push.ts";
import { refViewOf } from "../../../support/git/git-fixture.ts";

test.each([
  ["conflict", "rejected", []],
  ["outcome_unknown", "unknown", undefined],
  ["internal", "unknown", undefined],
] as const)("after a commit fails with %s, the client gets %s, and the outbox is told %j", async (code, status, told) => {
  const view = { objectFormat: "sha1", head: creation.ref, symbolicRefs: new Map(), refs: refViewOf([]) };
  const commit = () => Promise.reject(new CodedError(code, "no"));
  const target = { view, caller: unknownCaller, quarantineDir: async () => "/q", commit } as unknown as WriteTarget;
  const results: unknown[] = [];
  const hooks = { enqueue: async () => ({ postReceive: async (given: unknown) => void results.push(given) }) } as never;
  const request = { origin: "client", commands: [creation], atomic: true } as const;
  const body = new PushBody(Readable.from([])[Symbol.asyncIterator]());
  const deps = { git: { ...fakePushGit(), maxPackBytes: 1 }, logger: silentLogger };
  expect(await new Pipeline(target, { request, body, hooks }, deps, neverAborted).run()).toMatchObject({ results: [{ status }] });
  expect(results).toEqual([told]);
});
