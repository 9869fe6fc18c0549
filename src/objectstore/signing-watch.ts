import { abortable, CodedError, neverAborted, startDeadline } from "../base/index.ts";
import { PeriodicTask, type TaskDeps } from "../tasks/index.ts";
import { checkedUrlTtlMs, downloadSigned } from "./check-signed-url.ts";
import { describeFailure } from "./common/bucket-failure.ts";
import { clusterIdKey, type DirectAccess, type ObjectStore, type SignedRequest } from "./common/object-store.ts";
import { storeView } from "./common/store-view.ts";

export interface SigningWatchOptions {
  /** Whether signed URLs have an endpoint of their own, which this node may be unable to reach. It does not download them then. */
  readonly hasPublicEndpoint: boolean;
}

export interface SigningWatchDeps extends TaskDeps {
  readonly store: ObjectStore;
}

const checkIntervalMs = 60_000;
/** Git-lfs closes a connection that is idle for 30 s. */
const timeoutMs = 10_000;

/** Whether an error says that there is no signed URL, so that the transfer has to go through the node. */
export function isSigningFailure(error: unknown): boolean {
  return CodedError.is(error, "store_unavailable") && error.fields["unsigned"] === true;
}

/** Why clients cannot download from this store at `object_storage.public_url`; "" if they can. Nodes serve a directory's objects themselves. */
export function publicEndpointProblem({ direct, description }: ObjectStore): string {
  if (direct || !/^(?:azblob|gs):/.test(description)) return "";
  return "object_storage.public_url needs signed URLs, which a SAS token or anonymous access cannot make; unset it, or use a key or an identity";
}

/** Turns signed URLs off when signing fails or the store refuses them, until a periodic check finds that they work again. */
export class SigningWatch {
  /** The store, whose signing fails at once while there is a problem. See `isSigningFailure`. */
  readonly store: ObjectStore;
  /** Undefined if the store has no signed URLs. */
  readonly task: PeriodicTask | undefined;
  readonly #options: SigningWatchOptions;
  readonly #deps: SigningWatchDeps;
  #problem: string;

  constructor(options: SigningWatchOptions, deps: SigningWatchDeps) {
    this.#options = options;
    this.#deps = deps;
    this.#problem = options.hasPublicEndpoint ? publicEndpointProblem(deps.store) : "";
    const { direct } = deps.store;
    this.store = direct ? storeView(deps.store, { direct: this.#guarded(direct) }) : deps.store;
    this.task =
      direct &&
      new PeriodicTask(
        { name: "signed_urls", work: (signal) => this.#check(direct, signal), intervalMs: checkIntervalMs, firstDelayMs: 0 },
        deps,
      );
  }

  /** Why signed URLs are off, and the remedy; "" if they are on. */
  get problem(): string {
    return this.#problem;
  }

  #guarded(direct: DirectAccess): DirectAccess {
    const guard = async (sign: () => Promise<SignedRequest>) => {
      const signed = this.#problem === "" ? await this.#sign(sign, neverAborted) : undefined;
      if (signed) return signed;
      throw new CodedError("store_unavailable", this.#problem, { unsigned: true });
    };
    return {
      maxBytes: direct.maxBytes,
      signDownload: (key, expiresInMs) => guard(() => direct.signDownload(key, expiresInMs)),
      checksContent: (signal) => direct.checksContent(signal),
      signUpload: (key, content, expiresInMs) => guard(() => direct.signUpload(key, content, expiresInMs)),
      copy: (from, to, sizeBytes, signal) => direct.copy(from, to, sizeBytes, signal),
    };
  }

  /** Undefined if signing fails. Other errors pass, such as those of a store that refuses writes. */
  async #sign(sign: () => Promise<SignedRequest>, signal: AbortSignal): Promise<SignedRequest | undefined> {
    using deadline = startDeadline(this.#deps.clock, timeoutMs, signal);
    try {
      return await abortable(sign(), deadline.signal);
    } catch (error) {
      signal.throwIfAborted();
      if (deadline.signal.aborted) this.#turnOff("signing a URL timed out");
      else if (CodedError.is(error, "store_unavailable") && error.fields["op"] === "sign") this.#turnOff(describeFailure(error));
      else throw error;
      return undefined;
    }
  }

  async #check(direct: DirectAccess, signal: AbortSignal): Promise<void> {
    const signed = await this.#sign(() => direct.signDownload(clusterIdKey, checkedUrlTtlMs), signal);
    if (!signed) return;
    using deadline = startDeadline(this.#deps.clock, timeoutMs, signal);
    try {
      if (!this.#options.hasPublicEndpoint) await downloadSigned(signed, this.#deps, deadline.signal);
      this.#problem = "";
    } catch (error) {
      signal.throwIfAborted();
      // An outage says nothing about signatures, and the store's own check reports it.
      if (CodedError.is(error) && error.fields["transient"] === false) this.#turnOff(describeFailure(error));
    }
  }

  #turnOff(problem: string): void {
    if (this.#problem === "") this.#deps.logger.warn("signed URLs do not work, so transfers go through the node", { problem });
    this.#problem = problem;
  }
}
