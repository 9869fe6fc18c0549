import { parseJson } from "../base/index.ts";
import type { CommittedEntry } from "../refs/index.ts";
import type { HookedPush } from "./hooked-push.ts";

/** A push of which hooks are to be notified. It is persisted until they are, and outlives the process that received the push. */
export interface OutboxEntry extends HookedPush {
  readonly id: string;
  /** The node that wrote the entry; "" on a standalone node. */
  readonly node: string;
  /** The generation after which the push may move refs that were not notified yet; 0 on a standalone node. */
  readonly base: number;
  /** Its writer renews this while the push is being committed. */
  readonly writtenAtMs: number;
  /** The time of the last delivery attempt; undefined if there was none, or if it was interrupted. */
  readonly toldAtMs?: number;
  /** The positions of the commands that were notified on inference, while the push may still be committed. Default: none. */
  readonly inferred?: readonly number[];
  /** The names of the listeners that have not been notified yet. */
  readonly listeners: readonly string[];
  /** Whether all refs in `commands` were updated. The entry is written before that is known. */
  readonly moved: boolean;
}

/** An entry that was listed. There may be very many, so each is read lazily. */
export interface PendingEntry {
  readonly id: string;
  /** Undefined if this process need not handle it, for example because it was delivered meanwhile. Errors: `corrupt`. */
  read(signal: AbortSignal): Promise<OutboxEntry | undefined>;
}

/** The commands of an entry that have moved their refs, or may have where that is not known. */
export interface AppliedCommands {
  readonly commands: OutboxEntry["commands"];
  /** Set if the push may still be committed, in a generation after this one. */
  readonly openAfter?: number;
}

/** Persists the pending hook notifications of a node's repositories. */
export interface Outbox {
  /** Durably writes an entry, replacing an older state of it. */
  put(entry: OutboxEntry, signal: AbortSignal): Promise<void>;
  /** Removes an entry. Succeeds if there is none. */
  remove(entry: OutboxEntry, signal: AbortSignal): Promise<void>;
  /** The entries that this process may have to deliver: its own, and those of processes that are gone. */
  pending(signal: AbortSignal): AsyncIterable<PendingEntry>;
  /** For an entry whose writer did not see its push to the end. */
  appliedCommands(entry: OutboxEntry, signal: AbortSignal): Promise<AppliedCommands>;
  /** Notes the commands that a push has applied, where the commit itself does not. Never rejects. */
  noteApplied?(entry: OutboxEntry): Promise<void>;
}

/** For the record that applies the commands in `moved`. Empty if the entry has none of them. */
export function committedEntry({ id, commands }: OutboxEntry, moved: ReadonlySet<unknown>): readonly CommittedEntry[] {
  const bits = new Uint8Array(Math.ceil(commands.length / 8));
  for (const [at, command] of commands.entries()) if (moved.has(command)) bits[at >> 3] = (bits[at >> 3] ?? 0) | (1 << (at & 7));
  return bits.some(Boolean) ? [{ id, moved: bits }] : [];
}

/** The inverse of `committedEntry`. */
export function committedCommands({ commands }: OutboxEntry, { moved }: CommittedEntry): OutboxEntry["commands"] {
  return commands.filter((_, at) => ((moved[at >> 3] ?? 0) & (1 << (at & 7))) !== 0);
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

/** Every release reads an entry of this size from the store. */
export const maxNoticeBytes = 64 * 1024 ** 2;
/** Leaves room for the other fields. */
const maxCommandBytes = maxNoticeBytes - 4 * 1024 ** 2;

/** Splits the commands of a push or an import so that each part fits into an entry. There is at least one part. */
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
