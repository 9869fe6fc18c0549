import { join } from "node:path";
import { linkPacks, packBaseIn, type VersionPin } from "../../cache/index.ts";
import type { PackedHistory } from "../../git/index.ts";
import type { LocalPack } from "../../refs/index.ts";
import type { Generation, Pack } from "../../storage/index.ts";

/**
 * Links packs of a generation into a directory of their own in `dir`: the pin's directory gets packs of later pushes, and git counts the
 * objects that it finds.
 */
export async function packedHistory(pin: VersionPin, packs: readonly Pack[], dir: string, signal: AbortSignal): Promise<PackedHistory> {
  const { generation, refs, head, objectFormat } = pin;
  const snapshot = await pin.snapshot(signal);
  const objectDir = join(dir, "source");
  await linkPacks(snapshot.objectDir, generation, packs, objectDir);
  return { gitDir: snapshot.gitDir, objectDir, objectFormat, refs, head };
}

/** The files of a stored pack in an object directory. */
export function localPack(objectDir: string, generation: Generation, pack: Pack): LocalPack {
  const base = packBaseIn(objectDir, generation, pack);
  return { packFile: `${base}.pack`, indexFile: `${base}.idx`, objectCount: pack.objectCount };
}
