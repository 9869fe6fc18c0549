import { type Clock, neverAborted, type Random, randomHex } from "../../base/index.ts";
import { type MonitorDeps, TaskTracker } from "../../tasks/index.ts";
import type { VersionDirs, VersionView } from "../directories/version-view.ts";
import type { CatfilePool } from "../objects/catfile-pool.ts";
import type { ReadCommand } from "../objects/read-command.ts";
import type { ProcessGate } from "../processes/process-gate.ts";
import { DiffTreeProcess, type TreeIds } from "./diff-tree-process.ts";

export interface DiffTreePoolDeps extends MonitorDeps {
  readonly gate: ProcessGate;
  readonly pool: CatfilePool;
  readonly clock: Clock;
  readonly random: Random;
}

interface Idle {
  readonly key: string;
  readonly process: DiffTreeProcess;
  readonly timer: Disposable;
}

/** Each may hold git's delta base cache, of up to 96 MiB. */
const maxIdle = 4;
const idleMs = 10_000;
/** Git never frees the trees that it is given. */
const maxUses = 500;

/** Keeps `diff-tree` processes for further diffs of the same objects. Starting git takes longer than most diffs. */
export class DiffTreePool implements AsyncDisposable {
  readonly #deps: DiffTreePoolDeps;
  /** Longest idle first. */
  readonly #idle = new Set<Idle>();
  readonly #ending: TaskTracker;
  #isClosed = false;

  constructor(deps: DiffTreePoolDeps) {
    this.#deps = deps;
    this.#ending = new TaskTracker("diff_tree_exit", deps);
  }

  /** The output of a plain diff of two revisions. Undefined if the command needs a process of its own. */
  async output(view: VersionView, command: ReadCommand, signal: AbortSignal): Promise<AsyncIterable<Uint8Array> | undefined> {
    const { flags, revisions = [], paths = [], input, withRefs, trees: ownTrees = [], draft, attributesFile } = command;
    const isPlain = paths.length + ownTrees.length === 0 && input === undefined && !withRefs && !draft && attributesFile === undefined;
    if (command.command !== "diff-tree" || revisions.length !== 2 || !isPlain) return undefined;
    const snapshot = await view.snapshot(signal);
    // A running process would miss a change of a standalone repository's configuration, and a quarantine lasts only for its push.
    if (snapshot.objectsVersion !== undefined || snapshot.alternates) return undefined;
    const names = revisions.map((revision) => `${revision}^{tree}`);
    const [oldTree, newTree] = await this.#deps.pool.with(view, signal, (catfile) => catfile.infos(names, signal));
    if (!oldTree || !newTree) return undefined;
    return this.#diff(snapshot, view.refs.get(view.head)?.oid, flags, [oldTree.oid, newTree.oid], signal);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#isClosed = true;
    for (const idle of this.#idle) this.#end(this.#take(idle));
    await this.#ending.settled();
  }

  async *#diff(
    directories: VersionDirs,
    attributesOid: string | undefined,
    flags: readonly string[],
    trees: TreeIds,
    signal: AbortSignal,
  ): AsyncGenerator<Uint8Array> {
    const { gate, random } = this.#deps;
    using use = await gate.beginUse("diff-tree", signal);
    const key = [directories.objectDir, attributesOid, ...flags].join("\0");
    const idle = [...this.#idle].findLast((candidate) => candidate.key === key && candidate.process.isReusable);
    const invocation = { command: "diff-tree", flags: [...flags, "--stdin"], directories, attributesOid, longLived: true } as const;
    const process = idle ? this.#take(idle) : new DiffTreeProcess(await gate.start(invocation, neverAborted));
    // A consumer that has stopped reading does not notice the abort.
    const end = () => this.#end(process);
    use.signal.addEventListener("abort", end, { once: true });
    try {
      yield* process.diff(trees, randomHex(random, 16), use.signal);
    } finally {
      use.signal.removeEventListener("abort", end);
      this.#release(key, process);
    }
  }

  #release(key: string, process: DiffTreeProcess): void {
    if (this.#isClosed || !process.isReusable || process.uses >= maxUses) {
      this.#end(process);
      return;
    }
    const idle: Idle = { key, process, timer: this.#deps.clock.timer(idleMs, () => this.#end(this.#take(idle))) };
    this.#idle.add(idle);
    const [oldest] = this.#idle;
    if (oldest && this.#idle.size > maxIdle) this.#end(this.#take(oldest));
  }

  #take(idle: Idle): DiffTreeProcess {
    this.#idle.delete(idle);
    idle.timer[Symbol.dispose]();
    return idle.process;
  }

  #end(process: DiffTreeProcess): void {
    this.#ending.spawn(process[Symbol.asyncDispose]());
  }
}
