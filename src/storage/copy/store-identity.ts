import { CodedError } from "../../base/index.ts";
import type { StoreDeps } from "../../objectstore/index.ts";
import { ifDamaged } from "../records/damage-error.ts";
import { readClusterId, readOrCreateClusterId, unopenedCopy, writeClusterId } from "../records/recorded-id.ts";
import { type CopyState, type RecordedCopyState, readCopyState, writeCopyState } from "./copy-state.ts";
import { checkLayout } from "./other-layout.ts";

/** The cluster in a store. */
export interface StoreIdentity {
  /** Each copy has its own, so nodes on different copies refuse each other. */
  readonly clusterId: string;
  /** The same in a store and all its copies. It identifies what outlives a move, such as the catalog. */
  readonly originId: string;
  /** The cluster id of the store that this one was copied from, if any. */
  readonly sourceId: string | undefined;
}

/**
 * The cluster in a store that nodes can serve; undefined if it holds none yet. Writes nothing. Errors: `failed_precondition` for an
 * unfinished copy or the wrong key layout; `store_unavailable`, `corrupt`.
 */
export async function readStoreIdentity(deps: StoreDeps, signal: AbortSignal): Promise<StoreIdentity | undefined> {
  await checkLayout(deps.store, signal);
  const id = await readClusterId(deps.store, signal);
  if (id === unopenedCopy) return identityOf(await readFinishedCopy(deps, signal));
  return id === undefined ? undefined : await identityOfServed(id, deps, signal);
}

/**
 * Prepares a store for a node: founds a cluster in a new store, and marks a copy as served, which ends its use as a target.
 * `checkCopy` may refuse that first. Errors: as `readStoreIdentity`; `outcome_unknown`; those of `checkCopy`.
 */
export async function claimStore(
  deps: StoreDeps & { readonly checkCopy?: (identity: StoreIdentity, signal: AbortSignal) => Promise<void> },
  signal: AbortSignal,
): Promise<StoreIdentity> {
  const { store, random } = deps;
  await checkLayout(store, signal);
  const id = await readOrCreateClusterId(store, random, signal);
  if (id !== unopenedCopy) return await identityOfServed(id, deps, signal);
  let state = await readFinishedCopy(deps, signal);
  if (state.phase !== "served") await deps.checkCopy?.(identityOf(state), signal);
  while (state.phase !== "served") {
    state = (await writeCopyState(state, { ...state, phase: "served" }, deps, signal)) ?? (await readFinishedCopy(deps, signal));
  }
  await writeClusterId(store, state.clusterId, signal);
  return identityOf(state);
}

/** The identity of a store whose `cluster-id` is an id. A damaged copy state must not keep nodes from serving it. */
export async function identityOfServed(clusterId: string, deps: StoreDeps, signal: AbortSignal): Promise<StoreIdentity> {
  const state = await readCopyState(deps, signal).catch(ifDamaged(undefined));
  return state?.clusterId === clusterId ? identityOf(state) : { clusterId, originId: clusterId, sourceId: undefined };
}

async function readFinishedCopy(deps: StoreDeps, signal: AbortSignal): Promise<RecordedCopyState> {
  const state = await readCopyState(deps, signal);
  if (state && state.phase !== "copying") return state;
  const ifLost = state?.hasFinished ? ". If its source is lost, copy this store to an empty one and start on that" : "";
  throw new CodedError(
    "failed_precondition",
    `the object store is an unfinished copy; let gitaly store copy finish, or run it again${ifLost}`,
    { store: deps.store.description },
  );
}

function identityOf({ clusterId, originId, sourceId }: CopyState): StoreIdentity {
  return { clusterId, originId, sourceId: sourceId || undefined };
}
