import type { ClusterNode, NodeReport } from "../../../src/http/ui/index.ts";

/** What a healthy node says about itself. */
export function nodeReport(given: Partial<NodeReport> = {}): NodeReport {
  return { ringFingerprint: "aa", uptimeSeconds: 60, cacheBytes: 0, disks: [], checks: [], drain: undefined, ...given };
}

/** A node that is ready and responds. */
export function clusterNode(name: string, given: Partial<ClusterNode> = {}): ClusterNode {
  return {
    ...{ name, status: "ready", httpUrl: `http://${name}:8076`, zone: "", version: "1.0.0", weight: 1, loadPercent: 0, note: "" },
    ...{ share: 1, nextShare: undefined, isResponding: true, report: nodeReport() },
    ...given,
  };
}
