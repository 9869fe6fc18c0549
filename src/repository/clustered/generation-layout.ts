import { type Generation, packRoles } from "../../storage/index.ts";
import type { RepositoryLayout } from "../repository-layout.ts";
import { generationSizeBytes } from "./generation-size.ts";

/** The layout of a generation. Git reads its refs from a `packed-refs` file, and all objects are in packs. */
export function generationLayout(generation: Generation): RepositoryLayout {
  const sizeBytes = generationSizeBytes(generation);
  const refBytes = generationSizeBytes({ ...generation, packs: [] });
  const roles = packRoles(generation.packs);
  return {
    sizeBytes,
    objectDirBytes: sizeBytes - refBytes,
    packs: generation.packs.map(({ pack, reverseIndex }, at) => ({
      sizeBytes: pack.sizeBytes,
      isCruft: roles[at] === "unreachable",
      isKept: false,
      hasReverseIndex: reverseIndex !== undefined,
    })),
    loose: { count: 0, bytes: 0, staleCount: 0, staleBytes: 0 },
    refs: { storage: "files", looseCount: 0, packedBytes: refBytes },
    alternates: [],
  };
}
