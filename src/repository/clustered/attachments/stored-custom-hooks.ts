import { rename, rm, stat } from "node:fs/promises";
import { join } from "node:path";
import { LRUCache } from "lru-cache";
import {
  CodedError,
  entryLimit,
  errnoOf,
  type RepositoryName,
  randomHex,
  sharedAbortController,
  startDeadline,
} from "../../../base/index.ts";
import type { PoolIncarnation } from "../../../storage/index.ts";
import { type TaskDeps, TaskTracker } from "../../../tasks/index.ts";
import { type CustomHooks, checkHookFiles, type HookFile } from "../../custom-hooks/custom-hooks.ts";
import { writeHookDirectory } from "../../custom-hooks/hook-directory.ts";
import type { Attachments } from "./attachments.ts";

export interface StoredCustomHooksDeps extends TaskDeps {
  readonly attachments: Attachments;
  /** Where stored hooks are unpacked to run. Undefined if this node does not run them. */
  readonly storedHooksDir?: string | undefined;
}

/** `content` is in base64. */
type StoredFile = Omit<HookFile, "content"> & { readonly content: string };

const readTimeoutMs = 60_000;
const warnEveryMs = 3_600_000;

/** The custom hooks of repositories in an object store. */
export class StoredCustomHooks implements CustomHooks, AsyncDisposable {
  readonly #deps: StoredCustomHooksDeps;
  /** When each repository was last checked for hooks that do not run. */
  readonly #checkedAtMs = new LRUCache<string, number>(entryLimit(10_000));
  readonly #checks: TaskTracker;
  readonly #closing = sharedAbortController();

  constructor(deps: StoredCustomHooksDeps) {
    this.#deps = deps;
    this.#checks = new TaskTracker("stored_hooks_check", deps);
  }

  async get(name: RepositoryName, signal: AbortSignal): Promise<readonly HookFile[]> {
    return decode((await this.#read(await this.#deps.attachments.incarnationOf(name, signal), signal))?.value ?? []);
  }

  async set(name: RepositoryName, files: readonly HookFile[], signal: AbortSignal): Promise<void> {
    const { attachments } = this.#deps;
    checkHookFiles(files);
    const incarnation = await attachments.incarnationOf(name, signal);
    if (files.length === 0) return await attachments.remove(incarnation, "custom-hooks", signal);
    await this.attach(name.relativePath, incarnation, files, signal);
  }

  /** Stores checked files for an incarnation, which need not have begun. */
  async attach(relativePath: string, incarnation: PoolIncarnation, files: readonly HookFile[], signal: AbortSignal): Promise<void> {
    const { attachments, storedHooksDir } = this.#deps;
    const stored = files.map((file): StoredFile => ({ ...file, content: file.content.toString("base64") }));
    await attachments.put(incarnation, "custom-hooks", stored, signal);
    if (storedHooksDir === undefined) this.#warn({ relativePath });
  }

  /**
   * The directory with the hooks that a push must run; undefined if there are none, or if this node runs none. `pushedTo` defaults to the
   * newest incarnation. Errors: those of `get`.
   */
  async directoryToRun(name: RepositoryName, pushedTo?: PoolIncarnation): Promise<string | undefined> {
    const { attachments, storedHooksDir, clock, random } = this.#deps;
    if (storedHooksDir === undefined) return undefined;
    using deadline = startDeadline(clock, readTimeoutMs);
    const incarnation = pushedTo ?? (await this.#newest(name, deadline.signal));
    const digest = incarnation && (await attachments.digestOf(incarnation, "custom-hooks", deadline.signal));
    if (!incarnation || digest === undefined) return undefined;
    if (await stat(join(storedHooksDir, digest)).catch(() => undefined)) return join(storedHooksDir, digest);
    // The hooks may have been replaced since.
    const stored = await this.#read(incarnation, deadline.signal);
    if (!stored) return undefined;
    const dir = join(storedHooksDir, stored.digest);
    const files = decode(stored.value);
    checkHookFiles(files);
    const draft = `${dir}.${randomHex(random, 8)}`;
    try {
      await writeHookDirectory(draft, files);
      await rename(draft, dir);
    } catch (error) {
      await rm(draft, { recursive: true, force: true });
      // Otherwise a concurrent push has unpacked the same hooks.
      if (errnoOf(error) !== "ENOTEMPTY") throw error;
    }
    return dir;
  }

  /** Warns, at most once an hour for each repository, if it has stored hooks that this node does not run. Checks in the background. */
  warnIfSkipped(name: RepositoryName, incarnation: PoolIncarnation): void {
    const { attachments, storedHooksDir, clock } = this.#deps;
    const checkedAtMs = this.#checkedAtMs.get(name.relativePath) ?? Number.NEGATIVE_INFINITY;
    if (storedHooksDir !== undefined || clock.monotonic() - checkedAtMs < warnEveryMs) return;
    this.#checkedAtMs.set(name.relativePath, clock.monotonic());
    const check = async () => {
      using deadline = startDeadline(clock, readTimeoutMs, this.#closing.signal);
      if (await attachments.digestOf(incarnation, "custom-hooks", deadline.signal).catch(() => undefined)) this.#warn(name);
    };
    this.#checks.spawn(check());
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#closing.abort(new CodedError("node_unavailable", "the node is shutting down"));
    await this.#checks.settled();
  }

  #read(incarnation: PoolIncarnation, signal: AbortSignal): Promise<{ readonly value: StoredFile[]; readonly digest: string } | undefined> {
    return this.#deps.attachments.get<StoredFile[]>(incarnation, "custom-hooks", signal);
  }

  /** Undefined if the repository does not exist. */
  async #newest(name: RepositoryName, signal: AbortSignal): Promise<PoolIncarnation | undefined> {
    return await this.#deps.attachments.incarnationOf(name, signal).catch((error: unknown) => {
      if (!CodedError.is(error, "repository_not_found")) throw error;
      return undefined;
    });
  }

  #warn({ relativePath }: Pick<RepositoryName, "relativePath">): void {
    this.#deps.logger.warn("a repository has stored custom hooks that do not run; see hooks.run_stored", { relativePath });
  }
}

function decode(files: readonly StoredFile[]): readonly HookFile[] {
  return files.map((file) => ({ ...file, content: Buffer.from(file.content, "base64") }));
}
