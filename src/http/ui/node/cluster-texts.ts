import type { ClusterNode, ClusterSnapshot, NodeReport } from "./cluster-status.ts";

/** The overall health of the cluster. */
export interface Health {
  readonly isGood: boolean;
  readonly text: string;
}

const listFormat = new Intl.ListFormat("en");
const goneStates: readonly string[] = ["failed", "left"];

/** The headline of the page: the failing checks, and the state of the ring. */
export function clusterHealth(snapshot: Pick<ClusterSnapshot, "self" | "nodes" | "clusterId">): Health {
  const standalone = {
    isGood: true,
    text: "Standalone mode. This node serves repositories from its own disks and is not part of a cluster.",
  };
  const ring = snapshot.clusterId === "" ? standalone : ringHealth(snapshot);
  const failing = checkSummaries(snapshot.nodes).filter(({ failed }) => failed > 0);
  if (failing.length === 0) return ring;
  const names = listFormat.format(failing.map(({ name }) => name.replaceAll("_", " ")));
  const text = `${failing.length === 1 ? "A check fails" : "Checks fail"}: ${names}.`;
  return { isGood: false, text: `${text} ${ring.text}` };
}

/** Whether all nodes see the same ring, as far as this node knows. */
export function ringHealth({ self, nodes }: Pick<ClusterSnapshot, "self" | "nodes">): Health {
  const live = nodes.filter((node) => !isGone(node));
  const responding = live.filter(({ isResponding, report }) => isResponding && report);
  const ownFingerprint = responding.find(({ name }) => name === self)?.report?.ringFingerprint;
  const different = responding.filter(({ report }) => report?.ringFingerprint !== ownFingerprint);
  if (different.length > 0) {
    const who = subject(different, "sees", "see");
    return {
      isGood: false,
      text: `${who} a different ring than this node. Rings converge within seconds, unless the network is partitioned.`,
    };
  }
  const failed = nodes.filter(({ status }) => status === "failed");
  if (failed.length > 0) return { isGood: false, text: `${subject(failed, "has", "have")} failed.` };
  const unreachable = live.filter(({ isResponding }) => isResponding === false);
  if (unreachable.length > 0) return { isGood: false, text: `${subject(unreachable, "is", "are")} unreachable from this node.` };
  // Members that run other software are never polled.
  if (responding.length < live.filter(({ status }) => status !== "alive").length)
    return { isGood: true, text: "Waiting for status from the other nodes." };
  if (responding.length < 2) return { isGood: true, text: "Single-node cluster." };
  return { isGood: true, text: `${responding.length === 2 ? "Both" : `All ${responding.length}`} nodes see the same ring.` };
}

function subject(nodes: readonly ClusterNode[], singular: string, plural: string): string {
  return `${listFormat.format(nodes.map(({ name }) => name))} ${nodes.length === 1 ? singular : plural}`;
}

/** Whether a node has left or failed. */
export function isGone({ status }: Pick<ClusterNode, "status">): boolean {
  return goneStates.includes(status);
}

/** A node's state in one word, and a remark on what it is doing. */
export function nodeState(node: ClusterNode): { readonly state: string; readonly remark: string } {
  const { status, note, isResponding, report } = node;
  if (isGone(node)) return { state: status, remark: "" };
  if (isResponding === false) return { state: status, remark: "unreachable from this node" };
  // Other nodes learn of a drain only after the repositories are handed over.
  if (report?.drain) return { state: "draining", remark: formatDrain(report.drain) };
  if (report?.isFenced) return { state: "fenced", remark: "its store was moved" };
  return { state: status, remark: note.replace(/^owns nothing: /, "") };
}

function formatDrain({ step, runningCalls }: NonNullable<NodeReport["drain"]>): string {
  if (step === "hand_over") return "handing over repositories";
  if (step === "leave_ring") return "leaving the ring";
  return runningCalls === 0 ? "shutting down" : `${runningCalls} ${runningCalls === 1 ? "request" : "requests"} in flight`;
}

/** One check on all nodes that have it. */
export interface CheckSummary {
  readonly name: string;
  readonly nodes: number;
  readonly failed: number;
  /** The nodes on which it is ok with a note. */
  readonly notes: number;
  /** The nodes' messages about it. */
  readonly remarks: readonly { readonly node: string; readonly ok: boolean; readonly message: string }[];
}

/** The checks of all responding nodes, failing ones first, then those with notes. */
export function checkSummaries(nodes: readonly ClusterNode[]): readonly CheckSummary[] {
  const all = nodes.flatMap(({ name: node, isResponding, report }) =>
    isResponding && report ? report.checks.map((check) => ({ node, ...check })) : [],
  );
  // A node lists some checks only while they fail.
  const responding = nodes.filter(({ isResponding, report }) => isResponding && report).length;
  const summaries = [...new Set(all.map(({ name }) => name))].map((name) => {
    const same = all.filter((check) => check.name === name);
    const remarks = same.filter(({ ok, message }) => !ok || message !== "").map(({ node, ok, message }) => ({ node, ok, message }));
    const failed = same.filter(({ ok }) => !ok).length;
    const notes = same.filter(({ ok, note }) => ok && note).length;
    return { name, nodes: failed + notes > 0 ? responding : same.length, failed, notes, remarks };
  });
  const rank = ({ failed, notes }: CheckSummary) => (failed > 0 ? 2 : Math.sign(notes));
  return summaries.sort((a, b) => rank(b) - rank(a));
}

/** Formats a fraction, for example "33 %". */
export function formatPercent(fraction: number): string {
  const percent = fraction * 100;
  return `${percent > 0 && percent < 10 ? percent.toFixed(1) : Math.round(percent)} %`;
}

/** The URL of a page on another node. Undefined if the node advertises no HTTP or HTTPS URL. */
export function pageOnNode(httpUrl: string, path: string): string | undefined {
  return /^https?:\/\/[^\s/]+/.test(httpUrl) ? `${httpUrl.replace(/\/+$/, "")}${path}` : undefined;
}
