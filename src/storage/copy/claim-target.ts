import { CodedError, randomHex } from "../../base/index.ts";
import { clusterIdKey, isStoreKey, listPages, type ObjectStore } from "../../objectstore/index.ts";
import { checkpointsPrefix, idByteCount, leasesPrefix, repositoriesPrefix } from "../records/keys.ts";
import { readClusterId, reserveForCopy, unopenedCopy } from "../records/recorded-id.ts";
import { type RecordedCopyState, readCopyState, writeCopyState } from "./copy-state.ts";
import { hasRunningNode } from "./heartbeats.ts";
import { hasPrefix } from "./listing.ts";
import { checkLayout } from "./other-layout.ts";
import { type CopyDeps, takenOver } from "./pass.ts";
import { checkNotDiverged } from "./repository-copier.ts";
import { identityOfServed } from "./store-identity.ts";
import { fenceWaitMs } from "./write-fence.ts";

/** Keys that belong to the nodes which run on one store. */
export const transientPrefixes: readonly string[] = ["probe/", leasesPrefix, checkpointsPrefix];

/** The cluster in the source. Both ids are "" if its `cluster-id` was never copied. */
export interface SourceIdentity {
  readonly clusterId: string;
  readonly originId: string;
  /** Whether it is a copy on which no node has started, such as a backup. */
  readonly isUnopened?: boolean;
}

/** Errors: `failed_precondition` if the source holds no cluster, or is a copy of which no pass has finished. */
export async function identifySource(deps: Omit<CopyDeps, "target">, signal: AbortSignal): Promise<SourceIdentity> {
  const chain = { ...deps, store: deps.source };
  const id = await readClusterId(deps.source, signal);
  if (id === undefined) {
    if (await hasPrefix(deps.source, repositoriesPrefix, signal)) return { clusterId: "", originId: "" };
    throw refusal("the source holds no cluster", deps.source);
  }
  if (id !== unopenedCopy) return await identityOfServed(id, chain, signal);
  const state = await readCopyState(chain, signal);
  if (!state?.hasFinished) throw refusal("the source is an unfinished copy; finish that copy first", deps.source);
  return { clusterId: state.clusterId, originId: state.originId, isUnopened: state.phase !== "served" && !state.isProvisional };
}

/** The target's state; undefined if no pass has begun. Changes no data. Errors: `failed_precondition`, `cluster_mismatch`. */
export async function inspectTarget(source: SourceIdentity, deps: CopyDeps, signal: AbortSignal): Promise<RecordedCopyState | undefined> {
  const { target } = deps;
  const chain = { ...deps, store: target };
  const id = await readClusterId(target, signal);
  const state = id === unopenedCopy ? await readCopyState(chain, signal) : undefined;
  const identity = id === undefined || id === unopenedCopy ? state : await identityOfServed(id, chain, signal);
  if (!identity) {
    const key = await firstForeignKey(target, signal);
    if (key !== undefined)
      throw refusal("the target is not empty, and gitaly store copy did not make it; copy to an empty store", target, { key });
    return undefined;
  }
  if (source.originId === "" ? state?.sourceId !== "" : identity.originId !== source.originId) {
    throw new CodedError("cluster_mismatch", "the target belongs to another cluster; copy to an empty store", {
      store: target.description,
      theirs: identity.originId,
      ours: source.originId,
    });
  }
  if (identity.clusterId === source.clusterId) {
    throw refusal("the target is the source itself, or a copy that another tool made; copy to an empty store", target);
  }
  if (!state || state.phase === "served")
    throw refusal("nodes serve the target, or have served it; a move to it is complete, and any other copy needs an empty store", target);
  if (state.isProvisional && (await hasRunningNode(chain, fenceWaitMs, signal))) {
    throw refusal("nodes serve the target; if it is a backup, stop them before a client writes to it, and copy again", target);
  }
  await checkLayout(target, signal);
  await checkNotDiverged(deps, comparableSince(state, source), signal);
  return state;
}

/** Marks the target as being copied to, so that no node starts on it. Errors: `conflict` if a node or another pass was faster. */
export async function claimTarget(
  before: RecordedCopyState | undefined,
  source: SourceIdentity,
  startedAtMs: number,
  deps: CopyDeps,
  signal: AbortSignal,
): Promise<RecordedCopyState> {
  if (!before && !(await reserveForCopy(deps.target, signal))) throw takenOver();
  const clusterId = before?.clusterId ?? randomHex(deps.random, idByteCount);
  const state = {
    phase: "copying",
    clusterId,
    originId: source.originId || clusterId,
    sourceId: source.clusterId,
    currentAtMs: before ? comparableSince(before, source) : startedAtMs,
    hasFinished: before?.hasFinished ?? false,
    isClean: false,
    isRestore: source.isUnopened === true,
  } as const;
  const claimed = await writeCopyState(before, state, { ...deps, store: deps.target }, signal);
  if (!claimed) throw takenOver();
  return claimed;
}

/** The modification times of another source say nothing about what was copied. */
function comparableSince(state: RecordedCopyState, source: SourceIdentity): number {
  return source.clusterId !== "" && state.sourceId === source.clusterId ? state.currentAtMs : 0;
}

async function firstForeignKey(store: ObjectStore, signal: AbortSignal): Promise<string | undefined> {
  for await (const { objects, prefixes } of listPages(store, { prefix: "", delimiter: "/" }, signal)) {
    const key = objects.find((object) => object.key !== clusterIdKey && isStoreKey(object.key))?.key;
    const found = key ?? prefixes.find((prefix) => !transientPrefixes.includes(prefix));
    if (found !== undefined) return found;
  }
  return undefined;
}

function refusal(message: string, store: ObjectStore, fields: Readonly<Record<string, string>> = {}): CodedError {
  return new CodedError("failed_precondition", message, { store: store.description, ...fields });
}
