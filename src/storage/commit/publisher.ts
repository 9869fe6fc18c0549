import { abortable, allOrAbort, BatchQueue, CodedError, linkSignals, randomHex, sharedAbortController } from "../../base/index.ts";
import { uploadPack } from "../artifacts/artifacts.ts";
import type { Pack } from "../records/generation.ts";
import { idByteCount } from "../records/keys.ts";
import { GroupCommit, type GroupCommitDeps, type GroupCommitOptions } from "./group-commit.ts";
import type { PublishRequest, PublishResult } from "./publish-request.ts";
import { PushMember } from "./push-member.ts";
import { PushRules } from "./push-rules.ts";

export interface PublisherOptions extends GroupCommitOptions {
  /** Maximum pushes in one generation. Default 64. */
  readonly maxGroupSize: number;
  /** Maximum pushes queued for one repository on this node. Default 1,000. */
  readonly maxQueuedPushes: number;
  /** Maximum ref updates in one push. Default 100,000. */
  readonly maxUpdates: number;
}

/** Commits pushes. Their uploads run concurrently; then each repository has a queue, whose waiting pushes are committed as a group. */
export class Publisher implements AsyncDisposable {
  readonly #options: PublisherOptions;
  readonly #deps: GroupCommitDeps;
  /** The pushes of each path. */
  readonly #queue: BatchQueue<PushMember>;
  readonly #closing = sharedAbortController();

  constructor(options: PublisherOptions, deps: GroupCommitDeps) {
    this.#options = options;
    this.#deps = deps;
    const { maxGroupSize, maxQueuedPushes } = options;
    this.#queue = new BatchQueue({ maxBatchSize: maxGroupSize, maxWaiting: maxQueuedPushes }, async (group) => {
      await new GroupCommit(group, options, deps).run(this.#closing.signal);
      return [];
    });
  }

  async publish(request: PublishRequest, signal: AbortSignal): Promise<PublishResult> {
    using linked = linkSignals(signal, this.#closing.signal);
    linked.signal.throwIfAborted();
    if (request.updates.length === 0 && request.packs.length === 0) return { generation: request.base, results: [], packs: [] };
    if (request.updates.length > this.#options.maxUpdates) {
      throw new CodedError("limit_exceeded", "the push changes too many refs", {
        updates: request.updates.length,
        limit: this.#options.maxUpdates,
      });
    }
    const rules = new PushRules(request);
    // This walks the history before the push is in a group, where it would delay the others.
    await rules.forbiddenOn(request.base, linked.signal);
    const member = new PushMember(request, await this.#upload(request, linked.signal), rules, linked.signal);
    if (request.prerequisite) await abortable(request.prerequisite, linked.signal);
    if (!this.#queue.add(request.path, member)) {
      const fields = { relativePath: request.path };
      throw new CodedError("limit_exceeded", "too many pushes to this repository wait", fields, { retryAfterMs: 1000 });
    }
    try {
      return await abortable(member.result, linked.signal);
    } catch (error) {
      if (!linked.signal.aborted) throw error;
      // If the push was in no group yet, it was not sent and will not be.
      if (this.#queue.withdraw(request.path, member)) throw error;
      member.settleAll(request.base, "unknown", "outcome unknown: the push was given up while it was being written");
      return await member.result;
    }
  }

  /** Aborts queued pushes and resolves when no commit is running. */
  async [Symbol.asyncDispose](): Promise<void> {
    this.#closing.abort(new CodedError("node_unavailable", "the node is shutting down"));
    await this.#queue.drained();
  }

  #upload({ base, packs }: PublishRequest, signal: AbortSignal): Promise<Pack[]> {
    const scope = { ...base, txid: randomHex(this.#deps.random, idByteCount) };
    return allOrAbort(
      packs.map((pack) => (limited: AbortSignal) => uploadPack(this.#deps.store, scope, pack, limited)),
      signal,
    );
  }
}
