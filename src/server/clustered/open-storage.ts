import { afterPollPhase, CodedError } from "../../base/index.ts";
import type { ClusterLocation } from "../../cluster/index.ts";
import { checkSourceStopped, followMove, isMarked, markDataDir, openClusterStore, peerCalls, verifyStore } from "../../cluster/index.ts";
import type { Config } from "../../config/index.ts";
import {
  ChangeTracker,
  createRepositoryStorage,
  type ObjectStore,
  type ProbedRepositoryStorage,
  type ReadLeases,
  type RepositoryStorageDeps,
  type StoreIdentity,
  trackedStore,
} from "../../storage/index.ts";
import { disposeAsync } from "../close-stack.ts";
import { type OpenLeasesDeps, openLeases } from "./open-leases.ts";

export interface OpenStorageDeps extends OpenLeasesDeps {
  readonly onWaiting: (reason: string) => void;
  /** The newest record format that every member reads. */
  readonly recordFormat: () => number;
  readonly lostRecords: (path: string, signal: AbortSignal) => Promise<readonly string[]>;
  readonly onWritten: NonNullable<RepositoryStorageDeps["onWritten"]>;
}

/** A verified object store and the cluster in it. The node closes both. */
export interface OpenedStorage extends StoreIdentity {
  readonly store: ObjectStore;
  readonly storage: ProbedRepositoryStorage;
  readonly leases: ReadLeases;
}

/**
 * Opens the cluster's object store, however long that takes, and marks the data directory with the cluster's id.
 * Errors: `cluster_mismatch`, `failed_precondition`, `bad_config`, the signal's reason.
 */
export async function openStorage(
  config: Config,
  location: ClusterLocation,
  { node, onWaiting, recordFormat, lostRecords, onWritten, ...forLeases }: OpenStorageDeps,
  signal: AbortSignal,
): Promise<OpenedStorage> {
  const { clock, random, logger, metrics, tracer, closing, dataDir, name } = node;
  const deps = { clock, random, logger, metrics, tracer, onWaiting };
  onWaiting("the object store");
  const storeOptions = { servedBefore: isMarked(dataDir), publicEndpoint: config.objectStorage.publicUrl };
  const opened = await openClusterStore(location.storeUrl, storeOptions, deps, signal);
  closing.use("object store", opened, disposeAsync);
  const changes = closing.use("change marks", new ChangeTracker({ ...deps, store: opened }), disposeAsync);
  const store = trackedStore(opened, changes);
  const leases = await openLeases(config, { url: location.storeUrl, store }, { ...forLeases, node });
  const { retentionMs: keepMs, pendingTimeoutMs: pendingMs, epochIntervalMs: epochMs, maxRecordFormat } = config.storage;
  const options = { writer: name, keepMs, pendingMs, epochMs, maxRecordFormat };
  const storage = closing.use(
    "storage",
    createRepositoryStorage(options, {
      ...deps,
      store,
      leases,
      changes,
      sharedRecordFormat: recordFormat,
      lostRecords,
      onWritten,
      gathered: afterPollPhase,
    }),
    disposeAsync,
  );
  const calls = peerCalls({ ...forLeases.credentials, self: name, cluster: config.cluster }, deps);
  const checkCopy = (copy: StoreIdentity, limited: AbortSignal) => checkSourceStopped(copy, node, calls, limited);
  const identity = await verifyStore({ ...deps, store, storage, checkCopy, namedByMember: location.clusterId !== undefined }, signal);
  checkClusterId(identity.clusterId, location.clusterId);
  signal.throwIfAborted();
  followMove(dataDir, identity);
  markDataDir(dataDir, identity.clusterId);
  return { store, storage, leases, ...identity };
}

function checkClusterId(found: string, named: string | undefined): void {
  if (named === undefined || named === found) return;
  throw new CodedError("cluster_mismatch", "the object store belongs to another cluster than the one that the members named", {
    theirs: found,
    ours: named,
  });
}
