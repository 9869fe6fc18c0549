import { type Caller, mapInSlices, type RepositoryName } from "../base/index.ts";
import type { CheckedPush, PushInspection, QuarantinedPush, Say, SmallPush } from "../git/index.ts";
import { followSymbolicRefs, type RefResult, type RefUpdate, type Rejection, type SymbolicRefs } from "../refs/index.ts";
import type { HookedPush, Refusal, ShownObjects } from "./hooked-push.ts";
import type { RepositoryHooks } from "./hooks.ts";
import { HooksRefused } from "./hooks-refused.ts";
import { type Notice, splitForNotices } from "./notices.ts";

/** Where a push comes from and where it goes. */
export interface PushOrigin {
  readonly repository: RepositoryName;
  readonly caller: Caller;
  /** The generation that the push builds on; 0 on a plain disk. */
  readonly base: number;
  readonly symbolicRefs: SymbolicRefs;
}

/** Sees to it that hooks hear of a push. */
export interface Announcer {
  /** Keeps a notice of a push that is about to be committed. Errors: those of the place where notices are kept. */
  announce(push: HookedPush, base: number, hooks: RepositoryHooks, signal: AbortSignal): Promise<Notice>;
  /** Leaves it to the next round to find out what came of an announced push. */
  leave(notice: Notice): void;
  /** Tells the listeners of a notice that its refs have moved. Resolves with whether all have heard. Never rejects. */
  tell(notice: Notice, hooks: RepositoryHooks, say: Say): Promise<boolean>;
}

export interface PushThroughHooksDeps {
  readonly hooks: RepositoryHooks;
  readonly announcer: Announcer;
  /** See `HookedRepositories.showObjects`. */
  readonly showObjects: (objectDir: string) => ShownObjects | undefined;
}

type PushFacts = Pick<CheckedPush, "commands" | "pushOptions">;

/** A push as hooks see it. */
interface ExpandedPush {
  readonly facts: HookedPush;
  /** For each command of the push, the positions in `facts.commands` of the refs that it changes. */
  readonly positions: readonly (readonly number[])[];
}

/** Takes one push through the hooks of its repository. */
export class PushThroughHooks implements PushInspection {
  readonly #from: PushOrigin;
  readonly #deps: PushThroughHooksDeps;
  #say: Say = () => {};
  #heard: Promise<unknown> = Promise.resolve();

  constructor(from: PushOrigin, deps: PushThroughHooksDeps) {
    this.#from = from;
    this.#deps = deps;
  }

  /** Whether the push may be served together with others, because nobody is asked about it. */
  get mayJoin(): boolean {
    return !this.#deps.hooks.mayRefuse;
  }

  begin(say: Say): void {
    this.#say = say;
  }

  async inspect(push: QuarantinedPush, signal: AbortSignal): Promise<readonly (Rejection | undefined)[]> {
    const { hooks, showObjects } = this.#deps;
    if (!hooks.mayRefuse) return [];
    const directories = await push.open();
    using shown = showObjects(directories.objectDir);
    const said = { stdout: [] as Uint8Array[], stderr: [] as Uint8Array[] };
    const say: Say = (text, stream = "stdout") => {
      said[stream].push(text);
      this.#say(text, stream);
    };
    const { facts, positions } = await this.#expand(push);
    const refusals = await hooks.inspect(facts, { ...directories, shownAs: shown?.path }, say, signal);
    const output = { stdout: Buffer.concat(said.stdout), stderr: Buffer.concat(said.stderr) };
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

  /** Lets `write` commit a push, and begins to tell hooks of the refs that have moved. `write` returns undefined if it has written nothing. */
  through<P extends CheckedPush | SmallPush, R extends readonly RefResult[] | undefined>(
    write: (push: P, signal: AbortSignal) => Promise<R>,
  ): (push: P, signal: AbortSignal) => Promise<R> {
    return async (push, signal) => {
      const { hooks, announcer } = this.#deps;
      if (hooks.listeners.length === 0) return await write(push, signal);
      const { facts, positions } = await this.#expand(push);
      const notices: Notice[] = [];
      let written: { readonly results: R } | undefined;
      try {
        for (const commands of splitForNotices(facts.commands)) {
          notices.push(await announcer.announce({ ...facts, commands }, this.#from.base, hooks, signal));
        }
        written = { results: await write(push, signal) };
        return written.results;
      } finally {
        const results = written?.results ?? [];
        const moved = new Set(
          positions.flatMap((own, index) => (results[index]?.status === "ok" ? own.map((at) => facts.commands[at]) : [])),
        );
        const tell = (notice: Notice) =>
          announcer.tell({ ...notice, commands: notice.commands.filter((one) => moved.has(one)), moved: true }, hooks, this.#say);
        if (written && results.every(({ status }) => status !== "unknown")) this.#heard = Promise.all(notices.map(tell));
        else for (const notice of notices) announcer.leave(notice);
      }
    };
  }

  async followUp(): Promise<void> {
    await this.#heard;
  }

  /** An update of a symbolic ref is shown under that name and under its target's, so that no alias gets around a rule for either. */
  async #expand({ commands, pushOptions = [] }: PushFacts): Promise<ExpandedPush> {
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
