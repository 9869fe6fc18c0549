import { type Code, CodedError, linkSignals, randomHex, sharedAbortController, startDeadline } from "../base/index.ts";
import { describeFailure } from "./common/bucket-failure.ts";
import { listPages } from "./common/listing.ts";
import type { CreateResult, StoreDeps } from "./common/object-store.ts";

/** What the self-test of the store found, see `selfTestStore`. */
export interface StoreHealth {
  readonly state: "unproven" | "proven" | "read_only" | "broken";
  /** Empty when proven. */
  readonly message: string;
  readonly code?: Code;
  /** What is wrong with a proven store, without endangering the repositories in it. */
  readonly warning?: string;
  /** Why the last request since the self-test failed; "" if it succeeded. For diagnostics only. */
  readonly lastError?: string;
}

const raceWidth = 16;
const maxObjectBytes = 1024;
const maxCreates = 6;
/** How long the race goes on after its first winner. SeaweedFS 4.18 takes two seconds for each loser, one after the other. */
const raceTailMs = 2000;
const foldersWarning =
  "the store lists folders as objects, so garbage collection and copies can fail; on Azure, use an account without a hierarchical namespace";

export interface SelfTestOptions {
  /** Timeout of the whole self-test, in milliseconds. Default 60,000. */
  readonly selfTestTimeoutMs: number;
}

/**
 * Checks once what a store guarantees, with its own keys, which it removes afterwards.
 *
 * - `proven`: create-only writes, read-after-write and list order hold.
 * - `read_only`: the store ignores or refuses create-only writes; reads work.
 * - `broken`: reads or lists do not show what was written, so the store cannot be used.
 * - `unproven`: the store could not be reached; try again.
 */
export async function selfTestStore(deps: StoreDeps, options: SelfTestOptions, signal: AbortSignal): Promise<StoreHealth> {
  using deadline = startDeadline(deps.clock, options.selfTestTimeoutMs, signal);
  const test = new SelfTest(deps, deadline.signal);
  try {
    // Lists come before reads of absent keys, which AWS denies without the permission to list.
    const health = (await test.createOnly()) ?? (await test.race()) ?? (await test.listOrder()) ?? (await test.readAfterWrite());
    return health ?? { state: "proven", message: "", ...(test.listsFolders && { warning: foldersWarning }) };
  } catch (error) {
    signal.throwIfAborted();
    if (deadline.signal.aborted) {
      const cause = deps.store.lastError || "the object store does not respond";
      return { state: "unproven", message: `the self-test timed out: ${cause}`, code: "deadline_exceeded" };
    }
    if (CodedError.is(error)) return { state: "unproven", message: describeFailure(error), code: error.code };
    const message = error instanceof Error ? error.message : "the object store is unavailable";
    return { state: "unproven", message, code: "store_unavailable" };
  } finally {
    await test.cleanUp();
  }
}

class SelfTest {
  /** Valid after `listOrder`. */
  listsFolders = false;
  readonly #deps: StoreDeps;
  readonly #signal: AbortSignal;
  readonly #prefix: string;
  readonly #written: string[] = [];

  constructor(deps: StoreDeps, signal: AbortSignal) {
    this.#deps = deps;
    this.#signal = signal;
    this.#prefix = `probe/${randomHex(deps.random, 16)}/`;
  }

  async createOnly(): Promise<StoreHealth | undefined> {
    const { key, first } = await this.#firstCreate();
    if (first instanceof CodedError) return readOnly(`the store refuses writes: ${String(first.fields["answer"])}`);
    if (first.outcome === "unknown") {
      if (first.refused) return readOnly(`the store refuses create-only writes: ${first.detail}`);
      throw createFailed(first.detail);
    }
    // A proxy may have retried the request, which then found the object of the first attempt.
    if (first.outcome === "occupied" && (await this.#get(key)) !== "first") return readOnly("the store calls a new key occupied");
    const second = await this.#createAgain(key, "second");
    if (second.outcome === "created") return readOnly("the store accepted a second create-only write (If-None-Match: *) of one key");
    if (second.outcome === "unknown") {
      // A throttled write has not tested the condition.
      if (second.pauseMs !== undefined) throw createFailed(second.detail);
      // 409 is a valid response. The read below shows whether anything was overwritten.
      if (second.refused) return readOnly(`the store responds to a second create-only write with ${second.detail}`);
    }
    const found = await this.#get(key);
    if (found === "second") return readOnly("the store overwrote a key by a create-only write");
    return found === "first" ? undefined : broken("a read does not see a write that was acknowledged before it");
  }

  async race(): Promise<StoreHealth | undefined> {
    const key = this.#key("race");
    const outcomes = await this.#raceFor(key);
    const winners = outcomes.flatMap((outcome, i) => (outcome === "created" ? [String(i)] : []));
    if (winners.length > 1) return readOnly(`${winners.length} of ${raceWidth} concurrent create-only writes of one key were accepted`);
    const found = await this.#get(key);
    if (winners.length === 1 && found !== winners[0])
      return readOnly("a create-only write was accepted, but another one's content is stored");
    if (winners.length === 0 && found === undefined) {
      throw new CodedError("store_unavailable", "none of several concurrent create-only writes was made");
    }
    return undefined;
  }

  async readAfterWrite(): Promise<StoreHealth | undefined> {
    const key = this.#key("read");
    const steps: [string | undefined, () => Promise<void>][] = [
      [undefined, async () => {}],
      ["one", () => this.#put(key, "one")],
      ["two", () => this.#put(key, "two")],
      [undefined, () => this.#deps.store.delete(key, this.#signal)],
    ];
    for (const [expected, act] of steps) {
      await act();
      if ((await this.#get(key)) !== expected) return broken("a read does not see a write that was acknowledged before it");
    }
    return undefined;
  }

  async listOrder(): Promise<StoreHealth | undefined> {
    const prefix = `${this.#prefix}list/`;
    // In byte order. A locale would sort them differently. No two may differ only in case, which some file systems ignore.
    const names = ["0b", "Zb", "a-", "a0", "a_", "b0"];
    await Promise.all([...names].reverse().map((name) => this.#put(this.#key(`list/${name}`), name)));
    const keys = async (below: string, maxKeys: number, pages: number) => {
      const found: string[] = [];
      for await (const { objects } of listPages(this.#deps.store, { prefix: below, maxKeys }, this.#signal)) {
        found.push(...objects.map(({ key }) => key));
        if (found.length >= maxKeys * pages) break;
      }
      return found;
    };
    const all = await keys(this.#prefix, 1000, 1);
    this.listsFolders = all.includes(prefix.slice(0, -1));
    const expected = names.map((name) => prefix + name);
    const inFolder = all.filter((key) => key.startsWith(prefix) && key !== prefix);
    const asExpected = same(inFolder, expected) && same(await keys(prefix, 1, 2), expected.slice(0, 2));
    return asExpected ? undefined : broken("the store does not list new keys at once and in byte order");
  }

  /** Removes the self-test's keys, best effort. Leftovers are small and below `probe/`. */
  async cleanUp(): Promise<void> {
    const { clock, store } = this.#deps;
    using deadline = startDeadline(clock, 5000);
    await Promise.allSettled(this.#written.map((key) => store.delete(key, deadline.signal)));
  }

  /** Makes the first create-only write. Retries with another key while the store is overloaded, and once after other failures. */
  async #firstCreate(): Promise<{ key: string; first: CreateResult | CodedError }> {
    for (let attempt = 1; ; attempt++) {
      const key = this.#key(`create-${attempt}`);
      const first = await this.#create(key, "first").catch((error: unknown) => {
        // The store refuses writes; reads may work.
        if (CodedError.is(error, "store_unavailable") && error.fields["refused"] === true) return error;
        throw error;
      });
      if (first instanceof CodedError || first.outcome !== "unknown" || first.refused) return { key, first };
      // A driver learns the store's time from the first response, so a second attempt gets past clock skew.
      if (attempt >= (first.pauseMs === undefined ? 2 : maxCreates)) return { key, first };
      if (first.pauseMs !== undefined) await this.#pause(first.pauseMs, attempt);
    }
  }

  /** Retries while the store throttles the key. */
  async #createAgain(key: string, text: string): Promise<CreateResult> {
    for (let attempt = 1; ; attempt++) {
      const result = await this.#create(key, text);
      if (result.outcome !== "unknown" || result.pauseMs === undefined || attempt === maxCreates) return result;
      await this.#pause(result.pauseMs, attempt);
    }
  }

  /** The outcomes of concurrent create-only writes. Each writes its index. */
  async #raceFor(key: string): Promise<readonly CreateResult["outcome"][]> {
    const { store, clock } = this.#deps;
    const over = sharedAbortController();
    using linked = linkSignals(this.#signal, over.signal);
    let tail: Disposable | undefined;
    const run = async (i: number) => {
      try {
        const { outcome } = await store.createIfAbsent(key, Buffer.from(String(i)), linked.signal);
        if (outcome === "created") tail ??= clock.timer(raceTailMs, () => over.abort(new CodedError("cancelled", "the race is over")));
        return outcome;
      } catch (error) {
        if (over.signal.aborted) return "unknown";
        throw error;
      }
    };
    return await Promise.all(Array.from({ length: raceWidth }, (_, i) => run(i))).finally(() => tail?.[Symbol.dispose]());
  }

  #pause(pauseMs: number, attempt: number): Promise<void> {
    return this.#deps.clock.sleep(pauseMs * attempt * (0.5 + this.#deps.random.float()), this.#signal);
  }

  #key(name: string): string {
    const key = this.#prefix + name;
    this.#written.push(key);
    return key;
  }

  #create(key: string, text: string) {
    return this.#deps.store.createIfAbsent(key, Buffer.from(text), this.#signal);
  }

  #put(key: string, text: string): Promise<void> {
    return this.#deps.store.put(key, Buffer.from(text), this.#signal);
  }

  async #get(key: string): Promise<string | undefined> {
    const bytes = await this.#deps.store.get(key, maxObjectBytes, this.#signal);
    return bytes === undefined ? undefined : Buffer.from(bytes).toString();
  }
}

function createFailed(detail: string): CodedError {
  return new CodedError("store_unavailable", `a create-only write failed: ${detail}`);
}

function readOnly(message: string): StoreHealth {
  return { state: "read_only", message, code: "store_refuses_writes" };
}

function broken(message: string): StoreHealth {
  return { state: "broken", message, code: "failed_precondition" };
}

function same(a: readonly string[], b: readonly string[]): boolean {
  return a.length === b.length && a.every((value, i) => value === b[i]);
}
