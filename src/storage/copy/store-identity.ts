import { CodedError } from "../../base/index.ts";
import type { StoreDeps } from "../../objectstore/index.ts";
import { ifDamaged } from "../records/damage-error.ts";
import { readOrCreateClusterId, readRecordedId, unlessMoved, unopenedCopy, writeClusterId } from "../records/recorded-id.ts";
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
 * unfinished copy, a moved store or the wrong key layout; `store_unavailable`, `corrupt`; those of `admit`.
 */
export async function readStoreIdentity(deps: ClaimDeps, signal: AbortSignal): Promise<StoreIdentity | undefined> {
  await checkLayout(deps.store, signal);
  const recorded = await readRecordedId(deps.store, signal);
  if (!recorded) return undefined;
  const id = unlessMoved(recorded, deps.store);
  if (id !== unopenedCopy) return await identityOfServed(id, deps, signal);
  const state = await readFinishedCopy(deps, signal);
  if (state.phase !== "served") await deps.admit?.({ ...identityOf(state), state }, signal);
  return identityOf(state);
}

/** A finished copy that can still be the target of a pass. */
export interface UnservedCopy extends StoreIdentity {
  readonly state: RecordedCopyState;
}

export interface ClaimDeps extends StoreDeps {
  /** Decides how a copy is opened, or refuses it by throwing. Default: for good. */
  readonly admit?: (copy: UnservedCopy, signal: AbortSignal) => Promise<"served" | "provisional">;
}

/**
 * Prepares a store for a node: founds a cluster in a new store, and marks a copy as provisional or as served, which ends its use as a
 * target. Errors: as `readStoreIdentity`; `outcome_unknown`; those of `admit`.
 */
export async function claimStore(deps: ClaimDeps, signal: AbortSignal): Promise<StoreIdentity> {
  const { store, random } = deps;
  await checkLayout(store, signal);
  const id = await readOrCreateClusterId(store, random, signal);
  if (id !== unopenedCopy) return await identityOfServed(id, deps, signal);
  for (;;) {
    const state = await readFinishedCopy(deps, signal);
    const identity = identityOf(state);
    if (state.phase === "served") {
      await writeClusterId(store, state.clusterId, signal);
      return identity;
    }
    if ((await deps.admit?.({ ...identity, state }, signal)) !== "provisional") {
      await writeCopyState(state, { ...state, phase: "served" }, deps, signal);
    } else if (state.isProvisional || (await writeCopyState(state, { ...state, isProvisional: true }, deps, signal))) return identity;
  }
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
