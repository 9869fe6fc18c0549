import type { HookedPush } from "../../../src/hooks/hooked-push.ts";
import type { RefResult, RefUpdate } from "../../../src/refs/index.ts";
import type { Generation, PublishRequest, PublishResult } from "../../../src/storage/index.ts";
import type { Entry } from "../storage/ledger.ts";
import { idOf, zero } from "../storage/objects.ts";
import type { Push } from "../storage/push-book.ts";
import type { Scene } from "../storage/scene.ts";

/** A client's push. Each has a user of its own. */
interface ClientPush {
  readonly user: string;
  readonly path: string;
  readonly commands: readonly RefUpdate[];
  readonly pushOptions: readonly string[];
  /** "open" without a response; "failed" after an error, which means that nothing was written. */
  response: "open" | "failed" | readonly RefResult[];
}

/** A request to the storage, for one push or a batch. */
interface Commit {
  readonly request: PublishRequest;
  readonly pushes: readonly ClientPush[];
  /** The result of its last connectivity check. */
  disconnected: readonly string[];
}

/** An update that a generation has applied. An update of an alias is two: one for each name. */
interface Move {
  readonly key: string;
  readonly generation: Generation;
  /** Whether other pushes of the same generation have put the ref back. */
  readonly isReverted: boolean;
}

const keyOf = (user: string, { ref, oldOid, newOid }: RefUpdate) => `${user}: ${ref} ${idOf(oldOid)}->${idOf(newOid)}`;

/**
 * Compares what clients and hooks were told with what each push has moved. It learns that by applying the requests that a record names to
 * the refs before it, without the code under test.
 */
export class PushLog {
  readonly #scene: Scene;
  readonly #pushes = new Map<string, ClientPush>();
  readonly #commits = new Map<string, Commit>();
  readonly #inspected = new Set<string>();
  /** The path of each notified update. */
  readonly #notified = new Map<string, string>();
  /** The repositories with records that may lack their outbox entries. */
  readonly #inferred = new Set<string>();

  constructor(scene: Scene) {
    this.#scene = scene;
  }

  begin(path: string, commands: readonly RefUpdate[]): ClientPush {
    const user = this.#scene.newName("user");
    const push: ClientPush = { user, path, commands, pushOptions: [`option of ${user}`], response: "open" };
    this.#pushes.set(user, push);
    this.#scene.trace(() => `push of ${commands.map((command) => keyOf(user, command)).join(", ")}`);
    return push;
  }

  inspected({ caller }: HookedPush): void {
    this.#inspected.add(caller.user);
  }

  notified({ caller: { user }, repository: { relativePath }, commands, pushOptions }: HookedPush): void {
    const { ledger, coverage, trace } = this.#scene;
    const push = this.#pushes.get(user);
    if (push?.path !== relativePath || push.pushOptions.join() !== pushOptions.join()) {
      ledger.break(`${relativePath}: a notification for ${user} has the repository or the options of another push`);
    }
    for (const command of commands) this.#notified.set(keyOf(user, command), relativePath);
    trace(() => `notification of ${commands.map((command) => keyOf(user, command)).join(", ")}`);
    coverage.add("hook: notified");
  }

  allowInference(path: string): void {
    this.#inferred.add(path);
  }

  /** Sends a request under a name of its own, which its record will have. Also enters it for the checks of the storage simulator. */
  async publish(request: PublishRequest, send: (named: PublishRequest) => Promise<PublishResult>): Promise<PublishResult> {
    const scene = this.#scene;
    const { path, base, atomic } = request;
    const actor = scene.newName("push");
    const pushes = (request.actor ?? "").split(", ").flatMap((user) => this.#pushes.get(user) ?? []);
    const commit: Commit = { request, pushes, disconnected: [] };
    this.#commits.set(actor, commit);
    const follow = <T extends { readonly ref: string }>(one: T) => ({ ...one, ref: base.symbolicRefs.get(one.ref) ?? one.ref });
    const newestN = () => scene.ledger.newest(path)?.generation.n ?? 0;
    const entry: Push = {
      ...{ actor, base, updates: request.updates.map(follow), atomic, fromN: newestN(), untilN: Number.POSITIVE_INFINITY },
      ...{ answer: "open", disconnected: new Set<string>() },
    };
    scene.pushes.push(entry);
    scene.trace(() => `${actor} on ${base.n} is for ${request.actor}`);
    const disconnected: PublishRequest["disconnected"] = async (...args) => {
      commit.disconnected = await request.disconnected(...args);
      for (const ref of commit.disconnected) entry.disconnected.add(follow({ ref }).ref);
      return commit.disconnected;
    };
    try {
      const published = await send({ ...request, actor, disconnected });
      entry.answer = { ...published, results: published.results.map(follow) };
      scene.confirm(published.generation);
      if (pushes.length > 1 && published.results.every(({ status }) => status === "ok")) {
        scene.coverage.add(`batch: ${pushes.some(({ user }) => this.#inspected.has(user)) ? "after pre-receive" : "unchecked"}`);
      }
      return published;
    } catch (error) {
      entry.answer = "failed";
      throw error;
    } finally {
      entry.untilN = newestN();
    }
  }

  /** Describes a moved ref of which the hooks have not been notified. Default `writers`: all nodes. */
  firstUnnotified(writers?: readonly string[]): string | undefined {
    for (const { key, generation, isReverted } of this.#moves()) {
      const { path, n, writer } = generation;
      if (this.#notified.has(key) || writers?.includes(writer) === false || (isReverted && this.#inferred.has(path))) continue;
      return `${path}: the hooks were not notified of ${key} in generation ${n}`;
    }
    return undefined;
  }

  checkNotified(when: string, writers?: readonly string[]): void {
    const missed = this.firstUnnotified(writers);
    if (missed) this.#scene.ledger.break(`${missed} ${when}`);
  }

  /** Checks a history that has ended. */
  check(): void {
    const { ledger } = this.#scene;
    this.checkNotified("at all");
    const moved = new Set(this.#moves().map(({ key }) => key));
    for (const [key, path] of this.#notified) {
      if (!moved.has(key) && !this.#inferred.has(path)) ledger.break(`${path}: the hooks were notified of ${key}, which did not happen`);
    }
    for (const { user, path, commands, response } of this.#pushes.values()) {
      for (const [at, command] of response === "open" ? [] : commands.entries()) {
        const status = typeof response === "string" ? "rejected" : response[at]?.status;
        const key = keyOf(user, command);
        if (status === "ok" && !moved.has(key)) ledger.break(`${path}: ${key} was acknowledged and is in no generation`);
        if (status === "rejected" && moved.has(key)) ledger.break(`${path}: ${key} was rejected and is in a generation`);
      }
    }
  }

  #moves(): Move[] {
    return [...this.#scene.ledger.chains.values()].flatMap((chain) =>
      chain.flatMap((entry, at) => (entry.generation.change?.kind === "push" ? this.#replay(chain[at - 1] as Entry, entry) : [])),
    );
  }

  #replay(before: Entry, { generation, refs: after }: Entry): Move[] {
    const refs = new Map(before.refs);
    const targetOf = (ref: string) => before.generation.symbolicRefs.get(ref) ?? ref;
    const moves: Move[] = [];
    for (const actor of generation.change?.actor.split(", ") ?? []) {
      const { request, pushes, disconnected } = this.#commits.get(actor) as Commit;
      const valid = request.updates.filter(
        ({ ref, oldOid }) => (refs.get(targetOf(ref)) ?? zero) === oldOid && !disconnected.includes(ref),
      );
      for (const update of request.atomic && valid.length < request.updates.length ? [] : valid) {
        const target = targetOf(update.ref);
        refs.set(target, update.newOid);
        const { user = "" } = pushes.find(({ commands }) => commands.some((one) => keyOf("", one) === keyOf("", update))) ?? {};
        const isReverted = before.refs.get(target) === after.get(target);
        for (const ref of new Set([update.ref, target])) moves.push({ key: keyOf(user, { ...update, ref }), generation, isReverted });
      }
    }
    if ([...refs.keys(), ...after.keys()].some((ref) => (refs.get(ref) ?? zero) !== (after.get(ref) ?? zero))) {
      this.#scene.ledger.break(`${generation.path}: generation ${generation.n} does not match its pushes`);
    }
    return moves;
  }
}
