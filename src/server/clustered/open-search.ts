import {
  AddressRecords,
  isMember,
  type Membership,
  type PeerResponse,
  PeerSearch,
  provesSameStore,
  type QueryPeersDeps,
  rememberedPeers,
} from "../../cluster/index.ts";
import type { Config } from "../../config/index.ts";
import type { NodeParts } from "../node-parts.ts";
import type { OpenedStorage } from "./open-storage.ts";

interface OpenSearchDeps {
  readonly calls: QueryPeersDeps;
  readonly stored: OpenedStorage;
  readonly membership: Membership;
  /** The gossip addresses of this node and the live members. */
  readonly liveAddresses: () => readonly string[];
  /** Verifies the paths to a node and joins it. */
  readonly join: (member: PeerResponse, signal: AbortSignal) => Promise<boolean>;
}

/** How a node finds the members that no join address leads to. The caller runs the tasks of both. */
export interface OpenedSearch {
  readonly records: AddressRecords;
  readonly search: PeerSearch;
}

export function openSearch(config: Config, parts: NodeParts, deps: OpenSearchDeps): OpenedSearch {
  const { clock, tasks, dataDir, status, views } = parts;
  const { calls, stored, membership, liveAddresses, join } = deps;
  const { clusterId, originId, store, storage } = stored;
  const remembered = () => rememberedPeers(dataDir, originId, clock.now());
  const own = () => ({
    address: membership.address,
    isSolo: config.joinAddrs.length === 0 && membership.alone && remembered().length === 0,
  });
  const isWritable = () => storage.health.state !== "read_only";
  const records = new AddressRecords({ ...calls, tasks, store, own, isWritable, onListed: () => search.restart() });
  const search: PeerSearch = new PeerSearch({
    ...calls,
    tasks,
    clusterId,
    storageName: config.cluster.storageName,
    own,
    remembered,
    recorded: () => records.others,
    liveAddresses,
    isMember: (member) => isMember(member, views.current),
    sharesStore: (member, signal) => provesSameStore(member, { ...calls, store }, signal),
    isLeaving: () => status.state === "draining",
    join,
    inherit: ({ decidedRing }) => membership.inherit(decidedRing),
  });
  return { records, search };
}
