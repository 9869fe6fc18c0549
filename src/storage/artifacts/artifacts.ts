import { createHash } from "node:crypto";
import { createReadStream } from "node:fs";
import { readFile, stat } from "node:fs/promises";
import { allOrAbort, CodedError, nextSlice } from "../../base/index.ts";
import type { ObjectStore, StoreDeps } from "../../objectstore/index.ts";
import { type LocalPack, maxRefTableBytes } from "../../refs/index.ts";
import { type Artifact, digestOfBytes, type Pack } from "../records/generation.ts";
import { type ArtifactExt, artifactKey, artifactName } from "../records/keys.ts";
import { objectsFromBase, withLabel } from "../records/labels.ts";
import { Download, type DownloadSink } from "./download.ts";

/** The reverse index of a pack with fewer objects is not stored. */
const minObjectsToReverse = 10_000;
/** A file up to this size is buffered for the upload. A larger one is read twice: for its digest, then for the upload. */
const maxBytesInMemory = 64 * 1024;

/** The name prefix of a transaction's uploads. It is fixed when the transaction starts. */
export interface UploadScope {
  readonly poolId: string;
  readonly repoId: string;
  readonly gcEpoch: number;
  readonly txid: string;
}

/** Uploads a pack and its auxiliary files in parallel. Resolves when the store has confirmed all of them. */
export async function uploadPack(store: ObjectStore, transaction: UploadScope, pack: LocalPack, signal: AbortSignal): Promise<Pack> {
  const { content, layer } = pack;
  const scope = layer ? { ...transaction, txid: withLabel(transaction.txid, layer) } : transaction;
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
export async function readArtifact(deps: StoreDeps, poolId: string, artifact: Artifact, signal: AbortSignal): Promise<Uint8Array> {
  if (artifact.sizeBytes > maxRefTableBytes) throw new CodedError("corrupt", "a ref table is damaged", { artifact: artifact.name });
  const bytes = Buffer.allocUnsafe(artifact.sizeBytes);
  const sink: DownloadSink = {
    async write(chunks, offset) {
      let at = offset;
      for (const chunk of chunks) {
        bytes.set(chunk, at);
        at += chunk.length;
      }
    },
    async read(offset, length) {
      // Hashing a large table must not block the event loop.
      if (offset > 0) await nextSlice();
      return bytes.subarray(offset, offset + length);
    },
  };
  await new Download({ poolId, artifact }, sink, 0, deps).run(signal);
  return bytes;
}

/** Uploads a commit-graph with changed-path filters that was written for these packs. */
export function uploadCommitGraph(
  store: ObjectStore,
  scope: UploadScope,
  { file, packs }: { readonly file: string; readonly packs: readonly Pack[] },
  signal: AbortSignal,
): Promise<Artifact> {
  return uploadFile(store, { ...scope, txid: withLabel(scope.txid, "graph", objectsFromBase(packs)) }, "graph", file, signal);
}
