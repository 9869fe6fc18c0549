export { createPages } from "./create-pages.ts";
export type { ClusterNode, ClusterSnapshot, ClusterStatusSource, NodeReport, RepositoryOwners } from "./node/cluster-status.ts";

export { LastCommits } from "./repository/files/last-commits.ts";
export { TextRenderer } from "./text/text-renderer.ts";
