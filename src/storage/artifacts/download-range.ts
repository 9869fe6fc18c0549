import { Backoff, CodedError, linkSignals, sharedAbortController } from "../../base/index.ts";
import type { ObjectStream, StoreDeps } from "../../objectstore/index.ts";
import { damageError } from "../records/damage-error.ts";
import type { Artifact } from "../records/generation.ts";
import { artifactKey } from "../records/keys.ts";

/** How often, and after which backoff, a range or a whole download is tried. */
export const retries = { maxAttempts: 4, firstMs: 100, maxMs: 1000, jitter: "centered" } as const;

/** Chunks are written in batches of this size. An attempt that completes one does not count as failed. */
const batchBytes = 1024 ** 2;
/** A connection that needs longer for one batch is replaced. The store's idle timeout does not notice one that trickles. */
const stallTimeoutMs = 60_000;

export interface DownloadSource {
  readonly poolId: string;
  readonly artifact: Artifact;
}

/** The missing bytes of a range. `from` advances as they are written; `to` is exclusive. */
export interface Range {
  from: number;
  readonly to: number;
}

/** Writes consecutive chunks, the first at `offset`. */
export type WriteChunks = (chunks: readonly Uint8Array[], offset: number) => Promise<void>;

/** The store sends the whole object for each range, so it must be read with one request from byte 0: skipping a prefix would look like a stall. */
export class RangeIgnoredError extends Error {}

/** The error for an artifact whose length or digest is wrong. */
export function mismatchError(artifact: Artifact, problem: string): CodedError {
  return damageError("an artifact does not match its name", { artifact: artifact.name, problem });
}

/** Downloads a range of an artifact. A retry resumes where the previous attempt ended. */
export async function downloadRange(
  source: DownloadSource,
  range: Range,
  write: WriteChunks,
  deps: StoreDeps,
  signal: AbortSignal,
): Promise<void> {
  const backoff = new Backoff(retries, deps);
  for (let attempt = 1; ; attempt++) {
    const before = range.from;
    const failure = await attemptRange(source, range, write, deps, signal);
    if (!failure) return;
    if (range.from - before >= batchBytes) {
      attempt = 1;
      backoff.reset();
    }
    if (attempt === retries.maxAttempts) throw failure;
    await backoff.wait(signal);
  }
}

/** Resolves with the error if it is retryable. A failure to open the artifact is thrown: the store has already retried that request. */
async function attemptRange(
  { poolId, artifact }: DownloadSource,
  range: Range,
  write: WriteChunks,
  { store, clock }: StoreDeps,
  signal: AbortSignal,
): Promise<CodedError | undefined> {
  const stalled = sharedAbortController();
  using linked = linkSignals(signal, stalled.signal);
  const isLast = range.to === artifact.sizeBytes;
  const { from, to } = range;
  await using stream = await store
    .open(artifactKey(poolId, artifact.name), linked.signal, isLast ? { from } : { from, to })
    .catch((error: unknown) => {
      // The range starts beyond the end of the object.
      throw CodedError.is(error, "invalid_argument") && from > 0 ? mismatchError(artifact, "length") : error;
    });
  if (!stream) throw damageError("an artifact is not in the store", { artifact: artifact.name, poolId }, "artifact_missing");
  if (stream.ignoredRange && (from > 0 || !isLast)) throw new RangeIgnoredError();
  const startTimer = () =>
    clock.timer(stallTimeoutMs, () =>
      stalled.abort(new CodedError("store_unavailable", "the object store sends too slowly", { op: "get", transient: true })),
    );
  let timer = startTimer();
  try {
    await receive(stream, artifact, range, async (chunks, offset) => {
      timer[Symbol.dispose]();
      await write(chunks, offset);
      timer = startTimer();
    });
    return undefined;
  } catch (error) {
    signal.throwIfAborted();
    const isRetryable =
      CodedError.is(error, "corrupt") || (CodedError.is(error, "store_unavailable") && error.fields["transient"] === true);
    if (!isRetryable) throw error;
    return error;
  } finally {
    timer[Symbol.dispose]();
  }
}

async function receive(stream: ObjectStream, artifact: Artifact, range: Range, write: WriteChunks): Promise<void> {
  if (stream.sizeBytes !== artifact.sizeBytes) throw mismatchError(artifact, "length");
  let batch: Uint8Array[] = [];
  let end = range.from;
  const flush = async () => {
    const chunks = batch;
    batch = [];
    if (chunks.length === 0) return;
    await write(chunks, range.from);
    range.from = end;
  };
  try {
    for await (const chunk of stream.body) {
      if (end + chunk.length > range.to) throw mismatchError(artifact, "too long");
      batch.push(chunk);
      end += chunk.length;
      if (end - range.from >= batchBytes) await flush();
    }
  } catch (error) {
    await flush();
    // A connection that breaks after the last byte does no harm.
    if (range.from < range.to) throw error;
  }
  await flush();
  if (range.from < range.to) throw mismatchError(artifact, "ended early");
}
