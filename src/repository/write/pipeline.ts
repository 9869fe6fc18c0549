import { access } from "node:fs/promises";
import { type ByteString, type Caller, CodedError, displayText } from "../../base/index.ts";
import {
  type Git,
  type MessageQueue,
  type OpenQuarantine,
  type PushBody,
  type PushOutcome,
  type PushRequest,
  unknownOutcome,
  unpackProblem,
  type VersionView,
  type WholePack,
} from "../../git/index.ts";
import type { PushThroughHooks } from "../../hooks/index.ts";
import type { Logger } from "../../observability/index.ts";
import { type LocalPack, otherRejection, type RefResult, type RefUpdate } from "../../refs/index.ts";
import { Plan } from "./plan.ts";
import { originRules, type WriteRequest } from "./write-request.ts";

/** What a mode supplies to the pipeline. The optional members are those of a cluster. */
export interface WriteTarget {
  /** The version that the write builds on. */
  readonly view: VersionView;
  readonly caller: Caller;
  /** See `RepositoryWrite`. */
  quarantineDir(): Promise<string>;
  /** See `RepositoryWrite`. */
  commit(request: WriteRequest, signal: AbortSignal): Promise<readonly RefResult[]>;
  /** Commits a small write with others, and checks its objects if they are in a buffer. Undefined if nothing was written. */
  batch?(request: WriteRequest<WholePack | LocalPack>, signal: AbortSignal): Promise<readonly RefResult[] | undefined>;
  /** Whether the repository is known to contain every object that its objects reference. This shortens the connectivity check. */
  isComplete?(): boolean;
  /** Looks for damaged files after git has failed, or has missed objects without an error. Returns true if it has replaced some. */
  repair(signal: AbortSignal, error?: unknown): Promise<boolean>;
  /** Fails if nothing was committed and `view` was stale, because then the results may be wrong. */
  verifyBase?(): Promise<void>;
}

export interface PipelineDeps {
  readonly git: Pick<Git, "quarantine" | "maxPackBytes">;
  readonly logger: Logger;
}

export interface PipelineInput {
  readonly request: Omit<WriteRequest, "pack">;
  /** The request's pack. */
  readonly body: PushBody;
  /** Undefined if no hooks run. */
  readonly hooks: PushThroughHooks | undefined;
  /** Set if git is waiting for the results. */
  readonly client?: Pick<PushRequest, "objectFormat" | "shallowOids" | "showsProgress"> & {
    readonly hideRefs: readonly ByteString[] | undefined;
    readonly messages: MessageQueue;
  };
}

/** A larger pack is checked alone: batching would save little. */
const maxUncheckedBytes = 128 * 1024;
/** The rest of a refused pack is read up to this size, because most clients read the reason only after they have sent everything. */
const maxRefusedBytes = 32 * 1024 ** 3;

/** The steps of one write that brings objects or runs hooks, in both modes and for every origin. */
export class Pipeline {
  readonly #target: WriteTarget;
  readonly #input: PipelineInput;
  readonly #deps: PipelineDeps;
  readonly #signal: AbortSignal;
  readonly #maxPackBytes: number;
  /** The one that was opened last. */
  #quarantine: OpenQuarantine | undefined;

  constructor(target: WriteTarget, input: PipelineInput, deps: PipelineDeps, signal: AbortSignal) {
    this.#target = target;
    this.#input = input;
    this.#deps = deps;
    this.#signal = signal;
    this.#maxPackBytes = Math.min(target.caller.maxPackBytes ?? Number.POSITIVE_INFINITY, deps.git.maxPackBytes);
  }

  /** Reads the body to its end and moves the refs. Errors: those of the body, the signal's reason, `git_failed`; see `#resultsOfFailure`. */
  async run(): Promise<PushOutcome> {
    const plan = await this.#plan();
    const outcome = plan.outcome((await this.#writeUnchecked(plan)) ?? (await this.#write(plan)));
    try {
      await this.#target.verifyBase?.();
      return outcome;
    } catch (error) {
      return { ...outcome, results: this.#resultsOfFailure(error, plan.changes) };
    }
  }

  async #plan(): Promise<Plan> {
    const { view } = this.#target;
    const { request, client } = this.#input;
    const plan = await Plan.of(view, request, client?.hideRefs);
    if (client?.objectFormat !== undefined && client.objectFormat !== view.objectFormat) {
      plan.refusePack(otherRejection(`the push has ${client.objectFormat} ids, but the repository has ${view.objectFormat} ids`));
    }
    const noops = plan.changes.filter(({ isNoop, refusal }) => isNoop && !refusal).length;
    if (noops > 0) client?.messages.put(Buffer.from("warning: deleting a non-existent ref\n".repeat(Math.min(noops, 100))));
    return plan;
  }

  /** The shortcut for a small write that no hook may refuse: its batch checks the objects. Undefined if the body is still unread. */
  async #writeUnchecked(plan: Plan): Promise<readonly RefResult[] | undefined> {
    const target = this.#target;
    const { body, hooks } = this.#input;
    if (!target.batch || !plan.mayBatch || plan.pending.length === 0 || hooks?.mayRefuse) return undefined;
    const pack = await body.peekWholePack(Math.min(maxUncheckedBytes, this.#maxPackBytes), target.view.objectFormat);
    return pack && (await this.#commit(plan, pack, async (request) => await target.batch?.(request, this.#signal)));
  }

  async #write(plan: Plan): Promise<readonly RefResult[]> {
    const target = this.#target;
    const pack = await this.#checkObjects(plan).catch((error: unknown) => this.#refusePack(plan, error));
    plan.spreadRefusals();
    await this.#preReceive(plan);
    plan.spreadRefusals();
    if (plan.pending.length === 0) return [];
    const neededPack = plan.pending.some(({ isDelete }) => !isDelete) ? pack : undefined;
    return await this.#commit(plan, neededPack, async (request) => {
      // Without such hooks, the write has had its chance in `#writeUnchecked`.
      const batched = plan.mayBatch && this.#input.hooks?.mayRefuse ? await target.batch?.(request, this.#signal) : undefined;
      return batched ?? (await target.commit(request, this.#signal));
    });
  }

  /** Indexes the pack, and refuses the commands whose objects are missing or of the wrong type. Undefined if it has no objects. */
  async #checkObjects(plan: Plan): Promise<LocalPack | undefined> {
    const { request, body, client } = this.#input;
    const signal = this.#signal;
    const maxPackBytes = this.#maxPackBytes;
    const wanted = plan.pending.filter(({ isDelete }) => !isDelete);
    if (wanted.length === 0) return void (await body.drain(maxPackBytes));
    const progress = client?.showsProgress ? client.messages : undefined;
    const quarantine = await this.#openQuarantine();
    const pack = await quarantine.receive(body, { maxPackBytes, linksExist: request.known !== undefined, progress }, signal);
    const examine = (opened: OpenQuarantine) => {
      const isConnected = request.known === "history" || ((!pack || pack.linksExist === true) && this.#target.isComplete?.() === true);
      return opened.examine(wanted, { pack, isConnected, shallowOids: client?.shallowOids }, signal);
    };
    let found = await examine(await this.#openQuarantine());
    if (found.lacksObjects && (await this.#target.repair(signal))) found = await examine(await this.#openQuarantine());
    // The client is not at fault if another program has removed the pack from the quarantine.
    if (found.lacksObjects && pack) await access(pack.packFile);
    for (const change of wanted) {
      const peeledOid = found.peeled.get(change.newOid);
      if (peeledOid !== undefined) change.peeledOid = peeledOid;
      change.refusal = found.refusals.get(change);
    }
    return pack;
  }

  /** Errors: `error` itself, if it gives no reason for a client. */
  async #refusePack(plan: Plan, error: unknown): Promise<undefined> {
    const problem = unpackProblem(error, this.#quarantine?.directories);
    if (!problem) throw error;
    const { cause, reason, errorOutput, isBadObject } = problem;
    await this.#input.body.drain(maxRefusedBytes);
    if (cause === "node" || cause === "lost") this.#deps.logger.warn("this node could not take the objects of a push", { error });
    // A thin pack needs objects of the repository, which may be damaged. The pack was read already, so the client must push again.
    if ((cause === "lost" || cause === "unknown") && (await this.#target.repair(this.#signal))) {
      return void plan.refusePack(otherRejection("a damaged copy of the repository was removed; push again"));
    }
    if (errorOutput !== "") this.#input.client?.messages.put(Buffer.from(errorOutput, "latin1"));
    plan.refusePack({ problem: isBadObject ? "bad object" : "other", reason, ...(CodedError.is(error, "limit_exceeded") && { error }) });
  }

  /** Lets hooks refuse commands. They see the new objects in the quarantine. */
  async #preReceive({ pending }: Plan): Promise<void> {
    const { hooks, request } = this.#input;
    if (!hooks?.mayRefuse || pending.length === 0) return;
    const { directories } = await this.#openQuarantine(hooks.readRefs);
    const refusals = await hooks.preReceive({ commands: pending, pushOptions: request.pushOptions }, directories, this.#signal);
    for (const [index, change] of pending.entries()) change.refusal = refusals[index];
  }

  /** Writes the outbox beside the uploads of `write`, and starts post-receive. `write` returns undefined if it has written nothing. */
  async #commit<Pack, Results extends readonly RefResult[] | undefined>(
    plan: Plan,
    pack: Pack | undefined,
    write: (request: WriteRequest<Pack>) => Promise<Results>,
  ): Promise<Results | readonly RefResult[]> {
    this.#signal.throwIfAborted();
    const request = { ...this.#input.request, commands: await plan.commands(), pack };
    const outbox = await this.#input.hooks?.enqueue(request, this.#signal);
    try {
      const results = await write({ ...request, outbox });
      await outbox?.postReceive(results ?? []);
      return results;
    } catch (error) {
      await outbox?.postReceive(!this.#signal.aborted && isRefusal(error) ? [] : undefined);
      return this.#resultsOfFailure(error, request.commands);
    }
  }

  /** As in `git receive-pack`, a failure becomes a result for each ref. Errors: `error`, if its rules do not apply. */
  #resultsOfFailure(error: unknown, commands: readonly RefUpdate[]): readonly RefResult[] {
    if (this.#signal.aborted || !originRules[this.#input.request.origin].receivePackRules) throw error;
    this.#deps.logger.warn("push was not published", { error, refs: commands.slice(0, 10).map(({ ref }) => displayText(ref)) });
    return commands.map(({ ref }) =>
      isRefusal(error)
        ? { ref, status: "rejected", ...otherRejection(error.message), error }
        : { ref, status: "unknown", reason: unknownOutcome },
    );
  }

  /** Each step opens it again, because a repair replaces the repository's directories, and another program may have removed it. */
  async #openQuarantine(withRefs = false): Promise<OpenQuarantine> {
    const options = { dir: await this.#target.quarantineDir(), checks: originRules[this.#input.request.origin].checks, withRefs };
    this.#quarantine = await this.#deps.git.quarantine(this.#target.view, options, this.#signal);
    return this.#quarantine;
  }
}

/** Whether a commit's error says that no ref has moved. */
function isRefusal(error: unknown): error is CodedError {
  return CodedError.is(error) && error.code !== "outcome_unknown" && error.code !== "internal";
}
