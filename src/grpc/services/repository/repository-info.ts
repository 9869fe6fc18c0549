import { isObjectPool, openForRead, totalBytes } from "../../../repository/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import type { ServicesDeps } from "../services-deps.ts";

/** RepositoryInfo: the sizes and counts of a repository's objects and refs. */
export function repositoryInfo(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async (request: RequestOf<"RepositoryInfo">, call: CallContext): Promise<ResponseOf<"RepositoryInfo">> => {
    const name = targetRepository(request.repository, deps.storageNames);
    await using version = await openForRead(deps, name, call);
    const { sizeBytes, packs, loose, refs, alternates } = await version.layout(call.signal);
    const cruft = packs.filter(({ isCruft }) => isCruft);
    const kept = packs.filter(({ isKept }) => isKept);
    const size = totalBytes(packs) + loose.bytes;
    const staleSize = totalBytes(cruft) + loose.staleBytes;
    return {
      size: sizeBytes,
      references: {
        looseCount: refs.looseCount,
        packedSize: refs.packedBytes,
        referenceBackend: refs.storage === "files" ? "REFERENCE_BACKEND_FILES" : "REFERENCE_BACKEND_REFTABLE",
      },
      objects: {
        size,
        recentSize: size - staleSize,
        staleSize,
        keepSize: totalBytes(kept),
        packfileCount: packs.length,
        reverseIndexCount: packs.filter(({ hasReverseIndex }) => hasReverseIndex).length,
        cruftCount: cruft.length,
        keepCount: kept.length,
        looseObjectsCount: loose.count,
        staleLooseObjectsCount: loose.staleCount,
      },
      ...(alternates.length > 0 && { alternates: { objectDirectories: [...alternates] } }),
      isObjectPool: isObjectPool(name),
    };
  };
}
