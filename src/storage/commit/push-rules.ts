import type { ByteString } from "../../base/index.ts";
import { forbiddenUpdates, type RefUpdate, type Rejection } from "../../refs/index.ts";
import type { Generation } from "../records/generation.ts";
import type { PublishRequest } from "./publish-request.ts";

/** Applies the branch rules to one push. The rules come from the generation that it is committed on, so no race gets past them. */
export class PushRules {
  readonly #request: PublishRequest;
  /** This does not depend on the generation. */
  readonly #fastForwards = new Map<RefUpdate, boolean>();

  constructor(request: PublishRequest) {
    this.#request = request;
  }

  /** See `forbiddenUpdates`. */
  forbiddenOn({ protectedBranches, symbolicRefs }: Generation, signal: AbortSignal): Promise<ReadonlyMap<ByteString, Rejection>> {
    const { updates, restrictions, isFastForward } = this.#request;
    return forbiddenUpdates(updates, { protectedBranches, symbolicRefs, restrictions }, async (update) => {
      const result = this.#fastForwards.get(update) ?? (await isFastForward?.(update, signal)) ?? false;
      this.#fastForwards.set(update, result);
      return result;
    });
  }
}
