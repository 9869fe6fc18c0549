import { CodedError } from "../../base/index.ts";
import type { Logger } from "../../observability/index.ts";
import { HelperProcess } from "./helper-process.ts";
import type { SpawnedChild, Spawner, SpawnRequest } from "./spawner.ts";

export interface HelperSpawnerOptions {
  /** The built `spawner-main.js`. */
  readonly entryPath: string;
  /** The directory for the helper's sockets. Another one is used if its name is too long for a socket. */
  readonly dir: string;
}

/** A child is tried with this many helpers. */
const maxAttempts = 2;

/** Starts children from a small helper process, so that this process never pauses to fork. Each child has two sockets to this process. */
export class HelperSpawner implements Spawner {
  readonly #options: HelperSpawnerOptions;
  readonly #logger: Logger;
  /** Starts new children. */
  #helper: Promise<HelperProcess> | undefined;
  /** All helpers that run. A helper that lost its socket runs until its last child has ended. */
  readonly #running = new Set<HelperProcess>();
  #closed = false;

  constructor(options: HelperSpawnerOptions, deps: { readonly logger: Logger }) {
    this.#options = options;
    this.#logger = deps.logger;
  }

  async spawn(request: SpawnRequest, onStderr?: (chunk: Uint8Array) => void): Promise<SpawnedChild> {
    for (let attempt = 1; ; attempt++) {
      const helper = await this.#usable();
      try {
        return await helper.spawn(request, onStderr);
      } catch (error) {
        // The helper lost its socket or died before it started the child.
        if (helper.usable || attempt === maxAttempts) throw error;
      }
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#closed = true;
    await this.#helper?.catch(() => undefined);
    await Promise.all([...this.#running].map((helper) => helper.stop()));
  }

  /** The present helper, or a new one if that has ended. */
  async #usable(): Promise<HelperProcess> {
    if (this.#closed) throw new CodedError("git_failed", "git is closed");
    const present = this.#helper;
    const helper = await present;
    if (helper?.usable) return helper;
    if (this.#helper === present) this.#helper = this.#start();
    return await (this.#helper as Promise<HelperProcess>);
  }

  async #start(): Promise<HelperProcess> {
    try {
      const helper = await HelperProcess.start(this.#options);
      this.#running.add(helper);
      void helper.gone.then(() => {
        this.#running.delete(helper);
        if (!this.#closed) this.#logger.warn("spawn helper ended; another one starts with the next child");
      });
      return helper;
    } catch (error) {
      this.#helper = undefined;
      throw error;
    }
  }
}
