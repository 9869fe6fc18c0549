import { type Clock, CodedError, type Random, randomHex } from "../base/index.ts";
import { isObjectTooLarge } from "../objectstore/index.ts";
import { type ChainRecord, maxNewChainRecordBytes } from "../storage/index.ts";
import type { LfsStore } from "./lfs-store.ts";
import type { LockMessage } from "./messages.ts";

/** Maximum locks of one repository. */
const maxLocks = 10_000;
const maxPage = 1000;

export interface LocksDeps {
  readonly clock: Clock;
  readonly random: Random;
}

/** A page of locks, ordered by id. */
export interface LockPage {
  readonly locks: readonly LockMessage[];
  readonly next: string | undefined;
}

export interface LockQuery {
  readonly path?: string | undefined;
  readonly id?: string | undefined;
  /** The id of the last lock of the previous page. */
  readonly cursor?: string | undefined;
  readonly limit?: number | undefined;
}

/** The result of a lock request: a new lock, or the path's existing one. */
export interface LockResult {
  readonly created: boolean;
  readonly lock: LockMessage;
}

/** Locks a path. Errors: `limit_exceeded`, `outcome_unknown`. */
export async function createLock(
  lfsStore: LfsStore,
  path: string,
  owner: string,
  { clock, random }: LocksDeps,
  signal: AbortSignal,
): Promise<LockResult> {
  const lock = { id: randomHex(random, 16), path, locked_at: new Date(clock.now()).toISOString(), owner: { name: owner } };
  return await change<LockResult>(lfsStore, signal, (locks) => {
    const other = locks.find((held) => held.path === path);
    if (other) return { result: { created: false, lock: other } };
    if (locks.length >= maxLocks)
      throw new CodedError("limit_exceeded", `the repository has too many locks: it may have ${maxLocks}`, { maxLocks });
    return { locks: [...locks, lock], result: { created: true, lock } };
  });
}

/** Removes a lock. Errors: `not_found`, `permission_denied` if it has another owner and `force` is false, `outcome_unknown`. */
export async function removeLock(
  lfsStore: LfsStore,
  id: string,
  { owner, force }: { readonly owner: string; readonly force: boolean },
  signal: AbortSignal,
): Promise<LockMessage> {
  return await change(lfsStore, signal, (locks) => {
    const lock = locks.find((held) => held.id === id);
    if (!lock) throw new CodedError("not_found", "there is no such lock; it may have been removed", { id });
    if (lock.owner.name !== owner && !force) {
      throw new CodedError("permission_denied", "the lock belongs to another user; git lfs unlock --force removes it", { id });
    }
    return { locks: locks.filter((held) => held !== lock), result: lock };
  });
}

/** Lists the locks that match. */
export async function listLocks(lfsStore: LfsStore, { path, id, cursor = "", limit }: LockQuery, signal: AbortSignal): Promise<LockPage> {
  const matching = decode(await lfsStore.locks.newest(signal))
    .filter((lock) => (path === undefined || lock.path === path) && (id === undefined || lock.id === id) && lock.id > cursor)
    .sort((a, b) => (a.id < b.id ? -1 : 1));
  const count = Math.min(limit || maxPage, maxPage);
  const locks = matching.slice(0, count);
  return { locks, next: matching.length > count ? locks.at(-1)?.id : undefined };
}

/** Applies a change to the newest locks, retrying until no concurrent writer conflicts. */
async function change<T>(
  { locks: chain }: LfsStore,
  signal: AbortSignal,
  decide: (locks: readonly LockMessage[]) => { readonly locks?: readonly LockMessage[]; readonly result: T },
): Promise<T> {
  for (;;) {
    const newest = await chain.newest(signal);
    const { locks, result } = decide(decode(newest));
    if (!locks || (await chain.append(newest, JSON.stringify(locks), signal).catch(explainTooLarge))) return result;
  }
}

function explainTooLarge(error: unknown): never {
  if (!isObjectTooLarge(error)) throw error;
  const message = `the locks of a repository may take at most ${maxNewChainRecordBytes} bytes; unlock some files first`;
  throw new CodedError("limit_exceeded", message, error.fields);
}

function decode(record: ChainRecord | undefined): readonly LockMessage[] {
  return record ? (JSON.parse(record.body) as LockMessage[]) : [];
}
