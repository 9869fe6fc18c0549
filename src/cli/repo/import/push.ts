import { type ByteString, type Code, CodedError, linkSignals, sharedAbortController } from "../../../base/index.ts";
import { isZeroOid, type RefUpdate } from "../../../refs/index.ts";
import type { Problem, Tally } from "./outcome.ts";
import { type SymbolicRefChange, updateBatches } from "./plan.ts";
import type { SourceObjects } from "./source-objects.ts";
import type { SourceRefs } from "./source-refs.ts";
import type { Target, TargetRefs } from "./target.ts";

export interface PushDeps {
  readonly target: Target;
  readonly objects: SourceObjects;
  readonly tally: Tally;
  /** Called with the size of each chunk that is sent. */
  readonly onSent: (bytes: number) => void;
}

export interface PushState {
  readonly relativePath: string;
  readonly source: SourceRefs;
  /** The cluster's copy, if there is one. */
  readonly target: TargetRefs | undefined;
  /** Objects that both sides have, with everything reachable from them. */
  readonly shared: ReadonlySet<string>;
}

/**
 * The codes with which a node rejects a symbolic ref: it conflicts with other refs, there are too many, or the node's version is too old.
 */
const refusals: ReadonlySet<Code> = new Set(["failed_precondition", "limit_exceeded", "not_built_yet"]);

/** All the pushes that the import of one repository takes. */
export class Push {
  /** The cluster's refs, as updated so far. */
  readonly refs: Map<ByteString, string>;
  readonly symbolicRefs: Map<ByteString, ByteString>;
  readonly problems: Problem[] = [];
  readonly #state: PushState;
  readonly #deps: PushDeps;
  readonly #shared: Set<string>;

  constructor(state: PushState, deps: PushDeps) {
    this.#state = state;
    this.#deps = deps;
    this.refs = new Map(state.target?.refs);
    this.symbolicRefs = new Map(state.target?.symbolicRefs);
    this.#shared = new Set(state.shared);
  }

  /** Pushes updates in batches that a node accepts. */
  async update(updates: readonly RefUpdate[], signal: AbortSignal): Promise<void> {
    const finished = sharedAbortController();
    using linked = linkSignals(signal, finished.signal);
    try {
      for (const batch of updateBatches(updates)) {
        const wanted = new Set(batch.map(({ newOid }) => newOid).filter((oid) => !isZeroOid(oid)));
        const pack =
          wanted.size === 0 ? undefined : await awaitFirstChunk(this.#deps.objects.pack([...wanted], this.#shared, linked.signal));
        await this.#push(batch, pack && this.#countBytes(pack), linked.signal);
      }
    } finally {
      // Stops a git child whose pack was not consumed.
      finished.abort(new CodedError("cancelled", "the push is over"));
    }
  }

  /** Creates, changes and removes symbolic refs, sequentially: there are few. */
  async updateSymbolicRefs(changes: readonly SymbolicRefChange[], signal: AbortSignal): Promise<void> {
    const { relativePath } = this.#state;
    for (const { ref, target } of changes) {
      try {
        await this.#deps.target.setSymbolicRef(relativePath, ref, target, signal);
      } catch (error) {
        if (!CodedError.is(error) || !refusals.has(error.code)) throw error;
        this.problems.push({ ref, reason: error.message });
        continue;
      }
      this.#deps.tally.changedRefs++;
      if (target === undefined) this.symbolicRefs.delete(ref);
      else this.symbolicRefs.set(ref, target);
    }
  }

  async #push(batch: readonly RefUpdate[], pack: AsyncIterable<Uint8Array> | undefined, signal: AbortSignal): Promise<void> {
    const { relativePath, source } = this.#state;
    const refused = await this.#deps.target.push({ relativePath, objectFormat: source.objectFormat, updates: batch, pack }, signal);
    for (const { ref, newOid } of batch) {
      const reason = refused.get(ref);
      if (reason !== undefined) {
        this.problems.push({ ref, reason });
        continue;
      }
      this.#deps.tally.changedRefs++;
      if (isZeroOid(newOid)) this.refs.delete(ref);
      else {
        this.refs.set(ref, newOid);
        this.#shared.add(newOid);
      }
    }
  }

  async *#countBytes(pack: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
    for await (const chunk of pack) {
      this.#deps.onSent(chunk.length);
      yield chunk;
    }
  }
}

/** Waits for the first chunk, which git writes once it has found all objects. */
async function awaitFirstChunk(chunks: AsyncGenerator<Uint8Array, void, undefined>): Promise<AsyncIterable<Uint8Array>> {
  const first = await chunks.next();
  return (async function* () {
    if (!first.done) yield first.value;
    yield* chunks;
  })();
}
