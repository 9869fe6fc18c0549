export { tokenAfterChange } from "./caller-consistency.ts";
export { status as nodeStatus } from "./cluster/status.ts";
export { createServices } from "./create-services.ts";
export { nodeStarting } from "./node-starting.ts";
export type { RemoteName, RemoteRepository } from "./other-storage.ts";
export type { DiskSpace, DrainProgress, LeaseHolder, NodeCheck, NodeFacts, PeerProbes, ServicesDeps } from "./services-deps.ts";
