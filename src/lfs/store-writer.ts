import { createHash } from "node:crypto";
import { unlink } from "node:fs/promises";
import { CodedError } from "../base/index.ts";
import type { LfsStore } from "./lfs-store.ts";
import type { Pointer } from "./messages.ts";
import type { UploadSpool } from "./upload-spool.ts";

/** Lookups that run at once. Each is a request to the store. */
const maxConcurrentLookups = 16;

/** The ids among `oids` whose objects the store lacks. */
export async function missingObjects(lfsStore: LfsStore, oids: readonly string[], signal: AbortSignal): Promise<readonly string[]> {
  const missing: string[] = [];
  for (let at = 0; at < oids.length; at += maxConcurrentLookups) {
    const part = oids.slice(at, at + maxConcurrentLookups);
    const found = await Promise.all(part.map((oid) => lfsStore.find(oid, signal)));
    missing.push(...part.filter((_, index) => !found[index]));
  }
  return missing;
}

/** Verifies and stores an object. Errors: those of `UploadSpool.receive` and `LfsStore.put`. */
export async function storeObject(
  spool: UploadSpool,
  lfsStore: LfsStore,
  { oid, size: sizeBytes }: Pointer,
  content: AsyncIterable<Uint8Array>,
  signal: AbortSignal,
): Promise<void> {
  await spool.checkFreeSpace(sizeBytes);
  const file = await spool.receive({ lfsStoreId: lfsStore.id, oid, sizeBytes }, content, signal);
  try {
    await lfsStore.put(oid, { file, sizeBytes }, signal);
  } finally {
    await unlink(file).catch(() => {});
  }
}

/** Copies an object, unless `source` lacks it or `target` has it. Errors: `corrupt`, those of `storeObject`. */
export async function copyObject(spool: UploadSpool, source: LfsStore, target: LfsStore, oid: string, signal: AbortSignal): Promise<void> {
  if (await target.find(oid, signal)) return;
  const found = await source.find(oid, signal);
  await using stream = found && (await source.store.open(found.key, signal));
  if (!stream) return;
  await storeObject(spool, target, { oid, size: stream.sizeBytes }, stream.body, signal).catch((error: unknown) => {
    throw CodedError.is(error, "invalid_argument") ? damagedObject(oid) : error;
  });
}

/**
 * Streams the whole content of an LFS object. Withholds the last chunk until the digest matches, so that a damaged object never arrives
 * complete.
 */
export async function* verifiedContent(body: AsyncIterable<Uint8Array>, oid: string, sizeBytes: number): AsyncGenerator<Uint8Array> {
  const hash = createHash("sha256");
  let received = 0;
  for await (const chunk of body) {
    hash.update(chunk);
    received += chunk.length;
    if (received === sizeBytes && hash.copy().digest("hex") !== oid) throw damagedObject(oid);
    yield chunk;
  }
}

/** The error for an LFS object whose stored content does not match its id. */
export function damagedObject(oid: string): CodedError {
  return new CodedError(
    "corrupt",
    "the server's copy of this LFS object is damaged; an operator must replace it, see gitaly repo fsck --content",
    { oid },
  );
}
