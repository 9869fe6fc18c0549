import { expect, test } from "vitest";
import type { ClusterNode } from "../../../../src/http/ui/index.ts";
import {
  checkSummaries,
  clusterHealth,
  formatPercent,
  nodeState,
  pageOnNode,
  ringHealth,
} from "../../../../src/http/ui/node/cluster-texts.ts";
import { clusterNode, nodeReport } from "../../../support/http/cluster-node.ts";

const silent = { isResponding: false, report: undefined };
const unasked = { isResponding: undefined, report: undefined };
const otherRing = { report: nodeReport({ ringFingerprint: "bb" }) };

test.each<[string, boolean, ...ClusterNode[]]>([
  ["Single-node cluster.", true, clusterNode("a")],
  ["Both nodes see the same ring.", true, clusterNode("a"), clusterNode("b")],
  ["All 3 nodes see the same ring.", true, clusterNode("a"), clusterNode("b"), clusterNode("c"), clusterNode("d", { status: "left" })],
  ["Waiting for status from the other nodes.", true, clusterNode("a"), clusterNode("b", unasked)],
  ["Both nodes see the same ring.", true, clusterNode("a"), clusterNode("b"), clusterNode("foreign", { ...unasked, status: "alive" })],
  ["b is unreachable from this node.", false, clusterNode("a"), clusterNode("b", silent), clusterNode("c", unasked)],
  ["b and c are unreachable from this node.", false, clusterNode("a"), clusterNode("b", silent), clusterNode("c", silent)],
  ["b has failed.", false, clusterNode("a"), clusterNode("b", { ...silent, status: "failed" })],
  [
    "b sees a different ring than this node. Rings converge within seconds, unless the network is partitioned.",
    false,
    ...[clusterNode("a"), clusterNode("b", otherRing), clusterNode("c", silent)],
  ],
  [
    "b and c see a different ring than this node. Rings converge within seconds, unless the network is partitioned.",
    false,
    ...[clusterNode("a"), clusterNode("b", otherRing), clusterNode("c", otherRing)],
  ],
])("%s", (text, isGood, ...nodes) => {
  expect(ringHealth({ self: "a", nodes })).toEqual({ text, isGood });
});

test.each<[Partial<ClusterNode>, string, string]>([
  [{}, "ready", ""],
  [
    { status: "warming", note: "owns nothing: it fetches what it will own, 40 % are there" },
    "warming",
    "it fetches what it will own, 40 % are there",
  ],
  [{ report: nodeReport({ drain: { step: "hand_over", runningCalls: 2 } }) }, "draining", "handing over repositories"],
  [{ report: nodeReport({ drain: { step: "leave_ring", runningCalls: 2 } }) }, "draining", "leaving the ring"],
  [{ report: nodeReport({ drain: { step: "finish_calls", runningCalls: 1 } }) }, "draining", "1 request in flight"],
  [{ report: nodeReport({ drain: { step: "finish_calls", runningCalls: 2 } }) }, "draining", "2 requests in flight"],
  [{ report: nodeReport({ drain: { step: "done", runningCalls: 0 } }) }, "draining", "shutting down"],
  [{ status: "suspect", isResponding: false }, "suspect", "unreachable from this node"],
  [{ status: "failed", isResponding: false, note: "owns nothing: it failed" }, "failed", ""],
])("a node with %j is %s: %s", (given, state, remark) => {
  expect(nodeState(clusterNode("a", given))).toEqual({ state, remark });
});

test("checks are counted over the nodes that answer, those that fail first", () => {
  const ok = { name: "cache", ok: true, message: "" };
  const good = { name: "object_storage", ok: true, message: "" };
  const bad = { name: "object_storage", ok: false, message: "the bucket is gone" };
  const nodes = [
    clusterNode("a", { report: nodeReport({ checks: [ok, good] }) }),
    clusterNode("b", { report: nodeReport({ checks: [ok, bad] }) }),
    clusterNode("c", { isResponding: false, report: nodeReport({ checks: [bad] }) }),
  ];
  expect(checkSummaries(nodes)).toEqual([
    { name: "object_storage", nodes: 2, failed: 1, notes: 0, remarks: [{ node: "b", ok: false, message: "the bucket is gone" }] },
    { name: "cache", nodes: 2, failed: 0, notes: 0, remarks: [] },
  ]);
});

test("a check that nodes list only while it fails is counted over all responding nodes", () => {
  const checks = [{ name: "background_tasks", ok: false, message: "expiry has failed" }];
  expect(checkSummaries([clusterNode("a"), clusterNode("b", { report: nodeReport({ checks }) })])).toMatchObject([{ nodes: 2, failed: 1 }]);
});

test("small shares keep a digit", () => {
  expect([0, 0.004, 0.1, 1 / 3, 1].map(formatPercent)).toEqual(["0 %", "0.4 %", "10 %", "33 %", "100 %"]);
});

test("a page links only to addresses of the web", () => {
  expect(pageOnNode("https://a.example/", "/-/cluster")).toBe("https://a.example/-/cluster");
  for (const url of ["", "javascript:alert(1)//", "http://", "data:text/html,x"]) expect(pageOnNode(url, "/-/cluster")).toBeUndefined();
});

test("the headline names failing checks, in a cluster and outside of one, and ignores notes", () => {
  const health = (clusterId: string, ok: boolean) => {
    const report = nodeReport({ checks: [{ name: "object_storage", ok, note: ok, message: "?" }] });
    return clusterHealth({ self: "a", clusterId, nodes: [clusterNode("a", { report })] });
  };
  for (const clusterId of ["c1", ""]) {
    expect(health(clusterId, false)).toEqual({ isGood: false, text: `A check fails: object storage. ${health(clusterId, true).text}` });
    expect(health(clusterId, true).isGood).toBe(true);
  }
});
