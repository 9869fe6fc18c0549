import { link } from "node:fs/promises";
import { join } from "node:path";
import { makeDir } from "../../../base/index.ts";
import type { CheckedTogether, Git, VersionView } from "../../../git/index.ts";
import type { LocalPack } from "../../../refs/index.ts";
import type { BatchMember } from "./batch-member.ts";

/**
 * Makes one pack of those of checked members. Their packs are linked into `quarantineDir`, because each push removes its own quarantine
 * when its client disconnects. Errors: `git_failed`, those of the file system.
 */
export async function mergeChecked(
  view: VersionView,
  quarantineDir: string,
  members: readonly BatchMember[],
  packer: Git["packer"],
  signal: AbortSignal,
): Promise<CheckedTogether> {
  const packDir = join(quarantineDir, "pack");
  await makeDir(packDir);
  const own = members.flatMap(({ checkedPack }) => checkedPack ?? []);
  const packs = await Promise.all(own.map((pack, index) => linkPack(pack, join(packDir, `pack-${index}`))));
  let [pack] = packs;
  if (packs.length > 1) {
    const source = { ...(await view.snapshot(signal)), objectDir: quarantineDir, objectFormat: view.objectFormat };
    pack = await packer.merge(source, join(quarantineDir, "merged"), signal, "normal");
  }
  const commands = members.flatMap(({ request }) => request.commands);
  return { pack, commands, refused: new Set(), complete: members.every(({ source }) => source.staysComplete) };
}

async function linkPack({ packFile, indexFile, objectCount }: LocalPack, base: string): Promise<LocalPack> {
  const linked = { packFile: `${base}.pack`, indexFile: `${base}.idx`, objectCount };
  await Promise.all([link(packFile, linked.packFile), link(indexFile, linked.indexFile)]);
  return linked;
}
