import { link, stat } from "node:fs/promises";
import { join } from "node:path";
import { type ByteString, CodedError, errnoOf, makeDir } from "../../../base/index.ts";
import type { VersionPin } from "../../../cache/index.ts";
import type { Git } from "../../../git/index.ts";
import type { Logger } from "../../../observability/index.ts";
import { initialHead, type LocalPack } from "../../../refs/index.ts";
import { initialRefs } from "../../initial-refs.ts";
import type { WriteRequest } from "../../write/write-request.ts";
import type { ScratchDirs } from "../scratch-dirs.ts";

/** A smaller pack costs less to upload twice than its pusher would wait. */
const minPackBytes = 4 * 1024 ** 2;
/** A pack of fewer objects causes no full repack, and with a single ref it has only one layer. */
const minObjects = 300;

interface FirstPushDeps {
  readonly git: Git;
  readonly logger: Logger;
  /** Must last until the cache has adopted the packs. */
  readonly scratch: ScratchDirs;
}

/**
 * The packs that store the objects of a push. The first large push to a repository is packed as a full repack would, before its upload.
 * Otherwise that repack would follow and upload everything again. `chosenHead` is undefined if the push sets HEAD.
 */
export async function packsToStore(
  pin: VersionPin,
  { pack, commands }: WriteRequest,
  chosenHead: ByteString | undefined,
  { git, logger, scratch }: FirstPushDeps,
  signal: AbortSignal,
): Promise<readonly LocalPack[]> {
  if (!pack) return [];
  const { generation, objectFormat } = pin;
  if (generation.packs.length > 0 || commands.length === 0 || (commands.length === 1 && pack.objectCount < minObjects)) return [pack];
  const sizeBytes = pack.content?.pack.length ?? (await stat(pack.packFile)).size;
  const refs = sizeBytes >= minPackBytes ? (await initialRefs(commands, objectFormat)).refs : undefined;
  if (!refs) return [pack];
  try {
    const dir = await scratch.create(sizeBytes);
    const objectDir = join(dir, "source");
    await makeDir(join(objectDir, "pack"));
    await link(pack.packFile, join(objectDir, "pack", "pack-pushed.pack"));
    await link(pack.indexFile, join(objectDir, "pack", "pack-pushed.idx"));
    const { gitDir } = await pin.snapshot(signal);
    const head = chosenHead ?? initialHead(refs) ?? pin.head;
    const { reachable, unreachable } = await git.packer.repack({ gitDir, objectDir, objectFormat, refs, head }, dir, signal, "normal");
    return unreachable ? [unreachable, ...reachable] : reachable;
  } catch (error) {
    if (signal.aborted || !(CodedError.is(error) || errnoOf(error))) throw error;
    logger.warn("a first push is stored as it arrived, because it could not be repacked", { relativePath: generation.path, error });
    return [pack];
  }
}
