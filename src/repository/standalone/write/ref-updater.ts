import { type ByteString, forEachInSlices, neverAborted, runInSlices } from "../../../base/index.ts";
import {
  atomicFailure,
  defaultHead,
  initialHead,
  isZeroOid,
  mergeUpdates,
  RefOverlay,
  type RefProblem,
  type RefResult,
  type RefSnapshot,
  type RefUpdate,
  type RefView,
  type Rejection,
  zeroOid,
} from "../../../refs/index.ts";
import { originRules, type WriteRequest } from "../../write/write-request.ts";
import type { DiskRepository } from "../disk-repository.ts";
import { isHeadChosen, writeHead } from "./head-file.ts";
import type { RefMove, RefMoveDeps, RefMoveFailure, RefMoveTarget } from "./ref-move.ts";

const patterns: readonly (readonly [RefProblem, RegExp])[] = [
  ["exists", /reference already exists/],
  ["locked", /\.lock exists|\.lock': File exists/],
  ["elsewhere", /is at [0-9a-f]+ but expected|unable to resolve reference/],
  ["name conflict", /exists; cannot create|at the same time/],
  ["bad name", /bad name|invalid ref format/],
  ["no commit", /non-commit object/],
  ["missing object", /nonexistent object/],
];

export interface RefUpdaterTarget extends RefMoveTarget {
  readonly repository: DiskRepository;
}

/** Attempts at one transaction while other programs change refs or git dies. */
const maxAttempts = 4;
const branches = "refs/heads/";
/** A new repository's HEAD, here and in stock git. Any other HEAD was set explicitly. */
const unchosenHeads: readonly ByteString[] = [defaultHead, "refs/heads/master"];

/** Moves the refs of one push and finds the result of each update. An atomic push moves all refs or none. */
export class RefUpdater {
  readonly #target: RefUpdaterTarget;
  readonly #push: WriteRequest;
  readonly #move: RefMove;
  readonly #deps: RefMoveDeps;
  readonly #results = new Map<RefUpdate, RefResult>();
  /** Whether this push decides on HEAD. */
  #choosesHead = false;
  #mayHaveMoved = false;

  constructor(target: RefUpdaterTarget, push: WriteRequest, move: RefMove, deps: RefMoveDeps) {
    this.#target = target;
    this.#push = push;
    this.#move = move;
    this.#deps = deps;
  }

  /** `view` is the current state. An update without a result may or may not have been made. If this rejects, no ref has moved. */
  async run(view: RefSnapshot): Promise<ReadonlyMap<RefUpdate, RefResult>> {
    await this.#update(view).catch((error: unknown) => {
      if (!this.#mayHaveMoved) throw error;
      this.#deps.logger.warn("a push failed after some of its refs had moved", { relativePath: this.#target.relativePath, error });
    });
    if (this.#choosesHead) await this.#correctHead();
    return this.#results;
  }

  async #update(view: RefSnapshot): Promise<void> {
    const { commands, atomic } = this.#push;
    let newest = view;
    let failure: RefMoveFailure | undefined;
    for (let attempt = 1; attempt <= maxAttempts; attempt++) {
      const pending = commands.filter((update) => !this.#results.has(update));
      const { results, live } = await merge(newest, pending, atomic);
      const isLive = new Set(live);
      for (const [index, update] of pending.entries()) if (!isLive.has(update)) this.#results.set(update, results[index] as RefResult);
      if (live.length === 0) return;
      // Git refused updates whose old values are right. Another attempt would fail too.
      if (failure?.reason !== undefined && !failure.partly) return await this.#refuse(live, failure.reason);
      await this.#chooseHead(newest, live);
      failure = await this.#tryMove(live);
      if (!failure) {
        for (const update of live) this.#accept(update);
        return;
      }
      newest = await this.#target.repository.read(neverAborted);
      if (failure.partly) this.#acceptMoved(newest, live);
    }
  }

  async #tryMove(updates: readonly RefUpdate[]): Promise<RefMoveFailure | undefined> {
    const failure = await this.#move.move(updates);
    if (!failure || failure.partly) this.#mayHaveMoved = true;
    return failure;
  }

  /**
   * Finds the updates that git refuses: tries halves of the updates, down to single ones, unless the push is atomic. `reason` may be about an
   * update that has its result already.
   */
  async #refuse(live: readonly RefUpdate[], reason: string): Promise<void> {
    if (this.#push.atomic || this.#push.commands.length === 1) {
      const culprit = live.find(({ ref }) => reason.includes(`'${ref}'`)) ?? live[0];
      for (const update of live) this.#reject(update, update === culprit ? gitRejection(reason) : atomicFailure);
      return;
    }
    const isDelete = ({ newOid }: RefUpdate) => isZeroOid(newOid);
    // The last group is next. Deletions come first, because they free names for other refs.
    const groups = [...halves(live.filter((update) => !isDelete(update))), ...halves(live.filter(isDelete))];
    for (let group = groups.pop(); group; group = groups.pop()) {
      const failure = await this.#tryMove(group);
      if (!failure) for (const update of group) this.#accept(update);
      else if (failure.partly) this.#acceptMoved(await this.#target.repository.read(neverAborted), group);
      else if (group.length > 1) groups.push(...halves(group));
      else if (failure.reason !== undefined) for (const update of group) this.#reject(update, gitRejection(failure.reason));
    }
  }

  /** Sets HEAD for the first branches of a repository, unless it was set explicitly. */
  async #chooseHead(view: RefSnapshot, live: readonly RefUpdate[]): Promise<void> {
    if (!originRules[this.#push.origin].setsHead) return;
    for (const _branch of view.refs.withPrefix(branches)) return;
    const made = viewOf(live);
    const head = initialHead(made);
    if (head === undefined || (await isHeadChosen(this.#target.snapshot.gitDir))) return;
    if (made.get(view.head) && !unchosenHeads.includes(view.head)) return;
    this.#choosesHead = true;
    if (head !== view.head) await writeHead(this.#target, head, this.#deps, neverAborted);
  }

  /** Sets HEAD again if its branch was refused after all. Never rejects, because refs have moved. */
  async #correctHead(): Promise<void> {
    try {
      const view = await this.#target.repository.read(neverAborted);
      const head = view.refs.get(view.head) ? undefined : initialHead(view.refs);
      if (head !== undefined) await writeHead(this.#target, head, this.#deps, neverAborted);
    } catch (error) {
      const { relativePath } = this.#target;
      this.#deps.logger.warn("HEAD still names a branch that the first push did not create", { relativePath, error });
    }
  }

  /** After a transaction that was cut short, accepts the updates that were made. */
  #acceptMoved(view: RefSnapshot, updates: readonly RefUpdate[]): void {
    for (const update of updates) if (oidOf(view, update.ref) === update.newOid) this.#accept(update);
  }

  #accept(update: RefUpdate): void {
    this.#results.set(update, { ref: update.ref, status: "ok" });
  }

  #reject(update: RefUpdate, rejection: Rejection): void {
    this.#results.set(update, { ref: update.ref, status: "rejected", ...rejection });
  }
}

/** Checks `updates` against the refs in `view`. `live` are the updates that git has to make. */
export async function merge(
  view: RefSnapshot,
  updates: readonly RefUpdate[],
  atomic: boolean,
): Promise<{ readonly results: readonly RefResult[]; readonly live: readonly RefUpdate[] }> {
  const overlay = new RefOverlay(view.refs, zeroOid(view.objectFormat), view.symbolicRefs);
  const { results } = await runInSlices(mergeUpdates(overlay, view.objectFormat, { updates, atomic, disconnected: new Set() }));
  const live: RefUpdate[] = [];
  await forEachInSlices(updates, (update, index) => {
    if (results[index]?.status === "ok" && oidOf(view, update.ref) !== update.newOid) live.push(update);
  });
  return { results, live };
}

/** Splits updates in two groups; fewer if there are not enough. */
function halves(updates: readonly RefUpdate[]): (readonly RefUpdate[])[] {
  const middle = updates.length >> 1;
  return [updates.slice(middle), updates.slice(0, middle)].filter((group) => group.length > 0);
}

function oidOf({ refs, objectFormat }: RefSnapshot, ref: ByteString): string {
  return refs.get(ref)?.oid ?? zeroOid(objectFormat);
}

/** The refs that these updates create or change. */
function viewOf(updates: readonly RefUpdate[]): RefView {
  const made = updates.filter(({ newOid }) => !isZeroOid(newOid)).map(({ ref, newOid }) => ({ name: ref, oid: newOid }));
  made.sort((a, b) => (a.name < b.name ? -1 : 1));
  return {
    get: (name) => made.find((entry) => entry.name === name),
    withPrefix: (prefix, from = prefix) => made.filter(({ name }) => name.startsWith(prefix) && name >= from),
  };
}

/** Classifies a message of `git update-ref`, which reports failures only as text. */
function gitRejection(reason: string): Rejection {
  return { problem: patterns.find(([, pattern]) => pattern.test(reason))?.[0] ?? "other", reason };
}
