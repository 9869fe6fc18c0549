import { CodedError } from "../../../../base/index.ts";
import type { ByteRange } from "../../../site/index.ts";
import type { PagesDeps } from "../../page.ts";
import type { PageLocation } from "../repository-view.ts";

/** Bytes that can be read more than once, and in ranges. */
export interface Content {
  /** A hash of the bytes. */
  readonly oid: string;
  readonly sizeBytes: number;
  read(range: ByteRange): AsyncIterable<Uint8Array>;
}

/** Opens an LFS object of the view's repository. Undefined if it was never uploaded. */
export async function openLfsObject(
  { repository }: PageLocation,
  oid: string,
  { lfs }: PagesDeps,
  signal: AbortSignal,
): Promise<Content | undefined> {
  const stored = await lfs()
    .open(repository, oid, signal)
    .catch((error: unknown) => {
      if (!CodedError.is(error, "not_found")) throw error;
      return undefined;
    });
  if (!stored) return undefined;
  return {
    oid,
    sizeBytes: stored.sizeBytes,
    async *read(range) {
      if (range.from === range.to) return;
      await using stream = await stored.read(range);
      yield* stream.body;
    },
  };
}
