import { CodedError } from "../../../base/index.ts";
import type { RepositoryCache, VersionPin } from "../../../cache/index.ts";
import type { Logger } from "../../../observability/index.ts";
import type { Repair } from "../../repository-version.ts";

interface CacheRepairDeps {
  readonly cache: Pick<RepositoryCache, "reportDamage">;
  readonly logger: Logger;
}

const maxComparedBytes = 256 * 1024 ** 2;

/**
 * Finds out whether git failed because cached files are damaged, and has the cache replace them. The cache limits how
 * often it checks a file.
 */
export class CacheRepair implements Repair {
  readonly #pin: VersionPin;
  readonly #deps: CacheRepairDeps;

  constructor(pin: VersionPin, deps: CacheRepairDeps) {
    this.#pin = pin;
    this.#deps = deps;
  }

  /** Returns whether damaged files caused `error` and were discarded. If so, a retry may succeed. */
  async afterError(error: unknown, signal: AbortSignal): Promise<boolean> {
    if (signal.aborted || !(CodedError.is(error, "git_failed") || CodedError.is(error, "corrupt"))) return false;
    return this.#replaced(await this.#deps.cache.reportDamage(this.#pin, signal), error);
  }

  /** Like `afterError`, for when git succeeds but misses objects, which may be in files that it cannot read. */
  async afterMissingObjects(signal: AbortSignal): Promise<boolean> {
    return await this.afterError(new CodedError("corrupt", "git misses objects"), signal);
  }

  /**
   * Returns whether damaged files hid an object that only the caller names. It compares a limited number of bytes, because most such
   * objects never existed.
   */
  async afterNotFound(signal: AbortSignal): Promise<boolean> {
    return this.#replaced(await this.#deps.cache.reportDamage(this.#pin, signal, { maxComparedBytes }), undefined);
  }

  #replaced(damaged: number, error: unknown): boolean {
    if (damaged === 0) return false;
    const { path, n } = this.#pin.generation;
    this.#deps.logger.warn("damaged files in the cache were removed", { relativePath: path, generation: n, damaged, error });
    return true;
  }
}
