import { join } from "node:path";
import { readAlternates } from "../../git/index.ts";
import { filesBelow, totalBytes } from "../files-below.ts";
import type { RepositoryLayout } from "../repository-layout.ts";
import type { DiskView } from "./disk-repository.ts";

/** As in Gitaly, older loose objects count as unreachable, because a repack would have packed them otherwise. */
const staleAfterMs = 14 * 86_400_000;

/** The layout of a bare repository. */
export async function diskLayout(view: DiskView, nowMs: number, signal: AbortSignal): Promise<RepositoryLayout> {
  const { gitDir } = await view.snapshot(signal);
  const files = (await filesBelow(gitDir, signal)).filter(({ path }) => !path.startsWith("objects/tmp_objdir-"));
  const matching = (pattern: RegExp) => files.filter(({ path }) => pattern.test(path));
  const inPackDir = new Set(matching(/^objects\/pack\//).map(({ path }) => path));
  const loose = matching(/^objects\/[0-9a-f]{2}\/[0-9a-f]{38,62}$/);
  const stale = loose.filter(({ modifiedMs }) => nowMs - modifiedMs > staleAfterMs);
  return {
    sizeBytes: totalBytes(files),
    objectDirBytes: totalBytes(matching(/^objects\//)),
    packs: matching(/^objects\/pack\/pack-[^/]+\.pack$/).map(({ path, sizeBytes }) => {
      const has = (extension: string) => inPackDir.has(path.replace(/pack$/, extension));
      return { sizeBytes, isCruft: has("mtimes"), isKept: has("keep"), hasReverseIndex: has("rev") };
    }),
    loose: { count: loose.length, bytes: totalBytes(loose), staleCount: stale.length, staleBytes: totalBytes(stale) },
    refs: {
      storage: view.config.refStorage,
      looseCount: view.config.refStorage === "files" ? matching(/^refs\//).length : 0,
      packedBytes: totalBytes(matching(/^packed-refs$/)),
    },
    alternates: await readAlternates(join(gitDir, "objects")),
  };
}
