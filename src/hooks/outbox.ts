import { parseJson } from "../base/index.ts";
import type { HookedPush } from "./hooked-push.ts";

/** A push of which hooks are to be notified. It is persisted until they are, and outlives the process that received the push. */
export interface OutboxEntry extends HookedPush {
  readonly id: string;
  /** The node that wrote the entry; "" on a standalone node. */
  readonly node: string;
  /** The generation that the push builds on; 0 on a standalone node. */
  readonly base: number;
  readonly writtenAtMs: number;
  /** The time of the last delivery attempt; undefined if there was none, or if it was interrupted. */
  readonly toldAtMs?: number;
  /** The names of the listeners that have not been notified yet. */
  readonly listeners: readonly string[];
  /** Whether all refs in `commands` were updated. The entry is written before that is known. */
  readonly moved: boolean;
}

/** Reads a pending entry. Undefined if this process need not handle it, for example because it was delivered meanwhile. */
export type ReadOutboxEntry = (signal: AbortSignal) => Promise<OutboxEntry | undefined>;

/** Persists the pending hook notifications of a node's repositories. */
export interface Outbox {
  /** Durably writes an entry, replacing an older state of it. */
  put(entry: OutboxEntry, signal: AbortSignal): Promise<void>;
  /** Removes an entry. Succeeds if there is none. */
  remove(entry: OutboxEntry, signal: AbortSignal): Promise<void>;
  /**
   * The entries that this process must deliver: its own that are not in flight, and those of processes that died. There may be very many,
   * so each is read lazily.
   */
  pending(isInFlight: (id: string) => boolean, signal: AbortSignal): AsyncIterable<ReadOutboxEntry>;
  /** The commands of an entry whose refs were updated; undefined if that is not certain yet. */
  appliedCommands(entry: OutboxEntry, signal: AbortSignal): Promise<OutboxEntry["commands"] | undefined>;
}

/** Parses an entry from its JSON. Undefined if it is damaged. */
export function parseOutboxEntry(text: string): OutboxEntry | undefined {
  const entry = parseJson(text) as Partial<OutboxEntry> | null | undefined;
  const isValid =
    [entry?.id, entry?.node].every((value) => typeof value === "string") &&
    typeof entry?.repository?.relativePath === "string" &&
    typeof entry.repository.storageName === "string" &&
    typeof entry.caller?.user === "string" &&
    [entry.commands, entry.listeners, entry.pushOptions].every(Array.isArray);
  return isValid ? (entry as OutboxEntry) : undefined;
}

/** Nodes read no larger notice from the store. */
export const maxNoticeBytes = 64 * 1024 ** 2;
/** Leaves room for the other fields. */
const maxCommandBytes = maxNoticeBytes - 4 * 1024 ** 2;

/** Splits the commands of a push or an import so that each part fits into a notice. There is at least one part. */
export function splitForNotices(commands: OutboxEntry["commands"]): readonly OutboxEntry["commands"][] {
  const parts: OutboxEntry["commands"][] = [];
  let [start, bytes] = [0, 0];
  for (const [index, { ref, oldOid }] of commands.entries()) {
    // In JSON, a byte of a ref name takes at most two.
    const size = 2 * (ref.length + oldOid.length) + 36;
    if (bytes + size > maxCommandBytes) {
      parts.push(commands.slice(start, index));
      [start, bytes] = [index, 0];
    }
    bytes += size;
  }
  return [...parts, commands.slice(start)];
}
