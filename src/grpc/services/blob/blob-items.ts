import { type ByteString, CodedError } from "../../../base/index.ts";
import { mapAhead, openObject } from "../../../operations/read/index.ts";
import type { _gitaly_ListBlobsResponse_Blob as BlobItem } from "../../../proto/gen/gitaly/ListBlobsResponse.ts";
import type { RepositoryVersion } from "../../../repository/index.ts";
import { blobMessages } from "../blob-messages.ts";
import { chunkedAsync } from "../chunked.ts";

const overheadBytes = 96;

/**
 * The blobs in groups that fit into a message, each truncated to `limitBytes` unless that is negative. An item without an id continues the
 * previous one.
 */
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
      const head = { oid: object.oid, size: String(object.sizeBytes) };
      for await (const item of blobMessages(head, object.chunks)) yield { ...item, ...withPath };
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
