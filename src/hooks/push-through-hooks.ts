import { type ByteString, type Caller, mapInSlices, type RepositoryName } from "../base/index.ts";
import type { HookDirectories, WriteToClient } from "../git/index.ts";
import {
  type CommittedEntry,
  followSymbolicRefs,
  type RefResult,
  type RefUpdate,
  type Rejection,
  type SymbolicRefs,
} from "../refs/index.ts";
import type { ExposedObjects, HookedPush, Refusal } from "./hooked-push.ts";
import type { RepositoryHooks } from "./hooks.ts";
import { HooksRefused } from "./hooks-refused.ts";
import { committedEntry, type OutboxEntry, splitForNotices } from "./outbox.ts";

/** Where a push goes, and for whom. */
export interface PushTarget {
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

/** A push whose outbox entries are being written. */
export interface EnqueuedPush {
  /** The push may upload objects at once, but must not move a ref before this has resolved. */
  readonly written: Promise<unknown>;
  /** What the record of a commit with these results must say of the entries. Call this after `written`. */
  committedEntries(results: readonly RefResult[]): readonly CommittedEntry[];
  /** Starts to notify the listeners of the refs that have moved. `results` is empty if nothing was written, and undefined if that is unknown. */
  postReceive(results: readonly RefResult[] | undefined): Promise<void>;
}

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
  readonly writeToClient: WriteToClient;
  /** See `HookedRepositories.showObjects`. */
  readonly showObjects: (objectDir: string) => ExposedObjects | undefined;
}

interface PushDetails {
  readonly commands: readonly RefUpdate[];
  readonly pushOptions?: readonly ByteString[] | undefined;
}

/** A push as hooks see it. */
interface ExpandedPush {
  readonly facts: HookedPush;
  /** For each command of the push, the positions in `facts.commands` of the refs that it changes. */
  readonly positions: readonly (readonly number[])[];
}

/** Runs the hooks of one push. */
export class PushThroughHooks {
  readonly #target: PushTarget;
  readonly #deps: PushThroughHooksDeps;
  #notified: Promise<unknown> = Promise.resolve();

  constructor(target: PushTarget, deps: PushThroughHooksDeps) {
    this.#target = target;
    this.#deps = deps;
  }

  /** Whether a hook may refuse the push. Then it needs a quarantine of its own. */
  get mayRefuse(): boolean {
    return this.#deps.hooks.mayRefuse;
  }

  /** Whether `preReceive` needs the refs in the git directory. */
  get readRefs(): boolean {
    return this.#deps.hooks.readRefs;
  }

  /** Resolves when the listeners were called that `postReceive` has started. */
  get notified(): Promise<unknown> {
    return this.#notified;
  }

  /** Runs the hooks that may refuse. Returns a rejection for each command; undefined accepts it. `directories` are those of the quarantine. */
  async preReceive(
    push: PushDetails,
    directories: HookDirectories & { readonly objectDir: string },
    signal: AbortSignal,
  ): Promise<readonly (Rejection | undefined)[]> {
    const { hooks, showObjects } = this.#deps;
    using exposed = showObjects(directories.objectDir);
    const captured = { stdout: [] as Uint8Array[], stderr: [] as Uint8Array[] };
    const writeToClient: WriteToClient = (text, stream = "stdout") => {
      captured[stream].push(text);
      this.#deps.writeToClient(text, stream);
    };
    const { facts, positions } = await this.#expand(push);
    const refusals = await hooks.inspect(facts, { ...directories, exposedPath: exposed?.path }, writeToClient, signal);
    const output = { stdout: Buffer.concat(captured.stdout), stderr: Buffer.concat(captured.stderr) };
    // A pre-receive hook rejects all commands with one refusal, and they share its error.
    const rejections = new Map<Refusal, Rejection>();
    return push.commands.map(({ ref, oldOid, newOid }, index) => {
      const command = { ref, oldOid, newOid };
      const refusal = positions[index]?.map((at) => refusals[at]).find((one) => one !== undefined);
      if (refusal && !rejections.has(refusal)) {
        rejections.set(refusal, { problem: "other", reason: refusal.reason, error: new HooksRefused({ ...refusal, ...output }, command) });
      }
      return refusal && rejections.get(refusal);
    });
  }

  /** Starts to write the outbox entries of a push that is about to be committed. */
  async enqueue(push: PushDetails, signal: AbortSignal): Promise<EnqueuedPush> {
    const { hooks, notifier, writeToClient } = this.#deps;
    if (hooks.listeners.length === 0) return { written: Promise.resolve(), committedEntries: () => [], postReceive: async () => {} };
    const { facts, positions } = await this.#expand(push);
    const entries: OutboxEntry[] = [];
    const write = async () => {
      for (const commands of splitForNotices(facts.commands)) {
        entries.push(await notifier.enqueue({ ...facts, commands }, this.#target.base, hooks, signal));
      }
    };
    const written = write();
    // The commit reports a failure, if it gets that far.
    const ended = written.catch(() => {});
    const movedBy = (results: readonly RefResult[]) =>
      new Set(positions.flatMap((own, index) => (results[index]?.status === "ok" ? own.map((at) => facts.commands[at]) : [])));
    const committedEntries: EnqueuedPush["committedEntries"] = (results) => {
      const moved = movedBy(results);
      return entries.flatMap((entry) => committedEntry(entry, moved));
    };
    const postReceive: EnqueuedPush["postReceive"] = async (results) => {
      await ended;
      if (!results || results.some(({ status }) => status === "unknown")) return entries.forEach((entry) => void notifier.defer(entry));
      const moved = movedBy(results);
      const notify = (entry: OutboxEntry) =>
        notifier.notify({ ...entry, commands: entry.commands.filter((one) => moved.has(one)), moved: true }, hooks, writeToClient);
      this.#notified = Promise.all(entries.map(notify));
    };
    return { written, committedEntries, postReceive };
  }

  /** An update of a symbolic ref is shown under that name and under its target's, so that no alias gets around a rule for either. */
  async #expand({ commands, pushOptions = [] }: PushDetails): Promise<ExpandedPush> {
    const { repository, caller, symbolicRefs } = this.#target;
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
