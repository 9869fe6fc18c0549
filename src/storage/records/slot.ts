import { backoffMs, CodedError, withJitter } from "../../base/index.ts";
import type { StoreDeps } from "../../objectstore/index.ts";
import type { Generation, Lease } from "./generation.ts";
import type { GenerationDraft } from "./generation-codec.ts";
import { brokenChain, type GenerationReader } from "./generation-reader.ts";
import { encodeRepositoryPath, slotKey } from "./keys.ts";

const initialBackoffMs = 50;
const maxBackoffMs = 1000;

/** What a slot write owes to the holders of read leases. */
export interface SlotLeases {
  /** Resolves when none of `holders` serves generation `n` from memory. Errors: `store_unavailable`, the signal's reason. */
  clearHolders(path: string, n: number, holders: readonly Lease[], signal: AbortSignal): Promise<void>;
  /** Call this before the record is sent, and the result once the write has ended. */
  expectGrant(generation: Generation): (isWon: boolean) => void;
}

export interface SlotDeps extends StoreDeps {
  readonly leases: SlotLeases;
  readonly reader: GenerationReader;
  /** Called with each generation that this node has written, and the newest one that it knew before. Must not throw. */
  readonly onWritten?: (generation: Generation, previous: Generation | undefined) => void;
}

/** A record ready for its slot. */
export interface SlotRecord {
  readonly bytes: Uint8Array;
  readonly generation: Generation;
  /** The holders that the previous generation names. */
  readonly baseHolders: readonly Lease[];
}

/** Encodes a record that every live node can read. Errors: `limit_exceeded`. */
export type RecordEncoder = (draft: GenerationDraft) => SlotRecord;

/**
 * The outcome of a slot write. `won` and `lost` (with the winner's record) are final. `refused` means that the record is not in the store
 * and never will be. `unresolved` means that the signal aborted first: the record may be in the store or still in flight.
 */
export type SlotOutcome =
  | { readonly outcome: "won" }
  | { readonly outcome: "lost"; readonly record: Generation }
  | { readonly outcome: "refused"; readonly error: unknown }
  | { readonly outcome: "unresolved"; readonly error: unknown };

/**
 * Clears the holders of the previous generation, then tries to write a record to its slot until the slot's owner is known. After any
 * outcome but "created" it reads the slot, which may hold this very record: an earlier attempt may have written it although its response
 * was lost. While the slot is empty or unreadable, it retries with the same bytes and slot. Never rejects.
 */
export async function fillSlot(deps: SlotDeps, record: SlotRecord, signal: AbortSignal): Promise<SlotOutcome> {
  const { generation, baseHolders } = record;
  const previous = deps.reader.known(generation.path);
  try {
    if (baseHolders.length > 0) await deps.leases.clearHolders(generation.path, generation.n - 1, baseHolders, signal);
  } catch (error) {
    return { outcome: "refused", error };
  }
  const onEnded = deps.leases.expectGrant(generation);
  const result = await writeUntilResolved(deps, record, signal);
  onEnded(result.outcome === "won");
  if (result.outcome === "won") deps.onWritten?.(generation, previous);
  return result;
}

async function writeUntilResolved(deps: SlotDeps, record: SlotRecord, signal: AbortSignal): Promise<SlotOutcome> {
  const { path, n } = record.generation;
  const key = slotKey(encodeRepositoryPath(path), n);
  let sent = false;
  for (let attempt = 1; ; attempt++) {
    let retryAfterMs = 0;
    try {
      const result = await deps.store.createIfAbsent(key, record.bytes, signal);
      if (result.outcome === "created") return { outcome: "won" };
      sent = true;
      if (result.outcome === "unknown") retryAfterMs = result.pauseMs ?? 0;
    } catch (error) {
      if (!sent) return { outcome: "refused", error };
    }
    try {
      const owner = await deps.reader.slot(path, n, signal);
      if (owner) return outcomeOf(record.generation, owner);
    } catch (error) {
      // This node can read its own records, so another writer has the slot.
      if (CodedError.is(error, "failed_precondition")) return { outcome: "refused", error };
      if (!CodedError.is(error, "store_unavailable")) return { outcome: "unresolved", error };
    }
    try {
      await deps.clock.sleep(
        retryAfterMs + withJitter(backoffMs(attempt, initialBackoffMs, maxBackoffMs), "centered", deps.random),
        signal,
      );
    } catch (error) {
      return { outcome: "unresolved", error };
    }
  }
}

function outcomeOf(own: Generation, owner: Generation): SlotOutcome {
  if (owner.txid === own.txid) return { outcome: "won" };
  if (owner.parentDigest !== own.parentDigest) return { outcome: "refused", error: brokenChain(own.path, own.n) };
  return { outcome: "lost", record: owner };
}
