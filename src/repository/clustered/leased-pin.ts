import { CodedError } from "../../base/index.ts";
import type { RepositoryCache, RepositoryPin } from "../../cache/index.ts";
import type { LeasedGeneration, RepositoryStorage } from "../../storage/index.ts";

export interface LeasedPinDeps {
  readonly storage: Pick<RepositoryStorage, "leased">;
  readonly cache: Pick<RepositoryCache, "acquireGeneration">;
}

/** The newest generation, pinned. */
export interface NewestPin {
  readonly pin: RepositoryPin;
  /** Set if only a read lease says that the generation is the newest. */
  readonly verify?: LeasedGeneration["verify"];
}

/** Pins the newest generation under this node's read lease. Undefined if the store must be probed. */
export async function acquireLeased(path: string, { storage, cache }: LeasedPinDeps, signal: AbortSignal): Promise<NewestPin | undefined> {
  const leased = storage.leased(path);
  try {
    return leased && { pin: await cache.acquireGeneration(leased.generation, signal), verify: leased.verify };
  } catch (error) {
    // The generation was superseded while its refs were read, or the store has lost them. A probe tells which.
    if (!CodedError.is(error, "artifact_missing")) throw error;
    return undefined;
  }
}
