import { CodedError, parseJson } from "../../base/index.ts";
import { findObject, type StoreDeps } from "../../objectstore/index.ts";
import { ifDamaged } from "../records/damage-error.ts";
import { copyStatePrefix, isId } from "../records/keys.ts";
import { type ChainRecord, RecordChain } from "../records/record-chain.ts";

const phases = ["copying", "finished", "served"] as const;

/** What a store that `copyStore` made records about itself. */
export interface CopyState {
  /** `served` is final. */
  readonly phase: (typeof phases)[number];
  /** The cluster id that nodes on this copy use. */
  readonly clusterId: string;
  /** The cluster id of the store from which this one descends, through any number of copies. */
  readonly originId: string;
  /** The cluster id of the last pass's source; "" if it had none. */
  readonly sourceId: string;
  /** Whatever the source changed before this time, on its own clock, has been copied or is absent here. */
  readonly currentAtMs: number;
  /** Whether any pass has finished. */
  readonly hasFinished: boolean;
  /** Whether the last pass finished and found no damage. */
  readonly isClean: boolean;
  /** Whether the last pass completed a move: its source was marked, and took no more writes. */
  readonly isMove?: boolean;
  /** Whether no node had opened the last pass's source, as in a restore from a backup. */
  readonly isRestore?: boolean;
  /** In phase `finished`: nodes have started on the copy since the last pass, but no client has written to it. */
  readonly isProvisional?: boolean;
  /** In phase `served`: nodes collect no garbage by themselves before this time. */
  readonly keepsGarbageUntilMs?: number;
}

/** A state, and the record that the next state must follow. */
export interface RecordedCopyState extends CopyState {
  readonly record: ChainRecord;
}

/** The store's current state as a copy; undefined if it has none. Errors: `store_unavailable`, `corrupt`. */
export async function readCopyState(deps: StoreDeps, signal: AbortSignal): Promise<RecordedCopyState | undefined> {
  const damaged = () =>
    new CodedError(
      "corrupt",
      "the state of a store copy is damaged; to use the copy, delete its cluster-id and copy it to an empty store",
      { store: deps.store.description, key: copyStatePrefix },
    );
  const record = await new RecordChain(copyStatePrefix, deps).newest(signal).catch((error: unknown) => {
    throw CodedError.is(error, "corrupt") ? damaged() : error;
  });
  if (!record) return undefined;
  const state = parseJson(record.body);
  if (!isCopyState(state)) throw damaged();
  return { ...state, record };
}

/** Replaces the state `before`, atomically. Undefined if another process replaced it first. Errors: `store_unavailable`, `outcome_unknown`. */
export async function writeCopyState(
  before: RecordedCopyState | undefined,
  state: CopyState,
  deps: StoreDeps,
  signal: AbortSignal,
): Promise<RecordedCopyState | undefined> {
  const body = JSON.stringify({ ...state, record: undefined });
  const record = await new RecordChain(copyStatePrefix, deps).appendAfter(before?.record.n ?? 0, body, signal);
  return record && { ...state, record };
}

/** Whether no other process has replaced this state. */
export async function isCurrentState({ record }: RecordedCopyState, deps: StoreDeps, signal: AbortSignal): Promise<boolean> {
  return (await new RecordChain(copyStatePrefix, deps).read(record.n + 1, signal)) === undefined;
}

/** How a copy has been updated since its first pass finished. Times are on the store's clock. */
export interface CopyHistory {
  /** The number of later passes. One that was interrupted counts half. */
  readonly updates: number;
  readonly firstFinishedAtMs: number;
  readonly lastFinishedAtMs: number;
}

/** Derived from the records alone, so that it covers the passes of earlier releases. Errors: `store_unavailable`. */
export async function readCopyHistory({ record }: RecordedCopyState, deps: StoreDeps, signal: AbortSignal): Promise<CopyHistory> {
  const chain = new RecordChain(copyStatePrefix, deps);
  const hasFinished = async (n: number) => {
    const state = parseJson((await chain.read(n, signal).catch(ifDamaged(undefined)))?.body ?? "");
    return isCopyState(state) && state.hasFinished;
  };
  let first = 1;
  while (first < record.n && !(await hasFinished(first))) first++;
  const writtenAtMs = async (n: number) => (await findObject(deps.store, chain.keyOf(n), signal))?.lastModifiedMs ?? deps.clock.now();
  return { updates: (record.n - first) / 2, firstFinishedAtMs: await writtenAtMs(first), lastFinishedAtMs: await writtenAtMs(record.n) };
}

function isCopyState(value: unknown): value is CopyState {
  const { phase, clusterId, originId, sourceId, currentAtMs, hasFinished, isClean } = (value ?? {}) as Record<string, unknown>;
  return (
    phases.some((known) => known === phase) &&
    [clusterId, originId].every((id) => typeof id === "string" && isId(id)) &&
    typeof sourceId === "string" &&
    typeof currentAtMs === "number" &&
    typeof hasFinished === "boolean" &&
    typeof isClean === "boolean"
  );
}
