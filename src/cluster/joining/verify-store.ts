import { Backoff, CodedError } from "../../base/index.ts";
import type { Logger } from "../../observability/index.ts";
import {
  type ClaimDeps,
  claimStore,
  type RepositoryStorage,
  readClusterId,
  readStoreIdentity,
  type StoreIdentity,
} from "../../storage/index.ts";

interface VerifyStoreDeps extends ClaimDeps {
  readonly storage: RepositoryStorage;
  readonly logger: Logger;
  readonly onWaiting: (reason: string) => void;
  /** A member reported the store. This node needs its own credentials for it, and waiting does not help if they are missing. */
  readonly namedByMember: boolean;
  /** Called with the identity. It is tried again after an outage. */
  readonly onClaimed?: (identity: StoreIdentity, signal: AbortSignal) => Promise<void>;
}

/**
 * Waits until the object store responds and returns the cluster's identity, which the first node of a cluster writes there.
 * Errors: `failed_precondition` if the store lacks a guarantee that repositories need, is an unfinished copy, has the wrong key layout, or
 * rejects a joiner's credentials; `store_refuses_writes` if no node has served it and it is read-only.
 */
export async function verifyStore(deps: VerifyStoreDeps, signal: AbortSignal): Promise<StoreIdentity> {
  const backoff = new Backoff({ firstMs: 200, maxMs: 5000 }, deps);
  for (;;) {
    const health = await deps.storage.selfTest(signal);
    if (health.state === "broken")
      throw new CodedError("failed_precondition", "the object store is not fit to hold repositories", { answer: health.message });
    if (deps.namedByMember && health.state !== "proven") await checkCredentials(deps, signal);
    if (health.state !== "unproven") {
      if (health.state === "read_only")
        deps.logger.error("the object store cannot be written to safely; reads only", { answer: health.message });
      const identity = await identityOf(deps, health.state === "read_only", signal);
      if (identity) return identity;
    }
    const reason = health.message || "the object store does not respond";
    deps.onWaiting(`the object store: ${reason}`);
    deps.logger.warn("the object store does not respond yet", { reason });
    await backoff.wait(signal);
  }
}

async function identityOf(deps: VerifyStoreDeps, readOnly: boolean, signal: AbortSignal): Promise<StoreIdentity | undefined> {
  try {
    const identity = readOnly ? await readServedIdentity(deps, signal) : await claimStore(deps, signal);
    await deps.onClaimed?.(identity, signal);
    return identity;
  } catch (error) {
    const isOutage = CodedError.is(error, "store_unavailable") || CodedError.is(error, "outcome_unknown");
    if (isOutage && !signal.aborted) return undefined;
    throw error;
  }
}

async function readServedIdentity(deps: VerifyStoreDeps, signal: AbortSignal): Promise<StoreIdentity> {
  const identity = await readStoreIdentity(deps, signal);
  if (!identity) throw new CodedError("store_refuses_writes", "the object store holds no cluster and cannot be written to");
  if ((await readClusterId(deps.store, signal)) === identity.clusterId) return identity;
  throw new CodedError("store_refuses_writes", "the object store is a copy, and the first node on it must be able to write to it");
}

/** The members can read the cluster's id in this store. If this node cannot, its credentials are wrong. Errors: `failed_precondition`. */
async function checkCredentials({ store }: VerifyStoreDeps, signal: AbortSignal): Promise<void> {
  try {
    await readClusterId(store, signal);
  } catch (error) {
    if (signal.aborted || !CodedError.is(error)) throw error;
    const { answer, transient, unauthenticated } = error.fields;
    if (transient !== false && unauthenticated !== true) return;
    throw new CodedError(
      "failed_precondition",
      "the cluster's object store refuses this node's credentials; give it its own, or object_storage.url",
      { answer, keys: "object_storage.url" },
      { cause: error },
    );
  }
}
