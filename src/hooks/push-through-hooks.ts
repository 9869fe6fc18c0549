import type { Caller, RepositoryName } from "../base/index.ts";
import type { CheckedPush, PushInspection, QuarantinedPush, Say, SmallPush } from "../git/index.ts";
import { followSymbolicRefs, type RefResult, type RefUpdate, type SymbolicRefs } from "../refs/index.ts";
import type { HookedPush, ShownObjects, ToldRefusal } from "./hooked-push.ts";
import type { RepositoryHooks } from "./hooks.ts";
import type { Notice } from "./notices.ts";

/** Where a push comes from and where it goes. */
export interface PushOrigin {
  readonly repository: RepositoryName;
  readonly caller: Caller;
  /** The generation that the push builds on; 0 on a plain disk. */
  readonly base: number;
  readonly symbolicRefs: SymbolicRefs;
  /** Called if the push is refused, or one of its refs. */
  readonly onRefusal?: ((refusal: ToldRefusal) => void) | undefined;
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

  async inspect(push: QuarantinedPush, signal: AbortSignal): Promise<readonly (string | undefined)[]> {
    const { hooks, showObjects } = this.#deps;
    if (!hooks.mayRefuse) return [];
    const directories = await push.open();
    using shown = showObjects(directories.objectDir);
    const said = { stdout: [] as Uint8Array[], stderr: [] as Uint8Array[] };
    const say: Say = (text, stream = "stdout") => {
      said[stream].push(text);
      this.#say(text, stream);
    };
    const { facts, positions } = this.#expand(push);
    const refusals = await hooks.inspect(facts, { ...directories, shownAs: shown?.path }, say, signal);
    const refusal = refusals.find((one) => one !== undefined);
    if (refusal) this.#from.onRefusal?.({ ...refusal, stdout: Buffer.concat(said.stdout), stderr: Buffer.concat(said.stderr) });
    return positions.map((own) => own.map((at) => refusals[at]?.reason).find((reason) => reason !== undefined));
  }

  /** Lets `write` commit a push, and begins to tell hooks of the refs that have moved. `write` returns undefined if it has written nothing. */
  through<P extends CheckedPush | SmallPush, R extends readonly RefResult[] | undefined>(
    write: (push: P, signal: AbortSignal) => Promise<R>,
  ): (push: P, signal: AbortSignal) => Promise<R> {
    return async (push, signal) => {
      const { hooks, announcer } = this.#deps;
      if (hooks.listeners.length === 0) return await write(push, signal);
      const { facts, positions } = this.#expand(push);
      const notice = await announcer.announce(facts, this.#from.base, hooks, signal);
      let written: { readonly results: R } | undefined;
      try {
        written = { results: await write(push, signal) };
        return written.results;
      } finally {
        const results = written?.results ?? [];
        const isKnown = written && results.every(({ status }) => status !== "unknown");
        const moved = new Set(positions.filter((_, at) => results[at]?.status === "ok").flat());
        const commands = notice.commands.filter((_, at) => moved.has(at));
        if (isKnown) this.#heard = announcer.tell({ ...notice, commands, moved: true }, hooks, this.#say);
        else announcer.leave(notice);
      }
    };
  }

  async followUp(): Promise<void> {
    await this.#heard;
  }

  /** An update of a symbolic ref is shown under that name and under its target's, so that no alias gets around a rule for either. */
  #expand({ commands, pushOptions = [] }: PushFacts): ExpandedPush {
    const { repository, caller, symbolicRefs } = this.#from;
    const shown: HookedPush["commands"][number][] = [];
    const known = new Map<string, number>();
    const positionOf = ({ ref, oldOid, newOid }: RefUpdate) => {
      const key = `${oldOid} ${newOid} ${ref}`;
      const position = known.get(key) ?? shown.push({ ref, oldOid, newOid }) - 1;
      known.set(key, position);
      return position;
    };
    const positions = commands.map((command) => [command, ...followSymbolicRefs([command], symbolicRefs).updates].map(positionOf));
    return { facts: { repository, caller, commands: shown, pushOptions }, positions };
  }
}
