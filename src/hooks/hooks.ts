import { CodedError, startDeadline } from "../base/index.ts";
import type { WriteToClient } from "../git/index.ts";
import type { Tracer } from "../observability/index.ts";
import { gitlabAccess, gitlabCounter, gitlabListener } from "./gitlab.ts";
import { GitlabClient, type GitlabOptions } from "./gitlab-client.ts";
import {
  type HookedPush,
  type InspectedDirectories,
  type Inspector,
  type Listener,
  type Refusal,
  undecidedRefusal,
  type WithDirectories,
} from "./hooked-push.ts";
import { ScriptFinder } from "./script-finder.ts";
import { type ScriptsDeps, scriptInspectors, scriptListener, unlistedScriptsInspector, unlistedScriptsListener } from "./scripts.ts";
import { type WebhooksDeps, type WebhooksOptions, webhookInspectors, webhookListener } from "./webhooks.ts";

export interface HooksOptions {
  /** The directory with the server hooks of all repositories. */
  readonly customHooksDir: string | undefined;
  /** Undefined if there are none. */
  readonly webhooks: WebhooksOptions | undefined;
  /** Undefined if GitLab is not asked about pushes. */
  readonly gitlab: GitlabOptions | undefined;
  /** Timeout for the hooks of one push before its refs are updated, and again afterwards. Default: 1 min. */
  readonly timeoutMs: number;
  /** Maximum hook output that a client gets for its push. Default: 64 KiB before the refs are updated, and as much again afterwards. */
  readonly maxOutputBytes: number;
}

/** The options that a node uses unless it is configured otherwise. */
const defaultHooksOptions: HooksOptions = {
  customHooksDir: undefined,
  webhooks: undefined,
  gitlab: undefined,
  timeoutMs: 60_000,
  maxOutputBytes: 65_536,
};

export interface HooksDeps extends ScriptsDeps, WebhooksDeps {
  /** Undefined if tracing is disabled. */
  readonly tracer?: Tracer | undefined;
  /** The finder for `customHooksDir` that the node's status reports on. Default: a new one. */
  readonly scripts?: ScriptFinder | undefined;
}

/** The hooks of a node: the operator's programs that may refuse pushes or are notified of them. */
export class Hooks {
  readonly #options: HooksOptions;
  readonly #deps: HooksDeps;
  readonly #gitlab: GitlabClient | undefined;
  readonly #scripts: ScriptFinder;

  constructor(options: Partial<HooksOptions>, deps: HooksDeps) {
    this.#options = { ...defaultHooksOptions, ...options };
    this.#deps = { ...deps, logger: deps.logger.child({ part: "hooks" }) };
    this.#gitlab = this.#options.gitlab && new GitlabClient(this.#options.gitlab, deps);
    this.#scripts = deps.scripts ?? new ScriptFinder(this.#options);
  }

  /** Where the operator keeps hooks for one repository of a cluster, the same on every node. */
  dirOf(relativePath: string): string | undefined {
    return this.#scripts.dirOf(relativePath);
  }

  get asksGitlab(): boolean {
    return this.#gitlab !== undefined;
  }

  /** Whether any hooks are configured for repositories that have none of their own. */
  get areConfigured(): boolean {
    const { customHooksDir, webhooks, gitlab } = this.#options;
    return customHooksDir !== undefined || webhooks !== undefined || gitlab !== undefined;
  }

  /**
   * The hooks that pushes to a repository run now; undefined if there are none. `ownDirs` hold the repository's own hooks. If scripts
   * cannot be listed, the result refuses pushes and puts off their notifications.
   */
  async of(ownDirs: readonly string[], use: "push" | "redelivery" = "push"): Promise<RepositoryHooks | undefined> {
    const { webhooks } = this.#options;
    const gitlab = this.#gitlab;
    const scripts = await this.#scriptsOf(ownDirs, use);
    const inspectors = [
      ...(gitlab ? [gitlabAccess(gitlab)] : []),
      ...scripts.inspectors,
      ...(webhooks ? webhookInspectors(webhooks, this.#deps) : []),
      ...(gitlab ? [gitlabCounter(gitlab)] : []),
    ];
    const listeners = [gitlab && gitlabListener(gitlab), scripts.listener, webhooks && webhookListener(webhooks, this.#deps)].filter(
      (listener) => listener !== undefined,
    );
    if (inspectors.length === 0 && listeners.length === 0) return undefined;
    return new RepositoryHooks(this.#options, { ...this.#deps, inspectors, listeners });
  }

  async #scriptsOf(
    ownDirs: readonly string[],
    use: "push" | "redelivery",
  ): Promise<{ readonly inspectors: readonly Inspector[]; readonly listener: Listener | undefined }> {
    try {
      const files = await this.#scripts.find(ownDirs);
      // The process that took the push had the directory, or else the entry does not name this listener.
      const mustWait = use === "redelivery" && this.#scripts.isMissing && files["post-receive"].length === 0;
      const listener = mustWait ? unlistedScriptsListener : scriptListener(files, this.#deps);
      return { inspectors: scriptInspectors(files, this.#deps), listener };
    } catch (error) {
      return { inspectors: [unlistedScriptsInspector(error, this.#deps)], listener: unlistedScriptsListener };
    }
  }
}

interface RepositoryHooksDeps extends HooksDeps {
  readonly inspectors: readonly Inspector[];
  readonly listeners: readonly Listener[];
}

type RefusalWithPhase = Refusal & Pick<Inspector, "moment">;

/** The hooks that one push runs. */
export class RepositoryHooks {
  readonly #options: HooksOptions;
  readonly #deps: RepositoryHooksDeps;

  constructor(options: HooksOptions, deps: RepositoryHooksDeps) {
    this.#options = options;
    this.#deps = deps;
  }

  /** The names of the listeners to notify of pushes. */
  get listeners(): readonly string[] {
    return this.#deps.listeners.map(({ name }) => name);
  }

  /** Whether any hook runs before refs are updated. */
  get mayRefuse(): boolean {
    return this.#deps.inspectors.length > 0;
  }

  /** Whether any of those reads the refs in the git directory. */
  get readRefs(): boolean {
    return this.#deps.inspectors.some(({ readsRefs }) => readsRefs);
  }

  /**
   * Runs all hooks that may refuse the push. Returns for each command why it is refused; undefined if it is not. Errors: the signal's
   * reason.
   */
  async inspect(
    push: HookedPush,
    directories: InspectedDirectories,
    writeToClient: WriteToClient,
    signal: AbortSignal,
  ): Promise<readonly (RefusalWithPhase | undefined)[]> {
    using deadline = startDeadline(this.#deps.clock, this.#options.timeoutMs, signal);
    const bounded = boundedOutput(writeToClient, this.#options.maxOutputBytes);
    const runPhase = async (moment: Inspector["moment"], subject: HookedPush): Promise<RefusalWithPhase | undefined> => {
      for (const inspector of this.#deps.inspectors) {
        if (inspector.moment !== moment) continue;
        const refusal = await this.#runInspector(inspector, subject, directories, bounded, deadline.signal);
        signal.throwIfAborted();
        if (refusal !== undefined) return { ...refusal, moment };
      }
      return undefined;
    };
    const refusal = await runPhase("pre-receive", push);
    if (refusal !== undefined) return push.commands.map(() => refusal);
    const refusals: (RefusalWithPhase | undefined)[] = [];
    for (const command of push.commands) refusals.push(await runPhase("update", { ...push, commands: [command] }));
    return refusals;
  }

  /** Notifies the listeners in `names` of a push whose refs were updated. Returns the names of those that failed. Never rejects. */
  async notify(
    push: HookedPush,
    names: readonly string[],
    repository: WithDirectories,
    writeToClient: WriteToClient,
    signal: AbortSignal,
  ): Promise<readonly string[]> {
    const { clock, logger, listeners } = this.#deps;
    using deadline = startDeadline(clock, this.#options.timeoutMs, signal);
    const bounded = boundedOutput(writeToClient, this.#options.maxOutputBytes);
    const failed: string[] = [];
    for (const listener of listeners) {
      if (!names.includes(listener.name)) continue;
      try {
        if (!(await listener.notify(push, repository, bounded, deadline.signal))) failed.push(listener.name);
      } catch (error) {
        const { relativePath } = push.repository;
        logger.warn("a hook could not be notified of a push", { relativePath, listener: listener.name, error });
        if (!CodedError.is(error, "repository_not_found")) failed.push(listener.name);
      }
    }
    return failed;
  }

  /** Fails closed: a push is refused if a hook cannot reach a decision. */
  async #runInspector(
    inspector: Inspector,
    push: HookedPush,
    directories: InspectedDirectories,
    writeToClient: WriteToClient,
    signal: AbortSignal,
  ): Promise<Refusal | undefined> {
    try {
      const { tracer } = this.#deps;
      if (!tracer) return await inspector.ask(push, directories, writeToClient, signal);
      return await tracer.step(`hook ${inspector.moment}`, {}, () => inspector.ask(push, directories, writeToClient, signal));
    } catch (error) {
      const { relativePath } = push.repository;
      this.#deps.logger.warn("a push is refused because a hook did not respond", { relativePath, moment: inspector.moment, error });
      if (CodedError.is(error, "deadline_exceeded")) return undecidedRefusal("the server's hooks timed out");
      return undecidedRefusal("the server's hooks did not respond");
    }
  }
}

const truncationNote = "\n(the remaining output of the server's hooks is truncated)\n";

/** Forwards at most `maxBytes` of hook output. */
function boundedOutput(writeToClient: WriteToClient, maxBytes: number): WriteToClient {
  let leftBytes = maxBytes;
  return (text, stream) => {
    if (leftBytes < 0 || text.length === 0) return;
    if (text.length <= leftBytes) writeToClient(text, stream);
    else writeToClient(Buffer.concat([text.subarray(0, leftBytes), Buffer.from(truncationNote)]), stream);
    leftBytes -= text.length;
  };
}
