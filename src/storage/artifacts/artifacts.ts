import { createHash, type Hash } from "node:crypto";
import { createReadStream } from "node:fs";
import { open, readFile, stat, unlink } from "node:fs/promises";
import { backoffMs, type Clock, CodedError, errnoOf, type Random, withJitter } from "../../base/index.ts";
import { type LocalPack, maxRefTableBytes } from "../../refs/index.ts";
import { allOrAbort } from "../all-or-abort.ts";
import type { ObjectStore, ObjectStream } from "../object-store.ts";
import { damageError } from "../records/damage-error.ts";
import type { Artifact, Pack } from "../records/generation.ts";
import { type ArtifactExt, artifactKey, artifactName, parseArtifactName } from "../records/keys.ts";
import { digestOfBytes } from "./digest-of-bytes.ts";

const maxAttempts = 4;
const retryDelayMs = 100;
/** An attempt that downloads this much does not count as failed. */
const minProgressBytes = 1024 * 1024;
const endedEarly = "ended early";
/** The reverse index of a pack with fewer objects is not stored. */
const minObjectsToReverse = 10_000;
/** A file up to this size is buffered for the upload. A larger one is read twice: for its digest, then for the upload. */
const maxBytesInMemory = 64 * 1024;

export interface ArtifactDeps {
  readonly store: ObjectStore;
  readonly clock: Clock;
  readonly random: Random;
}

/** The name prefix of a transaction's uploads. It is fixed when the transaction starts. */
export interface UploadScope {
  readonly poolId: string;
  readonly repoId: string;
  readonly gcEpoch: number;
  readonly txid: string;
}

/** Uploads a pack and its auxiliary files in parallel. Resolves when the store has confirmed all of them. */
export async function uploadPack(store: ObjectStore, scope: UploadScope, pack: LocalPack, signal: AbortSignal): Promise<Pack> {
  const { content } = pack;
  const files: [ArtifactExt, string | Uint8Array][] = [
    ["pack", content?.pack ?? pack.packFile],
    ["idx", content?.index ?? pack.indexFile],
  ];
  // Git computes the reverse index of a small pack faster than it reads the file.
  const reverse = pack.objectCount >= minObjectsToReverse ? pack.reverseIndexFile : undefined;
  if (reverse !== undefined) files.push(["rev", reverse]);
  if (pack.bitmapFile !== undefined) files.push(["bitmap", pack.bitmapFile]);
  const artifacts = await allOrAbort(
    files.map(
      ([ext, file]) =>
        (limited: AbortSignal) =>
          typeof file === "string" ? uploadFile(store, scope, ext, file, limited) : uploadBytes(store, scope, ext, file, limited),
    ),
    signal,
  );
  const [packArtifact, index] = artifacts as [Artifact, Artifact];
  const find = (ext: ArtifactExt) => artifacts.find(({ name }) => name.endsWith(`.${ext}`));
  const [reverseIndex, bitmap] = [find("rev"), find("bitmap")];
  return {
    pack: packArtifact,
    index,
    objectCount: pack.objectCount,
    ...(reverseIndex ? { reverseIndex } : {}),
    ...(bitmap ? { bitmap } : {}),
  };
}

/** Uploads a file as an artifact. */
export async function uploadFile(
  store: ObjectStore,
  scope: UploadScope,
  ext: ArtifactExt,
  file: string,
  signal: AbortSignal,
): Promise<Artifact> {
  if ((await stat(file)).size <= maxBytesInMemory) return await uploadBytes(store, scope, ext, await readFile(file, { signal }), signal);
  const hash = createHash("sha256");
  let sizeBytes = 0;
  for await (const chunk of createReadStream(file, { highWaterMark: 256 * 1024, signal }) as AsyncIterable<Uint8Array>) {
    hash.update(chunk);
    sizeBytes += chunk.length;
  }
  const name = artifactName({ ...scope, sha256: hash.digest("hex"), ext });
  await store.put(artifactKey(scope.poolId, name), { file, sizeBytes }, signal);
  return { name, sizeBytes };
}

/** Uploads bytes as an artifact. */
export async function uploadBytes(
  store: ObjectStore,
  scope: UploadScope,
  ext: ArtifactExt,
  bytes: Uint8Array,
  signal: AbortSignal,
): Promise<Artifact> {
  const name = artifactName({ ...scope, sha256: digestOfBytes(bytes), ext });
  await store.put(artifactKey(scope.poolId, name), bytes, signal);
  return { name, sizeBytes: bytes.length };
}

/** Reads an artifact and checks its length and digest. Errors: `artifact_missing`, `corrupt`, `store_unavailable`. */
export async function readArtifact(deps: ArtifactDeps, poolId: string, artifact: Artifact, signal: AbortSignal): Promise<Uint8Array> {
  if (artifact.sizeBytes > maxRefTableBytes) throw new CodedError("corrupt", "a ref table is damaged", { artifact: artifact.name });
  const chunks: Uint8Array[] = [];
  await download(deps, poolId, artifact, signal, {
    reset: async () => void chunks.splice(0),
    write: async (chunk) => void chunks.push(chunk),
  });
  return Buffer.concat(chunks);
}

/**
 * Streams an artifact into a new file and checks its length and digest. The file is not fsynced, and is removed on any failure.
 * Errors: as `readArtifact`, and `limit_exceeded`.
 */
export async function fetchArtifactFile(
  deps: ArtifactDeps,
  poolId: string,
  artifact: Artifact,
  file: string,
  signal: AbortSignal,
): Promise<void> {
  const handle = await open(file, "wx", 0o600).catch((error: unknown) => {
    throw localFailure(error);
  });
  let done = false;
  try {
    await download(deps, poolId, artifact, signal, {
      reset: () => handle.truncate(0),
      write: async (chunk, offset) => {
        for (let at = 0; at < chunk.length; ) at += (await handle.write(chunk, at, chunk.length - at, offset + at)).bytesWritten;
      },
    });
    done = true;
  } catch (error) {
    throw CodedError.is(error) || signal.aborted ? error : localFailure(error);
  } finally {
    await handle.close();
    if (!done) await unlink(file).catch(() => {});
  }
}

interface Sink {
  reset(): Promise<void>;
  write(chunk: Uint8Array, offset: number): Promise<void>;
}

/** Download progress of an artifact. It survives a broken connection. */
interface Received {
  bytes: number;
  readonly hash: Hash;
}

/** Retries, resuming where the previous attempt ended. Attempts that make progress reset the retry count. */
async function download(deps: ArtifactDeps, poolId: string, artifact: Artifact, signal: AbortSignal, sink: Sink): Promise<void> {
  let received: Received = { bytes: 0, hash: createHash("sha256") };
  for (let attempt = 1; ; attempt++) {
    const before = received.bytes;
    const failure = await downloadRest(deps, poolId, artifact, signal, sink, received);
    if (!failure) return;
    if (received.bytes - before >= minProgressBytes) attempt = 1;
    if (attempt === maxAttempts) throw failure;
    await deps.clock.sleep(withJitter(backoffMs(attempt, retryDelayMs), "centered", deps.random), signal);
    if (!CodedError.is(failure, "corrupt") || failure.fields["problem"] === endedEarly) continue;
    await sink.reset();
    received = { bytes: 0, hash: createHash("sha256") };
  }
}

/** Resolves with the error if it is retryable. A failure to open the artifact is thrown: the store has already retried that request. */
async function downloadRest(
  deps: ArtifactDeps,
  poolId: string,
  artifact: Artifact,
  signal: AbortSignal,
  sink: Sink,
  received: Received,
): Promise<CodedError | undefined> {
  await using stream = await deps.store.open(artifactKey(poolId, artifact.name), signal, { from: received.bytes });
  if (!stream) throw damageError("an artifact is not in the store", { artifact: artifact.name, poolId }, "artifact_missing");
  try {
    await receive(stream, artifact, sink, received);
    return undefined;
  } catch (error) {
    signal.throwIfAborted();
    const isRetryable =
      CodedError.is(error, "corrupt") || (CodedError.is(error, "store_unavailable") && error.fields["transient"] === true);
    if (!isRetryable) throw error;
    return error;
  }
}

async function receive(stream: ObjectStream, artifact: Artifact, sink: Sink, received: Received): Promise<void> {
  const mismatch = (problem: string) => damageError("an artifact does not match its name", { artifact: artifact.name, problem });
  if (stream.sizeBytes !== artifact.sizeBytes) throw mismatch("length");
  try {
    for await (const chunk of stream.body) {
      if (received.bytes + chunk.length > artifact.sizeBytes) throw mismatch("too long");
      await sink.write(chunk, received.bytes);
      received.hash.update(chunk);
      received.bytes += chunk.length;
    }
  } catch (error) {
    // A connection that breaks after the last byte does no harm.
    if (received.bytes < artifact.sizeBytes) throw error;
  }
  if (received.bytes < artifact.sizeBytes) throw mismatch(endedEarly);
  if (received.hash.digest("hex") !== parseArtifactName(artifact.name)?.sha256) throw mismatch("digest");
}

function localFailure(error: unknown): CodedError {
  const errno = errnoOf(error);
  const full = errno === "ENOSPC" || errno === "EDQUOT";
  return new CodedError(full ? "limit_exceeded" : "internal", full ? "the local disk is full" : "an artifact cannot be written to disk", {
    errno,
  });
}
