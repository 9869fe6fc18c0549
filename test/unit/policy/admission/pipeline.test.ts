import { expect, test } from "vitest";
import { CodedError, requesterOf, sharedAbortController, systemClock } from "../../../../src/base/index.ts";
import { noMetrics } from "../../../../src/observability/index.ts";
import { gitNames, type IncomingRequest, Pipeline, type PipelineDeps, unlimitedRead } from "../../../../src/policy/admission/index.ts";
import { CallLimits, noCallLimits } from "../../../../src/policy/limits/index.ts";

const pipeline = (exists: PipelineDeps["exists"]) =>
  new Pipeline({ limits: new CallLimits(noCallLimits, { clock: systemClock, metrics: noMetrics }), exists });

const request = (): IncomingRequest => ({
  names: gitNames({ storageName: "default", relativePath: "a" }),
  caller: { user: "", address: "10.0.0.1" },
  signal: sharedAbortController().signal,
  maxStalenessMs: undefined,
  hasCredentials: false,
  // A relayed request comes from another address than its client's.
  authorize: () => ({ address: "10.0.0.7" }),
  forward: async () => false,
  acquirePermit: () => undefined,
  markStale: () => {},
});

test("git's processes count against the authorized client and the resolved repository", async () => {
  const incoming = request();
  await pipeline(async ({ relativePath }) => relativePath === "a.git").run(unlimitedRead, incoming, async () => {});
  const requester = requesterOf(incoming.signal);
  expect([requester?.client, requester?.repository]).toEqual(["0a000007", "a.git"]);
});

test("a name that could not be looked up is not reported as missing", async () => {
  const outage = new CodedError("store_unavailable", "down");
  const missing = () => Promise.reject(new CodedError("repository_not_found", "missing"));
  await expect(pipeline(() => Promise.reject(outage)).run(unlimitedRead, request(), missing)).rejects.toBe(outage);
});
