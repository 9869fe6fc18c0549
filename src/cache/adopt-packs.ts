import { open, stat } from "node:fs/promises";
import { neverAborted } from "../base/index.ts";
import type { LocalPack } from "../refs/index.ts";
import { type Artifact, digestOfBytes, type Generation, type Pack } from "../storage/index.ts";
import type { ArtifactCache } from "./artifact-cache.ts";
import { artifactDigest, digestFile } from "./artifact-digest.ts";

/**
 * Puts a local pack into the cache under the names that `generation` gives it. Compares the index with its digest. Of the pack, which may
 * be large, compares only the size and the checksum that the index contains.
 *
 * @returns false if the generation has no such pack.
 */
export async function adoptPack(artifacts: ArtifactCache, generation: Generation, local: LocalPack): Promise<boolean> {
  const { content } = local;
  const indexDigest = content ? digestOfBytes(content.index) : await digestFile(local.indexFile, neverAborted);
  const pack = generation.packs.find((candidate) => artifactDigest(candidate.index.name) === indexDigest);
  if (!pack) return false;
  const matches = content
    ? digestOfBytes(content.pack) === artifactDigest(pack.pack.name)
    : await isPackOf(local, pack, generation.objectFormat === "sha1" ? 20 : 32);
  if (!matches) return false;
  await Promise.all([
    artifacts.link(pack.pack, local.packFile, neverAborted),
    artifacts.link(pack.index, local.indexFile, neverAborted),
    adoptFile(artifacts, pack.reverseIndex, local.reverseIndexFile),
    adoptFile(artifacts, pack.bitmap, local.bitmapFile),
  ]);
  return true;
}

/** Puts a file into the cache if it matches the artifact's name. */
export async function adoptFile(artifacts: ArtifactCache, artifact: Artifact | undefined, file: string | undefined): Promise<void> {
  if (!artifact || file === undefined) return;
  if ((await digestFile(file, neverAborted)) === artifactDigest(artifact.name)) {
    await artifacts.link(artifact, file, neverAborted);
  }
}

/** Whether size and checksum match: an index ends with its pack's checksum and its own, a pack ends with its checksum. */
async function isPackOf({ packFile, indexFile }: LocalPack, pack: Pack, checksumBytes: number): Promise<boolean> {
  if ((await stat(packFile)).size !== pack.pack.sizeBytes) return false;
  const [ofPack, ofIndex] = await Promise.all([lastBytes(packFile, checksumBytes), lastBytes(indexFile, 2 * checksumBytes)]);
  return ofPack.length === checksumBytes && ofPack.equals(ofIndex.subarray(0, checksumBytes));
}

/** Fewer if the file is shorter. */
async function lastBytes(path: string, count: number): Promise<Buffer> {
  await using file = await open(path, "r");
  const { size } = await file.stat();
  const { buffer, bytesRead } = await file.read(Buffer.alloc(count), 0, count, Math.max(0, size - count));
  return buffer.subarray(0, bytesRead);
}
