import { CodedError } from "../../base/index.ts";
import type { RepositoryCache, VersionPin } from "../../cache/index.ts";
import type { LeasedGeneration } from "../../storage/index.ts";

/** The newest generation, pinned. */
export interface NewestPin {
  readonly pin: VersionPin;
  /** Set if only a read lease says that the generation is the newest. */
  readonly verify?: LeasedGeneration["verify"];
}

/** Pins a generation that this node's read lease proves to be the newest. Undefined if it must be looked up in the store. */
export async function acquireLeased(
  leased: LeasedGeneration | undefined,
  cache: Pick<RepositoryCache, "acquireGeneration">,
  signal: AbortSignal,
): Promise<NewestPin | undefined> {
  try {
    return leased && { pin: await cache.acquireGeneration(leased.generation, signal), verify: leased.verify };
  } catch (error) {
    // The generation was superseded while its refs were read, or the store has lost them. A lookup tells which.
    if (!CodedError.is(error, "artifact_missing")) throw error;
    return undefined;
  }
}
