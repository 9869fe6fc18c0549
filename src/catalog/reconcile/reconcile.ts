import { type Clock, type Code, CodedError, linkSignals, sharedAbortController } from "../../base/index.ts";
import type { LoadBalancer } from "../../db/index.ts";
import type { Logger } from "../../observability/index.ts";
import type { CatalogChange } from "../statements.ts";
import { goesBack, isRoutine, planRepair, type Repair, type RepairKind } from "./plan.ts";
import type { RepositorySource, StoredName } from "./repository-source.ts";
import { rowsAfter, rowsOf, writeRepairs } from "./rows.ts";
import { forgetUnreadable, nameOf, noteUnreadable, type RepositoryKey, unreadableAfter } from "./unreadable.ts";

/** How thoroughly and how fast the catalog is compared with the object store. */
export interface ReconcileOptions {
  /**
   * True: reads every record, compares every column, and removes rows that the store never had, after it has listed the
   * whole store.
   * False: checks a row only if the store has a newer record, which costs one small request per row, and removes only
   * rows that the store marks as removed. Retries the repositories that earlier comparisons could not read.
   */
  readonly thorough: boolean;
  /** Counts the repairs without writing them. Default false. */
  readonly dryRun: boolean;
  /** False if the catalog has no tables; a dry run does not create them. Default true. */
  readonly hasTables: boolean;
  /** Rows and names per page, which bounds memory. Default 500. */
  readonly pageSize: number;
  /** Concurrent requests to the store. Default 16. */
  readonly concurrency: number;
  /** Repositories compared per second. Default unlimited. */
  readonly maxPerSecond: number;
  /** Repositories that are compared first. Default none. */
  readonly changed: readonly StoredName[];
  /** Then all rows after this path are compared, and missing rows are added. Undefined: neither. Default "", which is all rows. */
  readonly after: string | undefined;
}

/** What is wrong with one repository, not with the store. */
const unreadable: ReadonlySet<Code> = new Set(["corrupt", "artifact_missing", "failed_precondition"]);

const defaultReconcileOptions: Omit<ReconcileOptions, "thorough"> = {
  dryRun: false,
  hasTables: true,
  pageSize: 500,
  concurrency: 16,
  maxPerSecond: Number.POSITIVE_INFINITY,
  changed: [],
  after: "",
};

/** Progress of a comparison. */
export interface ReconcileCounts extends Readonly<Record<RepairKind, number>> {
  /** Names in the store, including removed repositories. */
  readonly stored: number;
  /** Rows that were compared, including removed repositories. */
  readonly rows: number;
  /** Names of the store that were looked up in the catalog. */
  readonly lookedUp: number;
  /** Rows that another process changed meanwhile. They stay unchanged. */
  readonly overtaken: number;
  /** Repositories whose newest record cannot be read. Their rows stay unchanged until a later comparison can read it. */
  readonly damaged: number;
}

export interface ReconcileDeps {
  readonly database: LoadBalancer;
  readonly source: RepositorySource;
  readonly clock: Clock;
  readonly logger: Logger;
  /** Called after each page. A rejection ends the comparison. */
  readonly onPage?: (counts: ReconcileCounts) => void | Promise<void>;
  /** Called when the rows up to a path have been compared. */
  readonly onRowsCompared?: (path: string) => Promise<void>;
}

// If a row still needs repair after this many rounds, a concurrent comparison is writing it, with the same data.
const maxRecheckRounds = 5;

/**
 * Compares the catalog with the object store page by page and repairs the catalog. Safe to run beside writing nodes and
 * other comparisons, and to interrupt and repeat: it reads a row, then asks the store, and writes a repair only if the
 * row is unchanged.
 * Errors: `store_unavailable`, `database_unavailable`.
 */
export async function reconcile(
  options: Partial<ReconcileOptions> & Pick<ReconcileOptions, "thorough">,
  deps: ReconcileDeps,
  signal: AbortSignal,
): Promise<ReconcileCounts> {
  return await new Reconciliation({ ...defaultReconcileOptions, ...options }, deps).run(signal);
}

class Reconciliation {
  readonly #options: ReconcileOptions;
  readonly #deps: ReconcileDeps;
  readonly #startedMs: number;
  /** The names of the repositories that this comparison could not read. */
  readonly #unreadable = new Set<string>();
  #looks = 0;
  readonly #counts = { stored: 0, rows: 0, lookedUp: 0, added: 0, noted: 0, corrected: 0, removed: 0, overtaken: 0, damaged: 0 };

  constructor(options: ReconcileOptions, deps: ReconcileDeps) {
    this.#options = options;
    this.#deps = deps;
    this.#startedMs = deps.clock.monotonic();
  }

  async run(signal: AbortSignal): Promise<ReconcileCounts> {
    if (this.#options.thorough) {
      // This pass fails if the store cannot list all its names. An incomplete list must not remove rows.
      for await (const names of this.#deps.source.pages(signal)) {
        this.#counts.stored += names.length;
        await this.#pageDone(0, signal);
      }
    }
    const { changed, pageSize, after, thorough } = this.#options;
    for (let at = 0; at < changed.length; at += pageSize) await this.#compareNames(changed.slice(at, at + pageSize), false, signal);
    if (after !== undefined) {
      await this.#compareRows(after, signal);
      await this.#addMissing(signal);
    }
    if (!thorough) await this.#retryUnreadable(signal);
    return this.#counts;
  }

  async #retryUnreadable(signal: AbortSignal): Promise<void> {
    const { database } = this.#deps;
    const notFailed = (names: readonly RepositoryKey[]) => names.filter((name) => !this.#unreadable.has(nameOf(name)));
    for (let after = ""; ; ) {
      const page = await unreadableAfter(database, after, this.#options.pageSize, signal);
      const last = page.at(-1);
      if (!last) return;
      await this.#compareNames(notFailed(page), true, signal);
      await forgetUnreadable(database, notFailed(page), signal);
      after = nameOf(last);
    }
  }

  async #compareNames(names: readonly RepositoryKey[], thorough: boolean, signal: AbortSignal): Promise<void> {
    // Only its record tells the path of a hashed name.
    const hashed = await this.#truths(
      names.filter(({ path }) => path === undefined),
      signal,
    );
    const paths = [...names.flatMap(({ path }) => path ?? []), ...hashed.flatMap(({ truth }) => truth?.path ?? [])];
    const rows = await rowsOf(this.#deps.database, paths, signal);
    await this.#repair(await this.#compared(rows, thorough, signal), signal);
    await this.#addMissingOf(names, signal);
    this.#counts.rows += rows.length;
    await this.#pageDone(names.length, signal);
  }

  async #compareRows(from: string, signal: AbortSignal): Promise<void> {
    const { pageSize, hasTables } = this.#options;
    for (let after = from; hasTables; ) {
      const rows = await rowsAfter(this.#deps.database, after, pageSize, signal);
      await this.#repair(await this.#compared(rows, this.#options.thorough, signal), signal);
      this.#counts.rows += rows.length;
      await this.#pageDone(rows.length, signal);
      if (rows.length < pageSize) return;
      after = (rows.at(-1) as CatalogChange).path;
      await this.#deps.onRowsCompared?.(after);
    }
  }

  async #addMissing(signal: AbortSignal): Promise<void> {
    const { thorough, pageSize } = this.#options;
    for await (const page of this.#deps.source.pages(signal)) {
      if (!thorough) this.#counts.stored += page.length;
      for (let at = 0; at < page.length; at += pageSize) {
        const names = page.slice(at, at + pageSize);
        const looks = await this.#addMissingOf(names, signal);
        this.#counts.lookedUp += names.length;
        await this.#pageDone(looks, signal);
      }
    }
  }

  /** Adds missing rows. Existing rows were compared before or written since. Returns how many repositories were read from the store. */
  async #addMissingOf(names: readonly RepositoryKey[], signal: AbortSignal): Promise<number> {
    const known = await this.#knownOf(
      names.flatMap(({ path }) => (path === undefined ? [] : [path])),
      signal,
    );
    const unknown = names.filter(({ path }) => path === undefined || !known.has(path));
    const truths = await this.#truths(unknown, signal);
    const hashed = await this.#knownOf(
      truths.flatMap(({ item, truth }) => (truth && item.path === undefined ? [truth.path] : [])),
      signal,
    );
    const repairs = truths.flatMap(({ truth }) => (truth && !hashed.has(truth.path) ? [planRepair(undefined, truth) as Repair] : []));
    await this.#repair(repairs, signal);
    return unknown.length;
  }

  async #knownOf(paths: readonly string[], signal: AbortSignal): Promise<ReadonlySet<string>> {
    if (!this.#options.hasTables) return new Set();
    return new Set((await rowsOf(this.#deps.database, paths, signal)).map(({ path }) => path));
  }

  /** Returns the repairs that `rows` need. */
  async #compared(rows: readonly CatalogChange[], thorough: boolean, signal: AbortSignal): Promise<Repair[]> {
    const { source } = this.#deps;
    const looked = thorough
      ? rows
      : (
          await this.#readable(
            rows,
            async (row, limited) =>
              !mayBeGeneration(row.generation) || (await source.hasNewer(row.path, row.generation, limited)) ? row : undefined,
            signal,
          )
        ).flatMap(({ answer }) => answer ?? []);
    const truths = await this.#truths(looked, signal);
    return truths.flatMap(({ item, truth }) => (truth || thorough ? (planRepair(item as CatalogChange, truth) ?? []) : []));
  }

  async #truths<T extends RepositoryKey>(
    items: readonly T[],
    signal: AbortSignal,
  ): Promise<{ readonly item: T; readonly truth: CatalogChange | undefined }[]> {
    const { source } = this.#deps;
    const newest = (item: RepositoryKey, limited: AbortSignal) => source.newest("encodedPath" in item ? item : item.path, limited);
    const found = await this.#readable<T, CatalogChange | undefined>(items, newest, signal);
    return found.map(({ item, answer }) => ({ item, truth: answer }));
  }

  /** Calls `ask` for every item. Counts, records and skips repositories whose record is damaged. */
  async #readable<T extends RepositoryKey, R>(
    items: readonly T[],
    ask: (item: T, signal: AbortSignal) => Promise<R>,
    signal: AbortSignal,
  ): Promise<{ readonly item: T; readonly answer: R }[]> {
    const failed: T[] = [];
    const answers = await eachOf(items, this.#options.concurrency, signal, async (item, limited) => {
      try {
        return [{ item, answer: await ask(item, limited) }];
      } catch (error) {
        if (!CodedError.is(error) || !unreadable.has(error.code)) throw error;
        failed.push(item);
        this.#unreadable.add(nameOf(item));
        this.#counts.damaged = this.#unreadable.size;
        this.#deps.logger.error("a repository cannot be compared: its newest record cannot be read", { repository: nameOf(item), error });
        return [];
      }
    });
    if (!this.#options.dryRun) await noteUnreadable(this.#deps.database, failed, signal);
    return answers.flat();
  }

  async #repair(repairs: readonly Repair[], signal: AbortSignal): Promise<void> {
    if (repairs.length === 0) return;
    const { dryRun, thorough } = this.#options;
    const counted = thorough ? repairs : repairs.filter((repair) => !isRoutine(repair, this.#deps.clock.now()));
    const written = dryRun ? undefined : await writeRepairs(this.#deps.database, repairs, signal);
    for (const { kind, row } of counted) this.#counts[!written || written.has(row.path) ? kind : "overtaken"]++;
    if (written)
      await this.#recheck(new Set(repairs.filter((one) => written.has(one.row.path) && goesBack(one)).map(({ row }) => row.path)), signal);
  }

  /** A row whose generation a repair lowers has refused valid writes until then. Compares it again to restore them. */
  async #recheck(paths: ReadonlySet<string>, signal: AbortSignal): Promise<void> {
    for (let round = 0, left = [...paths]; left.length > 0 && round < maxRecheckRounds; round++) {
      const rows = await rowsOf(this.#deps.database, left, signal);
      const repairs = await this.#compared(rows, true, signal);
      left = repairs.map(({ row }) => row.path);
      if (left.length > 0) await writeRepairs(this.#deps.database, repairs, signal);
    }
  }

  async #pageDone(looks: number, signal: AbortSignal): Promise<void> {
    signal.throwIfAborted();
    await this.#deps.onPage?.(this.#counts);
    this.#looks += looks;
    const earliestMs = this.#startedMs + (this.#looks / this.#options.maxPerSecond) * 1000;
    const waitMs = earliestMs - this.#deps.clock.monotonic();
    if (waitMs > 0) await this.#deps.clock.sleep(waitMs, signal);
  }
}

/** Other programs may have written any value into the table. */
function mayBeGeneration(n: number): boolean {
  return n >= 0 && Number.isSafeInteger(n + 1);
}

/**
 * Calls `work` for every item, at most `limit` at a time, and returns the results in the items' order. The first
 * failure aborts the running calls and starts no new ones. It is thrown after all calls have ended.
 */
export async function eachOf<T, R>(
  items: readonly T[],
  limit: number,
  signal: AbortSignal,
  work: (item: T, signal: AbortSignal) => Promise<R>,
): Promise<R[]> {
  const failed = sharedAbortController();
  using linked = linkSignals(signal, failed.signal);
  const answers: R[] = new Array(items.length);
  let next = 0;
  const worker = async () => {
    while (next < items.length && !linked.signal.aborted) {
      const at = next++;
      try {
        answers[at] = await work(items[at] as T, linked.signal);
      } catch (error) {
        failed.abort(error);
      }
    }
  };
  await Promise.all(Array.from({ length: Math.min(limit, items.length) }, worker));
  linked.signal.throwIfAborted();
  return answers;
}
