import { CodedError } from "../../base/index.ts";
import { type Generation, packsInRoles } from "../../storage/index.ts";
import { holdExactly } from "./hold-exactly.ts";

/**
 * The generation without the packs of objects that were unreachable at the last full repack. Later writes may have reused such objects, so
 * check the result with `canShare` before using it.
 */
export function packsToShare(generation: Generation): Generation {
  return { ...generation, packs: packsInRoles(generation.packs, "internal", "topics", "base", "added") };
}

/** As `packsToShare`, and also without the pack of objects that no branch or tag reached. */
export function packsOfBranches(generation: Generation): Generation {
  return { ...generation, packs: packsInRoles(generation.packs, "topics", "base", "added") };
}

/** Whether the packs are proven to be complete for `tips`, and to hold nothing that the tips do not reach. */
export async function canShare(...args: Parameters<typeof holdExactly>): Promise<boolean> {
  try {
    return await holdExactly(...args);
  } catch (error) {
    if (CodedError.is(error, "git_failed")) return false;
    throw error;
  }
}
