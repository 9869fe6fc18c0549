import { type Clock, CodedError, type Random } from "../../base/index.ts";

/** Bytes in memory, or a local file whose size the caller knows. The file must not change until the call ends. */
export type PutBody = Uint8Array | { readonly file: string; readonly sizeBytes: number };

/**
 * The outcome of a create-only write.
 *
 * - `created`: this call created the object; it is durable.
 * - `occupied`: the key already had an object. An earlier attempt of this caller may have written it.
 * - `unknown`: the object may exist now, appear later, or never exist. `detail` has the cause, the remedy if one is known, and the store's
 * response. `refused` is true if the store refused the request (for example 403 or 501). `pauseMs` is the minimum delay before a retry, if
 * the store is overloaded.
 */
export type CreateResult =
  | { readonly outcome: "created" }
  | { readonly outcome: "occupied" }
  | { readonly outcome: "unknown"; readonly detail: string; readonly refused: boolean; readonly pauseMs?: number };

/** The bytes of an object from `from` up to `to` (exclusive). If `to` is omitted or beyond the object's end: to its end. */
export interface ByteRange {
  readonly from: number;
  readonly to?: number;
}

/** An open object. It holds a connection until its opener disposes it, read or unread. */
export interface ObjectStream extends AsyncDisposable {
  /** The size of the whole object, as the store reported it. The body may still end early. */
  readonly sizeBytes: number;
  /** True if the store sends the whole object, from which `body` cuts the range. */
  readonly ignoredRange?: boolean | undefined;
  /** Can be read once. Throws `store_unavailable` if the transfer breaks. */
  readonly body: AsyncIterable<Uint8Array>;
}

/** A presigned request, which a client sends directly to the store without credentials of its own. */
export interface SignedRequest {
  readonly url: string;
  /** Headers that the client must send with it. */
  readonly headers: Readonly<Record<string, string>>;
  /** Set if it expires earlier than requested, because the credentials that signed it do. */
  readonly expiresInMs?: number;
}

/** What a signed upload may contain. */
export interface UploadContent {
  readonly sizeBytes: number;
  /** In hex. Only for stores that verify it. */
  readonly sha256?: string;
}

/**
 * Gives clients presigned access to single objects, bypassing the node. Anyone who knows a signed URL can use it until it expires, so only
 * the requesting client may see it.
 */
export interface DirectAccess {
  /** The largest object that one upload or one copy can write. */
  readonly maxBytes: number;

  /** Signs a download of the object. */
  signDownload(key: string, expiresInMs: number): Promise<SignedRequest>;

  /** Whether the store refuses an upload whose content does not match a signed SHA-256. Errors: `store_unavailable`. */
  checksContent(signal: AbortSignal): Promise<boolean>;

  /** Signs an upload. It is create-only: once the key has an object, the store refuses the upload. */
  signUpload(key: string, content: UploadContent, expiresInMs: number): Promise<SignedRequest>;

  /**
   * Copies an object of `sizeBytes` bytes inside the store, overwriting `to`. Resolves with false if `from` is absent. Errors:
   * `store_unavailable`.
   */
  copy(from: string, to: string, sizeBytes: number, signal: AbortSignal): Promise<boolean>;
}

export interface ListedObject {
  readonly key: string;
  readonly sizeBytes: number;
  readonly lastModifiedMs: number;
}

export interface ListRequest {
  /**
   * Lists only keys that start with this. It may end inside a segment, but must not be a folder's name without the slash: SeaweedFS then
   * lists that folder alone. If it is a whole key and `maxKeys` is 1, MinIO lists that key alone.
   */
  readonly prefix: string;
  /** The `next` of the previous page of the same request. */
  readonly continuation?: string | undefined;
  /** Maximum entries (objects plus prefixes) in the response: 1 to 1000, default 1000. */
  readonly maxKeys?: number;
  /** With "/", all keys that share a directory below `prefix` become one entry of `prefixes`. */
  readonly delimiter?: "/";
}

/**
 * Stores agree on one order only: keys of equal length in one folder are listed in byte order. Nothing is promised across folders, or
 * between a key and its extensions.
 */
export interface ListPage {
  readonly objects: readonly ListedObject[];
  /** Each ends in the delimiter. A store with real folders, such as SeaweedFS, may list one whose last object was deleted. */
  readonly prefixes: readonly string[];
  /** An opaque continuation token; undefined on the last page. The page that it leads to may be empty. */
  readonly next: string | undefined;
}

/**
 * Durable storage: one flat namespace of objects. It is strongly consistent: a read or list that is sent after a write was acknowledged
 * sees the write.
 *
 * **Keys** are segments joined by `/`, of `A-Z a-z 0-9 . _ % -`; a segment is 1 to 255 characters and does not start with a dot, a key has
 * at most 900. Anything else is `invalid_argument`. No key is also a directory of another (`a` and `a/b`).
 *
 * **Absent** (an undefined result) means exactly that the store said this key does not exist. A missing bucket or directory, a refusal, a
 * proxy's response, a broken connection: all are `store_unavailable`, never "absent".
 *
 * **Signals.** Every call ends soon after its signal aborts, with the signal's reason, and holds no resource afterwards.
 *
 * **Errors.** `store_unavailable` (with `fields.transient` if a retry may succeed, `fields.refused` if the store denies this process the
 * request, `fields.unauthenticated` if it does not accept its credentials, `fields.overloaded` if it throttles its callers, with `fields.pauseMs` if it says for how long, and `fields.answer` for its
 * response), `limit_exceeded` (the store is full, or the object is larger than the caller allows), `invalid_argument`. If the cause is a
 * mistake in the setup, the message names it and the remedy.
 */
export interface ObjectStore extends AsyncDisposable {
  /** The store's location, without credentials; for messages and logs. */
  readonly description: string;

  /** The time of the fastest recent request. Unlike an average, it hardly grows when this node is busy. */
  readonly latencyMs?: number | undefined;

  /** Why the last request failed; "" if it succeeded. For diagnostics only. */
  readonly lastError?: string;

  /**
   * Returns why this process cannot reach the store; "" if it can, even if the store is overloaded. Sends a small request that bypasses all
   * queues, unless the store has responded within `maxAgeMs`. Undefined if the probe was inconclusive. Never rejects.
   */
  probe?(maxAgeMs: number, signal: AbortSignal): Promise<string | undefined>;

  /** Undefined if clients cannot reach the store directly. */
  readonly direct?: DirectAccess | undefined;

  /** Reads the whole object. Errors: `limit_exceeded` if it is larger than `maxBytes`; no more than that is buffered. */
  get(key: string, maxBytes: number, signal: AbortSignal): Promise<Uint8Array | undefined>;

  /**
   * Opens the object, or a range of it, as a stream. `signal` also ends the stream. Errors: `invalid_argument` if the range starts beyond
   * the object's end.
   */
  open(key: string, signal: AbortSignal, range?: ByteRange): Promise<ObjectStream | undefined>;

  /**
   * Writes or overwrites an object. It is durable when the call resolves. After a rejection, the key has the old object, the new one, or
   * none; never a partial one.
   */
  put(key: string, body: PutBody, signal: AbortSignal): Promise<void>;

  /**
   * Writes an object only if the key has none, atomically: of all calls for one key, from any process, at most one is ever applied.
   * Sends at most one request. Resolves `unknown` if the outcome is not certain, also if the signal aborts after the request was sent. A rejection
   * means that nothing was applied and nothing will be.
   */
  createIfAbsent(key: string, body: Uint8Array, signal: AbortSignal): Promise<CreateResult>;

  /** One page of keys. Only the last page has fewer than `maxKeys` entries. */
  list(request: ListRequest, signal: AbortSignal): Promise<ListPage>;

  /** Deletes the object. Succeeds if there is none. */
  delete(key: string, signal: AbortSignal): Promise<void>;

  /** Removes the leftovers of uploads that were interrupted long ago, for example because their node was killed. Returns their number. */
  removeStaleUploads?(signal: AbortSignal): Promise<number>;

  /**
   * Writes and deletes an empty object at an unused key, and returns the feature of the bucket that keeps it recoverable, if any. Unlike
   * reading the bucket's settings, that needs no further permission.
   */
  probeRecovery?(key: string, signal: AbortSignal): Promise<RecoveryFeature | undefined>;
}

/** A feature of a bucket that keeps deleted objects. */
export type RecoveryFeature = "versioning" | "soft delete";

/** A store, with the time and randomness that retries and unique keys need. */
export interface StoreDeps {
  readonly store: ObjectStore;
  readonly clock: Clock;
  readonly random: Random;
}

const keyPattern = /^[A-Za-z0-9_%-][A-Za-z0-9._%-]{0,254}(?:\/[A-Za-z0-9_%-][A-Za-z0-9._%-]{0,254})*$/;
const prefixPattern = /^[A-Za-z0-9._%/-]*$/;
const maxKeyLength = 900;

/** Whether a key follows the rules of `ObjectStore`. */
export function isStoreKey(key: string): boolean {
  return key.length <= maxKeyLength && keyPattern.test(key);
}

/** Throws `invalid_argument` for a key that breaks the rules of `ObjectStore`. A slot that was copied from a directory as a file passes. */
export function checkStoreKey(key: string): void {
  if (!isStoreKey(key) && !isStoreKey(withoutFanOut(key))) {
    throw new CodedError("invalid_argument", "not a key of the object store", { key: key.slice(0, 100) });
  }
}

/** Throws `invalid_argument` for a range that is empty or has non-integer bounds. */
export function checkRange({ from, to = Number.MAX_SAFE_INTEGER }: ByteRange): void {
  if (Number.isSafeInteger(from) && Number.isSafeInteger(to) && from >= 0 && from < to) return;
  throw new CodedError("invalid_argument", "not a range of bytes", { from, to });
}

/** Throws `invalid_argument` if the range starts beyond the end of an object of this size. */
export function checkRangeStart(key: string, { from, to }: ByteRange, sizeBytes: number): void {
  if (from < sizeBytes || (from === 0 && to === undefined)) return;
  throw new CodedError("invalid_argument", "the range starts beyond the end of the object", { key, from, sizeBytes });
}

/** Throws `invalid_argument` for a list request that breaks the rules of `ObjectStore`; returns its `maxKeys`. */
export function checkListRequest(request: ListRequest): number {
  const { prefix, maxKeys = 1000 } = request;
  if (prefix.length > maxKeyLength || !prefixPattern.test(prefix) || !Number.isInteger(maxKeys) || maxKeys < 1 || maxKeys > 1000) {
    throw new CodedError("invalid_argument", "not a list request of the object store", { prefix: prefix.slice(0, 100), maxKeys });
  }
  return maxKeys;
}

/** The inverse of `fannedOutKey`. Any other key is returned as it is. */
export function withoutFanOut(key: string): string {
  return key.replace(/(^|\/)([0-9a-f]{10})\+\/([0-9a-f]{2})\+\/([0-9a-f]{2})$/, "$1$2$3$4");
}

/** The key of the cluster's id. It identifies the store, and every store in use has it. */
export const clusterIdKey = "cluster-id";
