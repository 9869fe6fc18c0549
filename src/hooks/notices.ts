import { parseJson } from "../base/index.ts";
import type { HookedPush } from "./hooked-push.ts";

/** A push that hooks are to hear of. It is kept until they have, beyond the life of the process that took the push. */
export interface Notice extends HookedPush {
  readonly id: string;
  /** The node that wrote the notice; "" on a plain disk. */
  readonly node: string;
  /** The generation that the push builds on; 0 on a plain disk. */
  readonly base: number;
  readonly writtenAtMs: number;
  /** When they were told last; undefined if they never were, or if that was cut short. */
  readonly toldAtMs?: number;
  /** The names of those who have not heard of it. */
  readonly listeners: readonly string[];
  /** Whether all refs in `commands` have moved. The notice is written before that is known. */
  readonly moved: boolean;
}

/** Reads a notice that was left. Undefined if this process need not look after it, for example because its hooks have heard meanwhile. */
export type ReadNotice = (signal: AbortSignal) => Promise<Notice | undefined>;

/** Keeps the notices of a node's repositories. */
export interface NoticeShelf {
  /** Makes a notice durable, in the place of an older state of it. */
  put(notice: Notice, signal: AbortSignal): Promise<void>;
  /** Removes a notice. Resolves also if there is none. */
  remove(notice: Notice, signal: AbortSignal): Promise<void>;
  /**
   * The notices that this process must look after: those that it has left itself and does not attend to now, and those of processes that died.
   * There may be very many, so each is read only when its turn comes.
   */
  left(isAttended: (id: string) => boolean, signal: AbortSignal): AsyncIterable<ReadNotice>;
  /** The commands of a notice whose refs have moved; undefined if that is not certain yet. */
  moved(notice: Notice, signal: AbortSignal): Promise<Notice["commands"] | undefined>;
}

/** Reads a notice from its JSON. Undefined if it is damaged. */
export function parseNotice(text: string): Notice | undefined {
  const notice = parseJson(text) as Partial<Notice> | null | undefined;
  const isWhole =
    [notice?.id, notice?.node].every((value) => typeof value === "string") &&
    typeof notice?.repository?.relativePath === "string" &&
    typeof notice.repository.storageName === "string" &&
    typeof notice.caller?.user === "string" &&
    [notice.commands, notice.listeners, notice.pushOptions].every(Array.isArray);
  return isWhole ? (notice as Notice) : undefined;
}

/** Nodes read no larger notice from the store. */
export const maxNoticeBytes = 64 * 1024 ** 2;
/** Leaves room for the other fields. */
const maxCommandBytes = maxNoticeBytes - 4 * 1024 ** 2;

/** Splits the commands of a push or an import so that each part fits into a notice. There is at least one part. */
export function splitForNotices(commands: Notice["commands"]): readonly Notice["commands"][] {
  const parts: Notice["commands"][] = [];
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
