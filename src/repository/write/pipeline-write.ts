import { abortable, type Caller } from "../../base/index.ts";
import {
  abortOnReturn,
  checkPushOptions,
  commandOverheadBytes,
  emptyPack,
  type Git,
  PushBody,
  reportOf,
  untilAborted,
  type VersionView,
  type WriteToClient,
} from "../../git/index.ts";
import type { PushHooks, PushTarget, PushThroughHooks } from "../../hooks/index.ts";
import type { RefResult } from "../../refs/index.ts";
import type { ReceivePackOptions } from "../repositories.ts";
import { Pipeline, type PipelineDeps, type WriteTarget } from "./pipeline.ts";
import { type Origin, originRules, type WriteRequest } from "./write-request.ts";

export interface PipelineWriteDeps extends PipelineDeps {
  readonly git: PipelineDeps["git"] & Pick<Git, "receivePack" | "memory">;
  readonly pushHooks: Pick<PushHooks, "begin">;
}

/** The two ways into the pipeline, as `RepositoryWrite` describes them. Each mode extends this with its `commit`. */
export abstract class PipelineWrite implements WriteTarget {
  readonly view: VersionView;
  readonly caller: Caller;
  readonly #hooksTarget: PushTarget;
  readonly #deps: PipelineWriteDeps;

  constructor(view: VersionView, target: Omit<PushTarget, "symbolicRefs">, deps: PipelineWriteDeps) {
    this.view = view;
    this.caller = target.caller;
    this.#hooksTarget = { ...target, symbolicRefs: view.symbolicRefs };
    this.#deps = deps;
  }

  abstract quarantineDir(): Promise<string>;
  abstract commit(request: WriteRequest, signal: AbortSignal): Promise<readonly RefResult[]>;

  async repair(_signal: AbortSignal, _error?: unknown): Promise<boolean> {
    return false;
  }

  receivePack(body: AsyncIterable<Uint8Array>, signal: AbortSignal, options: ReceivePackOptions = {}): AsyncIterable<Uint8Array> {
    return abortOnReturn(signal, (limited) => this.#receivePack(body, options, limited));
  }

  async push(request: WriteRequest<AsyncIterable<Uint8Array>>, signal: AbortSignal): Promise<readonly RefResult[]> {
    const { origin, commands, pack, pushOptions = [] } = request;
    const hooks = await this.#hooks(origin, () => {});
    checkPushOptions(pushOptions.length, pushOptions.join("").length);
    using memory = this.#deps.git.memory.reserve();
    // The caller of an import holds its refs already. A second reservation would compete with its own.
    if (originRules[origin].checks === "strict") memory.grow(commands.length * commandOverheadBytes);
    const noObjects = async function* (pack: Uint8Array): AsyncGenerator<Uint8Array> {
      yield pack;
    };
    const source = untilAborted(pack ?? noObjects(emptyPack(this.view.objectFormat)), signal)[Symbol.asyncIterator]();
    try {
      const { results } = await new Pipeline(this, { request, body: new PushBody(source), hooks }, this.#deps, signal).run();
      if (hooks) await abortable(hooks.notified, signal);
      return results;
    } catch (error) {
      await this.repair(signal, error);
      throw error;
    } finally {
      await source.return?.();
    }
  }

  async *#receivePack(
    stream: AsyncIterable<Uint8Array>,
    { staysOpen = false, hideRefs, onReport }: ReceivePackOptions,
    signal: AbortSignal,
  ): AsyncGenerator<Uint8Array, void, undefined> {
    using session = this.#deps.git.receivePack(stream, { staysOpen }, signal);
    const { messages } = session;
    const hooks = await this.#hooks("client", (text) => messages.put(text));
    try {
      const push = await session.read(this.view.objectFormat);
      if (!push) return;
      const { commands, atomic, pushOptions } = push.request;
      const request = { origin: "client", commands, atomic, pushOptions } as const;
      const client = { ...push.request, hideRefs, messages };
      const outcome = new Pipeline(this, { request, body: push.body, hooks, client }, this.#deps, signal).run();
      const results = outcome.then((ended) => ended.results);
      const reported = reportOf(commands, results).then(onReport);
      try {
        yield* session.respond(push, outcome, hooks && outcome.then(() => hooks.notified, ignore));
      } finally {
        await reported;
      }
    } catch (error) {
      // The response has begun, so this push fails. The next push finds repaired files.
      await this.repair(signal, error);
      throw error;
    }
  }

  async #hooks(origin: Origin, writeToClient: WriteToClient): Promise<PushThroughHooks | undefined> {
    return originRules[origin].hooks ? await this.#deps.pushHooks.begin(this.#hooksTarget, writeToClient) : undefined;
  }
}

function ignore(): void {}
