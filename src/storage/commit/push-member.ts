import { type ByteString, type CodedError, linkSignals } from "../../base/index.ts";
import type { RefResult, Rejection } from "../../refs/index.ts";
import { artifactNames, type Generation, type Pack } from "../records/generation.ts";
import { commitBlocker } from "./commit-blocker.ts";
import type { PublishRequest, PublishResult } from "./publish-request.ts";
import type { PushRules } from "./push-rules.ts";

/** One push that is being committed: its uploads are confirmed, its result is pending. */
export class PushMember {
  readonly request: PublishRequest;
  readonly packs: readonly Pack[];
  readonly signal: AbortSignal;
  readonly result: Promise<PublishResult>;
  readonly #rules: PushRules;
  #resolve: (result: PublishResult) => void = () => {};
  #reject: (error: unknown) => void = () => {};
  /** The generation in which connectivity was checked last, and the refs that were not connected there. */
  #checked: Generation;
  #disconnected: ReadonlySet<ByteString> = new Set();

  constructor(request: PublishRequest, packs: readonly Pack[], rules: PushRules, signal: AbortSignal) {
    this.request = request;
    this.packs = packs;
    this.#rules = rules;
    this.signal = signal;
    this.#checked = request.base;
    this.result = new Promise((resolve, reject) => {
      this.#resolve = resolve;
      this.#reject = reject;
    });
  }

  /** Whether the push only adds objects. */
  get isObjectsOnly(): boolean {
    return this.request.updates.length === 0;
  }

  settle(generation: Generation, results: readonly RefResult[]): void {
    this.#resolve({ generation, results, packs: this.packs });
  }

  /** Gives every update the same result. */
  settleAll(generation: Generation, status: "unknown", reason: string): void {
    this.settle(
      generation,
      this.request.updates.map(({ ref }) => ({ ref, status, reason })),
    );
  }

  fail(error: unknown): void {
    this.#reject(error);
  }

  /** Why the push can never be committed on this base. */
  blocker(base: Generation): CodedError | undefined {
    return commitBlocker(this.request.base, base);
  }

  /** The updates that the branch rules of this base forbid. */
  async forbiddenOn(base: Generation, signal: AbortSignal): Promise<ReadonlyMap<ByteString, Rejection>> {
    using linked = linkSignals(signal, this.signal);
    return await this.#rules.forbiddenOn(base, linked.signal);
  }

  /**
   * The refs whose new value is not connected in this base. They are checked again only if the base lost packs or was pruned since the
   * last check.
   */
  async disconnectedOn(base: Generation, signal: AbortSignal): Promise<ReadonlySet<ByteString>> {
    if (base.digest === this.#checked.digest) return this.#disconnected;
    const present = artifactNames(base.packs);
    const lost = base.pruneEpoch !== this.#checked.pruneEpoch || this.#checked.packs.some(({ pack }) => !present.has(pack.name));
    if (lost) {
      using linked = linkSignals(signal, this.signal);
      this.#disconnected = new Set(await this.request.disconnected(base, this.request.updates, linked.signal));
    }
    this.#checked = base;
    return this.#disconnected;
  }
}
