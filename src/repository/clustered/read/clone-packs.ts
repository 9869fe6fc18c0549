import { open, readFile } from "node:fs/promises";
import { linkPacks, packBaseIn, type RepositoryCache, type VersionPin } from "../../../cache/index.ts";
import { emptyPack, type Git } from "../../../git/index.ts";
import { type ObjectFormat, oidLength } from "../../../refs/index.ts";
import type { Artifact, Pack } from "../../../storage/index.ts";

/** The packs of a repository, as a clone gets them. */
export interface ClonePacks {
  /** What the client downloads from the store, the smallest first, so that the others need not wait long. */
  readonly remote: readonly { readonly artifact: Artifact; readonly checksum: string }[];
  /** A pack with all other objects, which the node sends. */
  readonly own: Uint8Array;
}

export const noClonePacks: ClonePacks = { remote: [], own: new Uint8Array() };

/** Decides which of `packs` the client downloads. The node sends the smallest ones as one pack, up to `maxOwnBytes`. Errors: `git_failed`. */
export async function planClonePacks(
  pin: VersionPin,
  packs: readonly Pack[],
  maxOwnBytes: number,
  deps: { readonly cache: RepositoryCache; readonly git: Git },
  signal: AbortSignal,
): Promise<ClonePacks> {
  const { generation, objectFormat } = pin;
  const { objectDir } = await pin.snapshot(signal);
  // A restore may bring back a pack that is there under another name, and git fails if it downloads one twice.
  const distinct = new Map(packs.map((pack) => [packBaseIn(objectDir, generation, pack), pack]));
  const sorted = [...distinct.values()].sort((a, b) => a.pack.sizeBytes - b.pack.sizeBytes);
  const own: Pack[] = [];
  let ownBytes = 0;
  for (const pack of sorted) {
    ownBytes += pack.pack.sizeBytes;
    if (ownBytes <= maxOwnBytes) own.push(pack);
  }
  const remote = sorted.slice(own.length);
  const checksums = remote.map((pack) => readChecksum(`${packBaseIn(objectDir, generation, pack)}.pack`, objectFormat));
  return {
    remote: (await Promise.all(checksums)).map((checksum, i) => ({ checksum, artifact: (remote[i] as Pack).pack })),
    own: own.length === 0 ? emptyPack(objectFormat) : await mergedPack(pin, own, deps, signal),
  };
}

async function mergedPack(
  pin: VersionPin,
  packs: readonly Pack[],
  { cache, git }: { readonly cache: RepositoryCache; readonly git: Git },
  signal: AbortSignal,
): Promise<Uint8Array> {
  const { gitDir, objectDir } = await pin.snapshot(signal);
  await using source = await cache.quarantine();
  await using target = await cache.quarantine();
  await linkPacks(objectDir, pin.generation, packs, source.dir);
  const snapshot = { gitDir, objectDir: source.dir, objectFormat: pin.objectFormat };
  return await readFile((await git.packer.merge(snapshot, target.dir, signal, "normal")).packFile);
}

/** The checksum at the end of a pack, in hex. */
async function readChecksum(packFile: string, format: ObjectFormat): Promise<string> {
  const file = await open(packFile, "r");
  try {
    const width = oidLength(format) / 2;
    const { size } = await file.stat();
    const { buffer } = await file.read(Buffer.alloc(width), 0, width, size - width);
    return buffer.toString("hex");
  } finally {
    await file.close();
  }
}
