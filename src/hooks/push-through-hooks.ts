import { type Caller, mapInSlices, type RepositoryName } from "../base/index.ts";
import type { CheckedPush, PushInspection, QuarantinedPush, SmallPush, WriteToClient } from "../git/index.ts";
import { followSymbolicRefs, type RefResult, type RefUpdate, type Rejection, type SymbolicRefs } from "../refs/index.ts";
import type { ExposedObjects, HookedPush, Refusal } from "./hooked-push.ts";
import type { RepositoryHooks } from "./hooks.ts";
import { HooksRefused } from "./hooks-refused.ts";
import { type OutboxEntry, splitForNotices } from "./outbox.ts";

/** Where a push comes from and where it goes. */
export interface PushOrigin {
  readonly repository: RepositoryName;
  readonly caller: Caller;
  /** The generation that the push builds on; 0 on a standalone node. */
  readonly base: number;
  readonly symbolicRefs: SymbolicRefs;
  /** The only incarnation of the repository that the push can commit to. Undefined on a standalone node. */
  readonly incarnation?: RepositoryIncarnation;
}

/** A repository in an object store, from its creation to its removal. */
export interface RepositoryIncarnation {
  readonly poolId: string;
  readonly repoId: string;
}

/** Commits a push. It may upload objects at once, but must not move a ref before `enqueued` has resolved. */
export type WriteAfterOutbox<P, R> = (push: P, signal: AbortSignal, enqueued: Promise<unknown> | undefined) => Promise<R>;

/** Ensures that hooks are notified of a push. */
export interface PushNotifier {
  /** Writes an outbox entry for a push that is about to be committed. Errors: those of the outbox. */
  enqueue(push: HookedPush, base: number, hooks: RepositoryHooks, signal: AbortSignal): Promise<OutboxEntry>;
  /** Leaves it to the next round to determine the outcome of an enqueued push. */
  defer(entry: OutboxEntry): void;
  /** Notifies an entry's listeners that its refs were updated. Does not wait for the removal of the entry. Never rejects. */
  notify(entry: OutboxEntry, hooks: RepositoryHooks, writeToClient: WriteToClient): Promise<void>;
}

export interface PushThroughHooksDeps {
  readonly hooks: RepositoryHooks;
  readonly notifier: PushNotifier;
  /** See `HookedRepositories.showObjects`. */
  readonly showObjects: (objectDir: string) => ExposedObjects | undefined;
}

type PushDetails = Pick<CheckedPush, "commands" | "pushOptions">;

/** A push as hooks see it. */
interface ExpandedPush {
  readonly facts: HookedPush;
  /** For each command of the push, the positions in `facts.commands` of the refs that it changes. */
  readonly positions: readonly (readonly number[])[];
}

/** Runs the hooks of one push. */
export class PushThroughHooks implements PushInspection {
  readonly #from: PushOrigin;
  readonly #deps: PushThroughHooksDeps;
  #writeToClient: WriteToClient = () => {};
  #notified: Promise<unknown> = Promise.resolve();

  constructor(from: PushOrigin, deps: PushThroughHooksDeps) {
    this.#from = from;
    this.#deps = deps;
  }

  /** Whether a hook may refuse the push. Then it needs a quarantine of its own. */
  get mayRefuse(): boolean {
    return this.#deps.hooks.mayRefuse;
  }

  begin(writeToClient: WriteToClient): void {
    this.#writeToClient = writeToClient;
  }

  async inspect(push: QuarantinedPush, signal: AbortSignal): Promise<readonly (Rejection | undefined)[]> {
    const { hooks, showObjects } = this.#deps;
    if (!hooks.mayRefuse) return [];
    const directories = await push.open({ withRefs: hooks.readRefs });
    using exposed = showObjects(directories.objectDir);
    const captured = { stdout: [] as Uint8Array[], stderr: [] as Uint8Array[] };
    const writeToClient: WriteToClient = (text, stream = "stdout") => {
      captured[stream].push(text);
      this.#writeToClient(text, stream);
    };
    const { facts, positions } = await this.#expand(push);
    const refusals = await hooks.inspect(facts, { ...directories, exposedPath: exposed?.path }, writeToClient, signal);
    const output = { stdout: Buffer.concat(captured.stdout), stderr: Buffer.concat(captured.stderr) };
    // A pre-receive hook rejects all commands with one refusal, and they share its error.
    const rejections = new Map<Refusal, Rejection>();
    return push.commands.map((command, index) => {
      const refusal = positions[index]?.map((at) => refusals[at]).find((one) => one !== undefined);
      if (refusal && !rejections.has(refusal)) {
        rejections.set(refusal, { problem: "other", reason: refusal.reason, error: new HooksRefused({ ...refusal, ...output }, command) });
      }
      return refusal && rejections.get(refusal);
    });
  }

  /**
   * Wraps `write`, which commits a push, and starts notifying hooks of the updated refs. `write` returns undefined if it has written
   * nothing.
   */
  through<P extends CheckedPush | SmallPush, R extends readonly RefResult[] | undefined>(
    write: WriteAfterOutbox<P, R>,
  ): (push: P, signal: AbortSignal) => Promise<R> {
    return async (push, signal) => {
      const { hooks, notifier } = this.#deps;
      if (hooks.listeners.length === 0) return await write(push, signal, undefined);
      const { facts, positions } = await this.#expand(push);
      const notices: OutboxEntry[] = [];
      const enqueue = async () => {
        for (const commands of splitForNotices(facts.commands)) {
          notices.push(await notifier.enqueue({ ...facts, commands }, this.#from.base, hooks, signal));
        }
      };
      const enqueued = enqueue();
      // `write` reports a failure, if it gets that far.
      const enqueueEnded = enqueued.catch(() => {});
      let written: { readonly results: R } | undefined;
      try {
        written = { results: await write(push, signal, enqueued) };
        return written.results;
      } finally {
        await enqueueEnded;
        const results = written?.results ?? [];
        const moved = new Set(
          positions.flatMap((own, index) => (results[index]?.status === "ok" ? own.map((at) => facts.commands[at]) : [])),
        );
        const tell = (notice: OutboxEntry) =>
          notifier.notify(
            { ...notice, commands: notice.commands.filter((one) => moved.has(one)), moved: true },
            hooks,
            this.#writeToClient,
          );
        if (written && results.every(({ status }) => status !== "unknown")) this.#notified = Promise.all(notices.map(tell));
        else for (const entry of notices) notifier.defer(entry);
      }
    };
  }

  async followUp(): Promise<void> {
    await this.#notified;
  }

  /** An update of a symbolic ref is shown under that name and under its target's, so that no alias gets around a rule for either. */
  async #expand({ commands, pushOptions = [] }: PushDetails): Promise<ExpandedPush> {
    const { repository, caller, symbolicRefs } = this.#from;
    const shown: HookedPush["commands"][number][] = [];
    const known = new Map<string, number>();
    const positionOf = ({ ref, oldOid, newOid }: RefUpdate) => {
      const key = `${oldOid} ${newOid} ${ref}`;
      const position = known.get(key) ?? shown.push({ ref, oldOid, newOid }) - 1;
      known.set(key, position);
      return position;
    };
    const positions = await mapInSlices(commands, (command) =>
      [command, ...followSymbolicRefs([command], symbolicRefs).updates].map(positionOf),
    );
    return { facts: { repository, caller, commands: shown, pushOptions }, positions };
  }
}
