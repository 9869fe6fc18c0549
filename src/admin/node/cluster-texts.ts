import type { ClusterNode, ClusterSnapshot, NodeReport } from "./cluster-facts.ts";

/** What the page says about the nodes together. */
export interface Verdict {
  readonly isGood: boolean;
  readonly text: string;
}

const names = new Intl.ListFormat("en");
const goneStates: readonly string[] = ["failed", "left"];

/** Whether all nodes see the same ring, as far as this node knows. */
export function ringVerdict({ self, nodes }: Pick<ClusterSnapshot, "self" | "nodes">): Verdict {
  const live = nodes.filter((node) => !isGone(node));
  const answering = live.filter(({ answers, report }) => answers && report);
  const own = answering.find(({ name }) => name === self)?.report?.ringFingerprint;
  const different = answering.filter(({ report }) => report?.ringFingerprint !== own);
  if (different.length > 0) {
    const who = subject(different, "sees", "see");
    return {
      isGood: false,
      text: `${who} a different ring than this node. Rings converge within seconds, unless the network is partitioned.`,
    };
  }
  const failed = nodes.filter(({ status }) => status === "failed");
  if (failed.length > 0) return { isGood: false, text: `${subject(failed, "has", "have")} failed.` };
  const silent = live.filter(({ answers }) => answers === false);
  if (silent.length > 0) return { isGood: false, text: `${subject(silent, "is", "are")} unreachable from this node.` };
  // Members of other software are never asked.
  if (answering.length < live.filter(({ status }) => status !== "alive").length)
    return { isGood: true, text: "Waiting for status from the other nodes." };
  if (answering.length < 2) return { isGood: true, text: "Single-node cluster." };
  return { isGood: true, text: `${answering.length === 2 ? "Both" : `All ${answering.length}`} nodes see the same ring.` };
}

function subject(nodes: readonly ClusterNode[], one: string, many: string): string {
  return `${names.format(nodes.map(({ name }) => name))} ${nodes.length === 1 ? one : many}`;
}

/** Whether a node has left or failed. */
export function isGone({ status }: Pick<ClusterNode, "status">): boolean {
  return goneStates.includes(status);
}

/** The state of a node in a word, and what it does just now. */
export function nodeState(node: ClusterNode): { readonly state: string; readonly remark: string } {
  const { status, note, answers, report } = node;
  if (isGone(node)) return { state: status, remark: "" };
  if (answers === false) return { state: status, remark: "unreachable from this node" };
  // The others hear of a drain only once the repositories are handed over.
  if (report?.drain) return { state: "draining", remark: drainText(report.drain) };
  return { state: status, remark: note.replace(/^owns nothing: /, "") };
}

function drainText({ step, runningCalls }: NonNullable<NodeReport["drain"]>): string {
  if (step === "hand_over") return "handing over repositories";
  if (step === "leave_ring") return "leaving the ring";
  return runningCalls === 0 ? "shutting down" : `${runningCalls} ${runningCalls === 1 ? "request" : "requests"} in flight`;
}

/** One check on all nodes that have it. */
export interface CheckSummary {
  readonly name: string;
  readonly nodes: number;
  readonly failed: number;
  /** What the nodes say about it. */
  readonly remarks: readonly { readonly node: string; readonly ok: boolean; readonly message: string }[];
}

/** The checks of all nodes that answer, those that fail first. */
export function checkSummaries(nodes: readonly ClusterNode[]): readonly CheckSummary[] {
  const all = nodes.flatMap(({ name: node, answers, report }) =>
    answers && report ? report.checks.map((check) => ({ node, ...check })) : [],
  );
  const summaries = [...new Set(all.map(({ name }) => name))].map((name) => {
    const same = all.filter((check) => check.name === name);
    const remarks = same.filter(({ ok, message }) => !ok || message !== "").map(({ node, ok, message }) => ({ node, ok, message }));
    return { name, nodes: same.length, failed: same.filter(({ ok }) => !ok).length, remarks };
  });
  return [...summaries.filter(({ failed }) => failed > 0), ...summaries.filter(({ failed }) => failed === 0)];
}

/** A part of a whole, for example "33 %". */
export function percentText(part: number): string {
  const percent = part * 100;
  return `${percent > 0 && percent < 10 ? percent.toFixed(1) : Math.round(percent)} %`;
}

/** The URL of a page on another node. Undefined if the node announces none that a browser may follow. */
export function pageOnNode(httpUrl: string, path: string): string | undefined {
  return /^https?:\/\/[^\s/]+/.test(httpUrl) ? `${httpUrl.replace(/\/+$/, "")}${path}` : undefined;
}
