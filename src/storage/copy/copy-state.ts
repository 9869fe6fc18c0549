import { CodedError, parseJson } from "../../base/index.ts";
import type { StoreDeps } from "../../objectstore/index.ts";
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
