import type { WholePack } from "../../../git/index.ts";
import type { LocalPack, RefResult } from "../../../refs/index.ts";
import type { Generation } from "../../../storage/index.ts";
import type { WriteRequest } from "../../write/write-request.ts";

/** Where a request to the batcher comes from. */
export interface MemberSource {
  /** The generation that the request was planned on, and checked against if its pack is in files. */
  readonly base: Generation;
  readonly actor: string;
  /** For a checked pack: as `CheckedTogether.complete`. */
  readonly staysComplete: boolean;
}

/** A request that waits for the results of its batch. */
export class BatchMember {
  readonly request: WriteRequest<WholePack | LocalPack>;
  readonly source: MemberSource;
  readonly signal: AbortSignal;
  /** Set if its objects have passed their checks, in a quarantine of their own. */
  readonly checkedPack: LocalPack | undefined;
  readonly uncheckedPack: WholePack | undefined;
  /** Only members with the same key share a batch. */
  readonly queueKey: string;
  /** The newest generation that it is known to come after. */
  generation: Generation;
  /** Whether its last batch has passed the check. Then that batch resolves or requeues it. */
  isPublishing = false;
  /** Undefined if it is to be committed alone. */
  readonly results: Promise<readonly RefResult[] | undefined>;
  resolve: (results: readonly RefResult[] | undefined) => void = () => {};
  reject: (error: unknown) => void = () => {};

  constructor(request: WriteRequest<WholePack | LocalPack>, source: MemberSource, signal: AbortSignal) {
    const { pack } = request;
    this.request = request;
    this.source = source;
    this.signal = signal;
    this.checkedPack = pack && "packFile" in pack ? pack : undefined;
    this.uncheckedPack = pack && "entries" in pack ? pack : undefined;
    this.queueKey = `${source.base.repoId} ${this.checkedPack ? "checked" : "unchecked"}`;
    this.generation = source.base;
    this.results = new Promise((resolve, reject) => {
      this.resolve = resolve;
      this.reject = reject;
    });
  }

  /** Whether its checks hold on a later generation: no object that they found was pruned, and it moves the refs that its hooks saw. */
  holdsOn({ pruneEpoch, symbolicRefs }: Generation): boolean {
    const { base } = this.source;
    const { outbox, commands } = this.request;
    if (this.checkedPack && base.pruneEpoch !== pruneEpoch) return false;
    return !outbox || commands.every(({ ref }) => symbolicRefs.get(ref) === base.symbolicRefs.get(ref));
  }
}

interface RunningBatch {
  readonly refs: ReadonlySet<string>;
  readonly ended: Promise<unknown>;
}

/** The batches that are being uploaded or committed, by the key of their queue. */
export class RunningBatches {
  readonly #batches = new Map<string, Set<RunningBatch>>();

  /** `work` commits `members`, and reports its own errors. */
  add(key: string, members: readonly BatchMember[], work: Promise<unknown>): void {
    const running = this.#batches.get(key) ?? new Set();
    const ended = Promise.allSettled([work]).then(() => {
      running.delete(batch);
      if (running.size === 0) this.#batches.delete(key);
    });
    const batch: RunningBatch = { refs: new Set(refsOf(members)), ended };
    this.#batches.set(key, running.add(batch));
  }

  async untilFewerThan(key: string, count: number): Promise<void> {
    while (this.#of(key).length >= count) await Promise.race(this.#of(key).map(({ ended }) => ended));
  }

  /** Waits for the batches that move any ref of `members`. */
  async untilNoneMoves(key: string, members: readonly BatchMember[]): Promise<void> {
    const refs = refsOf(members);
    for (const batch of this.#of(key)) if (refs.some((ref) => batch.refs.has(ref))) await batch.ended;
  }

  async drained(): Promise<void> {
    await Promise.all([...this.#batches.keys()].map((key) => this.untilFewerThan(key, 1)));
  }

  #of(key: string): readonly RunningBatch[] {
    return [...(this.#batches.get(key) ?? [])];
  }
}

function refsOf(members: readonly BatchMember[]): readonly string[] {
  return members.flatMap(({ request }) => request.commands.map(({ ref }) => ref));
}
