import { endLeasesOfGoneMembers, leasePeers, type PeerCredentials, RecallClients } from "../../cluster/index.ts";
import type { Config } from "../../config/index.ts";
import { noMetrics } from "../../observability/index.ts";
import { type ObjectStore, openObjectStore, ReadLeases } from "../../storage/index.ts";
import { disposeAsync } from "../close-stack.ts";
import type { NodeParts } from "../node-parts.ts";

export interface OpenLeasesDeps extends Pick<Parameters<typeof leasePeers>[1], "placementOf"> {
  readonly node: NodeParts;
  readonly credentials: PeerCredentials;
  readonly onNewLease: () => void;
}

/** Sets up the node's part in the protocol of read leases. It takes a lease itself if the store is a bucket, unless leases are turned off. */
export async function openLeases(
  config: Config,
  { url, store }: { readonly url: string; readonly store: ObjectStore },
  { node, credentials, placementOf, onNewLease }: OpenLeasesDeps,
): Promise<ReadLeases> {
  const { closing, views } = node;
  const holdsLease = config.storage.readLeases !== false && !url.startsWith("file:");
  // Its own request queue and connections: renewals must not wait behind transfers. The gauges describe the main store.
  const metrics = { ...node.metrics, gauge: noMetrics.gauge };
  const marks = holdsLease ? closing.use("lease store", await openObjectStore(url, { ...node, metrics }), disposeAsync) : store;
  const dispose = (part: Disposable) => part[Symbol.dispose]();
  const clients = closing.use("recalls", new RecallClients(credentials), dispose);
  const peers = leasePeers(config.cluster.storageName, { views, placementOf, sendRecall: clients.send });
  const leases = closing.use("read leases", new ReadLeases({ holdsLease }, { ...node, store: marks, peers, onNewLease }), dispose);
  const watch = endLeasesOfGoneMembers(views, (lease) => {
    clients.forget(lease.id);
    leases.endInBackground(lease);
  });
  closing.use("leases of members", watch, dispose);
  node.leases.set(leases);
  return leases;
}
