import { type ByteString, CodedError } from "../../../base/index.ts";
import { mapAhead, openObject } from "../../../operations/read/index.ts";
import type { RepositoryVersion } from "../../../repository/index.ts";
import { chunkedAsync } from "../chunked.ts";
import { dataMessages } from "../smart-http/byte-messages.ts";

/** An item of a blob list: a blob, or a continuation of the previous one. */
interface BlobItem {
  readonly oid?: string;
  readonly size?: string;
  readonly data?: Uint8Array;
  readonly path?: Buffer;
}

const overheadBytes = 96;

/** The blobs in groups that fit into a message, each truncated to `limitBytes` unless that is negative. */
export function blobItems(
  version: RepositoryVersion,
  blobs: AsyncIterable<{ readonly oid: string; readonly path?: ByteString }>,
  limitBytes: number,
  signal: AbortSignal,
): AsyncGenerator<BlobItem[]> {
  const opened = mapAhead(blobs, async ({ oid, path }) => {
    const object = await openObject(version, oid, limitBytes, signal);
    if (!object) throw new CodedError("corrupt", "git does not find an object that it listed", { oid });
    return { object, ...(path ? { path: Buffer.from(path, "latin1") } : {}) };
  });
  const items = (async function* (): AsyncGenerator<BlobItem> {
    for await (const { object, ...withPath } of opened) {
      let head: BlobItem | undefined = { oid: object.oid, size: String(object.sizeBytes) };
      for await (const { data } of dataMessages(object.chunks)) {
        yield { ...head, data, ...withPath };
        head = undefined;
      }
      if (head) yield { ...head, ...withPath };
    }
  })();
  return chunkedAsync(items, ({ data, path }) => (data?.length ?? 0) + (path?.length ?? 0) + overheadBytes);
}

/** The first `limit` items, or all of them if that is 0. */
export async function* take<T>(items: AsyncIterable<T>, limit: number): AsyncGenerator<T> {
  let count = 0;
  for await (const item of items) {
    yield item;
    if (++count === limit) return;
  }
}
