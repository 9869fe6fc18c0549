import { link } from "node:fs/promises";
import { join } from "node:path";
import { makeDir } from "../../base/index.ts";
import type { CheckedTogether, Git, RepositoryView } from "../../git/index.ts";
import type { LocalPack } from "../../refs/index.ts";
import type { Generation } from "../../storage/index.ts";
import type { ApprovedPush } from "./queued-push.ts";

/** Whether the checks of a push hold on a later generation: no object was pruned, and it moves the refs that its hooks saw. */
export function holdsOn({ checkedOn, commands }: ApprovedPush, { pruneEpoch, symbolicRefs }: Generation): boolean {
  return checkedOn.pruneEpoch === pruneEpoch && commands.every(({ ref }) => symbolicRefs.get(ref) === checkedOn.symbolicRefs.get(ref));
}

/**
 * Makes one pack of those of approved pushes. Their packs are linked into `quarantineDir`, because each push removes its own quarantine
 * when its client disconnects. Errors: `git_failed`, those of the file system.
 */
export async function mergeApproved(
  view: RepositoryView,
  quarantineDir: string,
  pushes: readonly ApprovedPush[],
  packer: Git["packer"],
  signal: AbortSignal,
): Promise<CheckedTogether> {
  const packDir = join(quarantineDir, "pack");
  await makeDir(packDir);
  const own = pushes.flatMap(({ pack }) => pack ?? []);
  const packs = await Promise.all(own.map((pack, index) => linkPack(pack, join(packDir, `pack-${index}`))));
  let [pack] = packs;
  if (packs.length > 1) {
    const source = { ...(await view.snapshot(signal)), objectDir: quarantineDir, objectFormat: view.objectFormat };
    pack = await packer.merge(source, join(quarantineDir, "merged"), signal, "normal");
  }
  const commands = pushes.flatMap((push) => push.commands);
  return { pack, commands, refused: new Set(), complete: pushes.every(({ staysComplete }) => staysComplete) };
}

async function linkPack({ packFile, indexFile, objectCount }: LocalPack, base: string): Promise<LocalPack> {
  const linked = { packFile: `${base}.pack`, indexFile: `${base}.idx`, objectCount };
  await Promise.all([link(packFile, linked.packFile), link(indexFile, linked.indexFile)]);
  return linked;
}
