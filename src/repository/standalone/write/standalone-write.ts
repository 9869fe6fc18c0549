import { mkdir, rm } from "node:fs/promises";
import type { Caller } from "../../../base/index.ts";
import type { PushHooks } from "../../../hooks/index.ts";
import { atomicFailure, checkSameTargets, followSymbolicRefs, isZeroOid, type RefResult, type RefUpdate } from "../../../refs/index.ts";
import type { RepositoryWrite } from "../../repositories.ts";
import type { RepositoryVersion } from "../../repository-version.ts";
import { PipelineWrite } from "../../write/pipeline-write.ts";
import { type Origin, originRules, type WriteRequest } from "../../write/write-request.ts";
import { writeFailure } from "../disk-error.ts";
import type { DiskRepository, DiskView } from "../disk-repository.ts";
import type { KeyedMutex } from "../keyed-mutex.ts";
import { checkGrowth } from "../refs/packed-refs-file.ts";
import { writeHead } from "./head-file.ts";
import { type PushPolicyDeps, policyRejections } from "./push-policy.ts";
import { RefMove, type RefMoveDeps, type RefMoveTarget } from "./ref-move.ts";
import { merge, RefUpdater } from "./ref-updater.ts";

export interface StandaloneWriteDeps extends RefMoveDeps, PushPolicyDeps {
  readonly pushHooks: PushHooks;
  /** Lets one push at a time move refs of a repository. */
  readonly moving: KeyedMutex;
}

export interface StandaloneWriteTarget extends Pick<RefMoveTarget, "relativePath" | "journalDir"> {
  readonly storageName: string;
  readonly caller: Caller;
  readonly repository: DiskRepository;
  readonly view: DiskView;
  readonly version: RepositoryVersion;
  readonly quarantineDir: string;
}

/** A write to a repository on the disk. Its quarantine is in the repository's object directory, under a name that `git gc` cleans up. */
export class StandaloneWrite extends PipelineWrite implements RepositoryWrite {
  readonly #target: StandaloneWriteTarget;
  readonly #deps: StandaloneWriteDeps;

  protected constructor(target: StandaloneWriteTarget, deps: StandaloneWriteDeps) {
    const { view, storageName, relativePath, caller } = target;
    super(view, { repository: { storageName, relativePath }, caller, base: 0 }, deps);
    this.#target = target;
    this.#deps = deps;
  }

  static async begin(target: StandaloneWriteTarget, deps: StandaloneWriteDeps): Promise<StandaloneWrite> {
    await mkdir(target.quarantineDir, { mode: 0o700 });
    return new StandaloneWrite(target, deps);
  }

  get base(): RepositoryVersion {
    return this.#target.version;
  }

  async quarantineDir(): Promise<string> {
    return this.#target.quarantineDir;
  }

  async keep(objects: AsyncIterable<Uint8Array>, signal: AbortSignal, origin: Origin = "internal"): Promise<void> {
    const { view, relativePath, journalDir, quarantineDir } = this.#target;
    const quarantine = await this.#deps.git.quarantine(view, { dir: quarantineDir, checks: originRules[origin].checks }, signal);
    const pack = await quarantine.take(objects, signal);
    if (pack.objectCount === 0) return;
    const target = { relativePath, journalDir, refStorage: view.config.refStorage, snapshot: await view.snapshot(signal) };
    await using _move = await RefMove.begin(target, { updates: [], atomic: true, pack }, this.#deps);
  }

  async commit(push: WriteRequest, signal: AbortSignal): Promise<readonly RefResult[]> {
    const { repository, relativePath } = this.#target;
    await push.outbox?.written;
    try {
      return await this.#deps.moving.run(repository.gitDir, () => this.#commit(push, signal), signal);
    } catch (error) {
      throw writeFailure(error, { relativePath });
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    const { quarantineDir } = this.#target;
    await rm(quarantineDir, { recursive: true, force: true }).catch((error: unknown) =>
      this.#deps.logger.warn("a quarantine cannot be removed", { quarantineDir, error }),
    );
  }

  async #commit(push: WriteRequest, signal: AbortSignal): Promise<readonly RefResult[]> {
    const view = await this.#target.repository.read(signal);
    if (push.outbox) checkSameTargets(push.commands, this.#target.view.symbolicRefs, view.symbolicRefs);
    const { updates, report } = followSymbolicRefs(push.commands, view.symbolicRefs);
    return report(await this.#change(view, { ...push, commands: updates }, signal));
  }

  async #change(view: DiskView, push: WriteRequest, signal: AbortSignal): Promise<readonly RefResult[]> {
    const forbidden = await policyRejections(this.#deps, view, push, this.#target.quarantineDir, signal);
    if (forbidden.size === 0) return await this.#moveRefs(view, push, signal);
    const refused = (update: RefUpdate): RefResult => ({
      ref: update.ref,
      status: "rejected",
      ...(forbidden.get(update) ?? atomicFailure),
    });
    if (push.atomic) return push.commands.map(refused);
    const allowed = push.commands.filter((update) => !forbidden.has(update));
    const results = await this.#moveRefs(view, { ...push, commands: allowed }, signal);
    const resultOf = new Map(allowed.map((update, index) => [update, results[index]]));
    return push.commands.map((update) => resultOf.get(update) ?? refused(update));
  }

  async #moveRefs(view: DiskView, push: WriteRequest, signal: AbortSignal): Promise<readonly RefResult[]> {
    const { repository, relativePath, journalDir } = this.#target;
    const first = await merge(view, push.commands, push.atomic);
    if (first.live.length === 0) return first.results;
    await checkGrowth(view.refs, first.live);
    const { refStorage } = view.config;
    const target = { repository, relativePath, journalDir, refStorage, snapshot: await view.snapshot(signal) };
    const deletesHead = first.live.some(({ ref, newOid }) => ref === view.namedByHead && isZeroOid(newOid));
    // Stock git may have let HEAD name a symbolic ref. Without that, HEAD names the branch itself.
    if (deletesHead && view.namedByHead !== view.head) await writeHead(target, view.head, this.#deps, signal);
    // From here on the push is completed even if the client disconnects.
    await using move = await RefMove.begin(target, { updates: first.live, atomic: push.atomic, pack: push.pack }, this.#deps);
    const results = await new RefUpdater(target, push, move, this.#deps).run(view);
    return push.commands.map((update) => results.get(update) ?? { ref: update.ref, status: "unknown", reason: "git died" });
  }
}
