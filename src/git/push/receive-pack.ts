import { abortable, type ByteString, CodedError } from "../../base/index.ts";
import type { LocalPack, RefResult, RefUpdate } from "../../refs/index.ts";
import { emptyPack } from "../fetch/clone-response.ts";
import type { ReceivePackOptions, ServerPush } from "../git.ts";
import { type GitInvocation, gitFailed } from "../processes/process-gate.ts";
import { readOutput } from "../processes/read-output.ts";
import { abortOnReturn } from "../protocol/abort-on-return.ts";
import { flushPkt, PktReader } from "../protocol/pkt-line.ts";
import { untilAborted } from "../protocol/until-aborted.ts";
import type { RepositoryView } from "../repository-view.ts";
import { Connectivity } from "./connectivity.ts";
import { MessageQueue } from "./message-queue.ts";
import { Push, type PushDeps, type PushLimits } from "./push.ts";
import { PushBody } from "./push-body.ts";
import { planPush } from "./push-plan.ts";
import { pumpProgress } from "./push-progress.ts";
import { pushReport, reportOf } from "./push-report.ts";
import { checkPushOptions, commandOverheadBytes, readPushRequest } from "./push-request.ts";
import { Quarantine } from "./quarantine.ts";
import { unpackProblem } from "./unpack-problem.ts";

export interface ReceivePackLimits extends PushLimits {
  /** The commands and options of a push may have this many bytes. Default: 32 MiB. */
  readonly maxCommandBytes: number;
}

/** Serves requests of `git-receive-pack`. */
export class ReceivePack {
  readonly #limits: ReceivePackLimits;
  readonly #deps: PushDeps;

  constructor(limits: ReceivePackLimits, deps: PushDeps) {
    this.#limits = limits;
    this.#deps = deps;
  }

  serve(view: RepositoryView, body: AsyncIterable<Uint8Array>, options: ReceivePackOptions): AsyncIterable<Uint8Array> {
    return abortOnReturn(options.signal, (signal) => this.#run(view, body, { ...options, signal }));
  }

  async push(
    view: RepositoryView,
    { updates, pack, pushOptions = [] }: ServerPush,
    options: ReceivePackOptions,
  ): Promise<readonly RefResult[]> {
    const { signal, inspection } = options;
    checkPushOptions(pushOptions.length, pushOptions.join("").length);
    using memory = this.#deps.memory.reserve();
    // The caller of an import holds its refs already. A second reservation would compete with its own.
    if (!options.isImport) memory.grow(updates.length * commandOverheadBytes);
    const request = { changes: updates, atomic: true, showsProgress: false, objectFormat: undefined, shallowOids: [], pushOptions };
    const changes = await planPush(view, request, options);
    const noObjects = async function* (): AsyncGenerator<Uint8Array> {
      yield emptyPack(view.objectFormat);
    };
    const source = untilAborted(pack ?? noObjects(), signal)[Symbol.asyncIterator]();
    try {
      const body = new PushBody({ [Symbol.asyncIterator]: () => source }, this.#deps.clock);
      const { results } = await new Push(this.#limits, this.#deps, { view, request, changes, outbox: new MessageQueue(), options }).run(
        body,
      );
      if (inspection) await abortable(inspection.followUp(), signal);
      return results;
    } finally {
      await source.return?.();
    }
  }

  async takePack(
    view: RepositoryView,
    quarantineDir: string,
    pack: AsyncIterable<Uint8Array>,
    signal: AbortSignal,
    { isImport = false }: Pick<ReceivePackOptions, "isImport"> = {},
  ): Promise<LocalPack> {
    const deps = isImport ? { ...this.#deps, fsckFlags: this.#deps.importFsckFlags } : this.#deps;
    const quarantine = new Quarantine(quarantineDir, await view.snapshot(signal), deps);
    const { maxPackBytes } = this.#limits;
    try {
      return await quarantine.indexPack(pack[Symbol.asyncIterator](), { maxPackBytes, onStderr: undefined, signal });
    } catch (cause) {
      const problem = isImport ? unpackProblem(cause, quarantine.directories) : undefined;
      if (!problem) throw cause;
      throw new CodedError("failed_precondition", `the repository refuses the objects of the source: ${problem.reason}`, {}, { cause });
    }
  }

  async disconnected(
    view: RepositoryView,
    quarantineDir: string,
    commands: readonly RefUpdate[],
    signal: AbortSignal,
  ): Promise<readonly ByteString[]> {
    const quarantine = new Quarantine(quarantineDir, await view.snapshot(signal), this.#deps);
    await quarantine.prepare();
    await using connectivity = new Connectivity(this.#deps.gate, quarantine.directories);
    return await connectivity.disconnected(view, commands, signal);
  }

  async isFastForward(view: RepositoryView, quarantineDir: string, { oldOid, newOid }: RefUpdate, signal: AbortSignal): Promise<boolean> {
    const quarantine = new Quarantine(quarantineDir, await view.snapshot(signal), this.#deps);
    await quarantine.prepare();
    const { directories } = quarantine;
    const invocation: GitInvocation = {
      command: "merge-base",
      flags: ["--is-ancestor"],
      operands: { revisions: [oldOid, newOid] },
      directories,
    };
    const { exit } = await readOutput(this.#deps.gate, invocation, "", signal);
    // A client can name any old value, also one that is no commit of the repository.
    if (exit.code === 1 || /^fatal: Not a valid commit name/m.test(exit.stderr)) return false;
    if (exit.code !== 0) throw gitFailed("merge-base", exit);
    return true;
  }

  async *#run(
    view: RepositoryView,
    stream: AsyncIterable<Uint8Array>,
    options: ReceivePackOptions,
  ): AsyncGenerator<Uint8Array, void, undefined> {
    using memory = this.#deps.memory.reserve();
    const reader = new PktReader({ maxBytes: this.#limits.maxCommandBytes }, untilAborted(stream, options.signal));
    try {
      const request = await readPushRequest(reader, view.objectFormat, memory);
      // Before a large push, a client sends an empty probe request to check that it may push.
      if (!request) return options.staysOpen ? undefined : await reader.drain(this.#limits.maxCommandBytes);
      const changes = await planPush(view, request, options);
      const messages = new MessageQueue();
      options.inspection?.begin((text) => messages.put(text));
      const body = new PushBody(reader.rest(), this.#deps.clock, options.staysOpen);
      const work = new Push(this.#limits, this.#deps, { view, request, changes, outbox: messages, options }).run(body);
      if (options.onReport)
        void reportOf(
          request.changes,
          work.then(({ results }) => results),
        ).then(options.onReport);
      try {
        // Some clients read nothing before they have sent everything.
        await Promise.race([body.ended, work]);
        const sideBanded = request.capabilities.has("side-band-64k");
        const pump = { clock: this.#deps.clock, keepAliveMs: this.#limits.keepAliveMs };
        if (sideBanded) yield* pumpProgress(work, messages, pump);
        yield* pushReport(request, await work);
        const followUp = options.inspection && abortable(options.inspection.followUp(), options.signal);
        if (followUp && sideBanded) yield* pumpProgress(followUp, messages, pump);
        await followUp;
        if (sideBanded) yield flushPkt;
      } finally {
        await Promise.allSettled([work]);
      }
    } finally {
      reader.close();
    }
  }
}
