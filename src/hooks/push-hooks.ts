import {
  attribute,
  type Clock,
  CodedError,
  linkSignals,
  newRequester,
  type Random,
  type RepositoryName,
  randomHex,
  sharedAbortController,
  shuffle,
  startDeadline,
} from "../base/index.ts";
import type { Say } from "../git/index.ts";
import type { Logger } from "../observability/index.ts";
import type { HookedPush, ShownObjects, WithDirectories } from "./hooked-push.ts";
import type { Hooks, RepositoryHooks } from "./hooks.ts";
import type { Notice, NoticeShelf, ReadNotice } from "./notices.ts";
import { type Announcer, type PushOrigin, PushThroughHooks } from "./push-through-hooks.ts";

/** What hooks need of the repositories of a node. */
export interface HookedRepositories {
  /** The name of this node; "" on a plain disk. */
  readonly node: string;
  /** The directories with the hooks of one repository alone. They need not exist. */
  hooksDirs(repository: RepositoryName): Promise<readonly string[]>;
  /** Runs `work` on the directories of a repository as it is now. Errors: `repository_not_found`, and those of `work`. */
  withDirectories(repository: RepositoryName): WithDirectories;
  readonly notices: NoticeShelf;
  /** Shows the objects of a push to those who are asked about it. Undefined if their requests may reach a node that cannot relay them. */
  showObjects(repository: RepositoryName, objectDir: string): ShownObjects | undefined;
}

export interface PushHooksDeps {
  readonly hooks: Hooks;
  readonly repositories: HookedRepositories;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
}

const roundEveryMs = 60_000;
const noteTimeoutMs = 10_000;
/** After so many failures in one round, whoever does not hear is probably down. */
const maxFailures = 10;
/** A round does not read more notices that have to wait, or that another node looks after. */
const maxLater = 1000;
/** A notice is given up after this time. */
const maxAgeMs = 7 * 24 * 3_600_000;

/** What came of a notice in one round. */
type Told = "heard" | "later" | "failed";

/** Takes pushes through the hooks of their repositories, and sees to it that each push is heard of at least once. */
export class PushHooks implements Announcer, AsyncDisposable {
  readonly #deps: PushHooksDeps;
  /** The ids of the notices whose pushes are committed now, or told. */
  readonly #attended = new Set<string>();
  readonly #telling = new Set<Promise<unknown>>();
  readonly #closing = sharedAbortController();

  constructor(deps: PushHooksDeps) {
    this.#deps = { ...deps, logger: deps.logger.child({ part: "hooks" }) };
  }

  /** Undefined if the repository has no hooks. Errors: `failed_precondition` if that is not known. */
  async begin(from: PushOrigin): Promise<PushThroughHooks | undefined> {
    const hooks = await this.#hooksOf(from.repository);
    const showObjects = (objectDir: string) => this.#deps.repositories.showObjects(from.repository, objectDir);
    return hooks && new PushThroughHooks(from, { hooks, announcer: this, showObjects });
  }

  async announce(push: HookedPush, base: number, hooks: RepositoryHooks, signal: AbortSignal): Promise<Notice> {
    const { clock, random, repositories } = this.#deps;
    const id = randomHex(random, 16);
    const notice = { ...push, id, node: repositories.node, base, writtenAtMs: clock.now(), listeners: hooks.listeners, moved: false };
    this.#attended.add(id);
    try {
      await repositories.notices.put(notice, signal);
    } catch (error) {
      this.#attended.delete(id);
      throw error;
    }
    return notice;
  }

  leave({ id }: Notice): void {
    this.#attended.delete(id);
  }

  tell(notice: Notice, hooks: RepositoryHooks, say: Say): Promise<boolean> {
    this.#attended.add(notice.id);
    const telling = this.#tell(notice, hooks, say).finally(() => {
      this.#telling.delete(telling);
      this.#attended.delete(notice.id);
    });
    this.#telling.add(telling);
    return telling;
  }

  /** Tells hooks what they have not heard, again and again until `signal` aborts. Never rejects. */
  async run(signal: AbortSignal): Promise<void> {
    const { clock, random, logger } = this.#deps;
    while (!signal.aborted) {
      await this.tellLeft(signal).catch((error: unknown) => {
        if (!signal.aborted) logger.warn("cannot notify hooks of earlier pushes now", { error });
      });
      await clock.sleep(roundEveryMs * (0.5 + random.float()), signal).catch(() => {});
    }
  }

  /** Tells hooks of the pushes that they have not heard of, because a process died or because they did not answer. */
  async tellLeft(signal: AbortSignal): Promise<void> {
    const { repositories, random } = this.#deps;
    const left: ReadNotice[] = [];
    for await (const read of repositories.notices.left((id) => this.#attended.has(id), signal)) left.push(read);
    const counts: Record<Told, number> = { heard: 0, later: 0, failed: 0 };
    // In any order, so that those which always fail do not keep back the others.
    for (const read of shuffle(random, left)) {
      signal.throwIfAborted();
      counts[await this.#tryAgain(read, signal)]++;
      if (counts.failed === maxFailures || counts.later === maxLater) return;
    }
  }

  /** Ends the hooks that hear of pushes now. They hear of them again from the next process that looks for what was left. */
  async [Symbol.asyncDispose](): Promise<void> {
    this.#closing.abort(new CodedError("node_unavailable", "the node is shutting down"));
    await Promise.all(this.#telling);
  }

  async #hooksOf(repository: RepositoryName): Promise<RepositoryHooks | undefined> {
    return await this.#deps.hooks.of(await this.#deps.repositories.hooksDirs(repository));
  }

  /** A notice that cannot be told, because its repository is damaged for example, must not keep back the others. */
  async #tryAgain(read: ReadNotice, signal: AbortSignal): Promise<Told> {
    let notice: Notice | undefined;
    try {
      notice = await read(signal);
      return notice ? await this.#tellAgain(notice, signal) : "later";
    } catch (error) {
      signal.throwIfAborted();
      this.#deps.logger.warn("cannot notify hooks of an earlier push now", { ...notice?.repository, error });
      return "failed";
    }
  }

  async #tellAgain(notice: Notice, signal: AbortSignal): Promise<Told> {
    const { clock, logger, repositories } = this.#deps;
    const { notices } = repositories;
    const { writtenAtMs, toldAtMs } = notice;
    if (clock.now() - writtenAtMs > maxAgeMs) {
      logger.error("hooks were never notified of a push", { ...notice.repository, listeners: notice.listeners });
      await notices.remove(notice, signal);
      return "heard";
    }
    // The pauses grow, so that hooks that are down for long are not told ever more often.
    if (toldAtMs !== undefined && clock.now() - toldAtMs < toldAtMs - writtenAtMs) return "later";
    const commands = notice.moved ? notice.commands : await notices.moved(notice, signal);
    // The push may still be on its way.
    if (!commands) return "later";
    const hooks = commands.length > 0 ? await this.#hooksOf(notice.repository) : undefined;
    if (hooks) return (await this.tell({ ...notice, commands, moved: true }, hooks, () => {})) ? "heard" : "failed";
    await notices.remove(notice, signal);
    return "heard";
  }

  async #tell(notice: Notice, hooks: RepositoryHooks, say: Say): Promise<boolean> {
    const { clock, logger, repositories } = this.#deps;
    const { notices } = repositories;
    const { commands, listeners, repository } = notice;
    using own = linkSignals(this.#closing.signal);
    const { signal } = own;
    attribute(signal, newRequester(notice.caller, repository));
    const left = commands.length === 0 ? [] : await hooks.tell(notice, listeners, repositories.withDirectories(repository), say, signal);
    using deadline = startDeadline(clock, noteTimeoutMs);
    try {
      if (left.length === 0) await notices.remove(notice, deadline.signal);
      else await notices.put({ ...notice, listeners: left, ...(signal.aborted ? {} : { toldAtMs: clock.now() }) }, deadline.signal);
    } catch (error) {
      logger.warn("hooks may be notified of a push again", { ...repository, error });
    }
    return left.length === 0;
  }
}
