import { closeSync, openSync, readSync } from "node:fs";
import { readFile, writeFile } from "node:fs/promises";
import { CodedError, neverAborted, SingleFlight } from "../base/index.ts";
import type { Logger } from "../observability/index.ts";
import type { Artifact, Generation, RefTableFile, RefTableFiles } from "../storage/index.ts";
import type { ArtifactCache } from "./artifact-cache.ts";
import type { PinnedDir } from "./pinned-dirs.ts";
import type { Trash } from "./trash.ts";

export interface CachedRefTablesDeps {
  readonly artifacts: ArtifactCache;
  readonly trash: Trash;
  readonly logger: Logger;
}

/** Keeps ref tables among the cached artifacts. To the artifact cache, an open table is a user like a directory that links to it. */
export class CachedRefTables implements RefTableFiles {
  readonly #deps: CachedRefTablesDeps;
  readonly #onRemoved = new Map<PinnedDir, () => void>();
  readonly #fills: SingleFlight<unknown>;

  constructor(options: { readonly maxDetachedFills: number }, deps: CachedRefTablesDeps) {
    this.#fills = new SingleFlight({ maxDetached: options.maxDetachedFills });
    this.#deps = deps;
  }

  async read(artifact: Artifact, signal: AbortSignal): Promise<Uint8Array | undefined> {
    const path = await this.#deps.artifacts.verifiedPath(artifact, signal);
    return path === undefined ? undefined : await readFile(path, { signal });
  }

  async open(generation: Generation, artifact: Artifact, onRemoved: () => void, signal: AbortSignal): Promise<RefTableFile> {
    const { artifacts } = this.#deps;
    const user: PinnedDir = { repoId: generation.repoId, key: artifact.name, serial: 0, pins: 1, path: undefined, size: 1, retired: false };
    try {
      const ensure = (limited: AbortSignal) => artifacts.ensure(generation, artifact, user, limited);
      // The download outlives its callers. It registers only the user that started it, hence the second call.
      await this.#fills.run(artifact.name, signal, ensure);
      user.path = (await ensure(signal)).path;
      const file = this.#fileOf(openSync(user.path, "r"), artifact, user);
      this.#onRemoved.set(user, onRemoved);
      return file;
    } catch (error) {
      artifacts.release(user);
      throw error;
    } finally {
      user.pins--;
    }
  }

  async add(artifact: Artifact, content: Uint8Array | string): Promise<void> {
    const { artifacts, logger } = this.#deps;
    try {
      if (typeof content === "string") await artifacts.link(artifact, content, neverAborted);
      else {
        using scratch = await this.scratch(content.length, neverAborted);
        await writeFile(scratch.path, content, { mode: 0o600 });
        await artifacts.link(artifact, scratch.path, neverAborted);
      }
      artifacts.trim();
    } catch (error) {
      logger.debug("a ref table is not cached", { error, artifact: artifact.name });
    }
  }

  async scratch(sizeBytes: number, signal: AbortSignal): Promise<{ readonly path: string } & Disposable> {
    const { artifacts, trash } = this.#deps;
    await artifacts.ensureFreeSpace(sizeBytes, signal);
    const path = await trash.newPath();
    return { path, [Symbol.dispose]: () => trash.discard(path) };
  }

  /** Reports that the artifact of `user` has left the cache. Returns false if `user` is not an open table. */
  retire(user: PinnedDir): boolean {
    const onRemoved = this.#onRemoved.get(user);
    onRemoved?.();
    return onRemoved !== undefined;
  }

  /** Has the tables that these repositories opened closed as soon as no request reads them. */
  retireAllOf(repoIds: ReadonlySet<string>): void {
    for (const user of this.#onRemoved.keys()) if (repoIds.has(user.repoId)) this.retire(user);
  }

  #fileOf(descriptor: number, artifact: Artifact, user: PinnedDir): RefTableFile {
    const { artifacts } = this.#deps;
    return {
      read: (position, length) => {
        // The descriptor's number may belong to another file by now.
        if (user.retired) throw new CodedError("internal", "a ref table was read after it was closed", { artifact: artifact.name });
        const buffer = Buffer.allocUnsafe(length);
        return buffer.subarray(0, readSync(descriptor, buffer, 0, length, position));
      },
      pin: () => {
        user.pins++;
        artifacts.used(user);
        return { [Symbol.dispose]: () => void user.pins-- };
      },
      discard: () => artifacts.reject(artifact),
      [Symbol.dispose]: () => {
        if (user.retired) return;
        user.retired = true;
        closeSync(descriptor);
        this.#onRemoved.delete(user);
        artifacts.release(user);
      },
    };
  }
}
