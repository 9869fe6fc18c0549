import { readdir, readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { errnoOf, makeDir, parseJson } from "../base/index.ts";
import type { Artifact } from "../storage/index.ts";
import type { ArtifactCache } from "./artifact-cache.ts";
import type { OnlyCopies } from "./repository-cache.ts";
import type { Trash } from "./trash.ts";

export interface PersistedOnlyCopiesDeps {
  readonly artifacts: () => Pick<ArtifactCache, "verifiedPath" | "link">;
  readonly trash: Trash;
}

/**
 * Persists across restarts which artifacts must not be evicted: `dir` has a file for each, which holds the JSON list of the repositories
 * that need it.
 */
export class PersistedOnlyCopies implements OnlyCopies {
  readonly #dir: string;
  readonly #deps: PersistedOnlyCopiesDeps;
  /** The repositories' paths, by artifact name. Forks share artifacts. */
  readonly #paths = new Map<string, Set<string>>();

  constructor(dir: string, deps: PersistedOnlyCopiesDeps) {
    this.#dir = dir;
    this.#deps = deps;
  }

  async load(): Promise<void> {
    const names = await readdir(this.#dir).catch((error: unknown) => {
      if (errnoOf(error) !== "ENOENT") throw error;
      return [];
    });
    for (const name of names) {
      const paths = parseJson(await readFile(join(this.#dir, name), "utf8"));
      // A crash may have truncated the list. The copy is then kept until the cache is cleared.
      this.#paths.set(name, new Set(Array.isArray(paths) ? paths : []));
    }
  }

  has(name: string): boolean {
    return this.#paths.has(name);
  }

  of(path: string): readonly string[] {
    return [...this.#paths].filter(([, of]) => of.has(path)).map(([name]) => name);
  }

  async keep(path: string, artifact: Artifact, bytes: Uint8Array | undefined, signal: AbortSignal): Promise<string | undefined> {
    // Before the first `await`, so that nothing evicts the file while it is verified.
    this.#paths.set(artifact.name, new Set(this.#paths.get(artifact.name)).add(path));
    if (bytes) await this.#add(artifact, bytes, signal);
    const file = await this.#deps.artifacts().verifiedPath(artifact, signal);
    if (file === undefined) this.#paths.delete(artifact.name);
    await this.#persist(artifact.name);
    return file;
  }

  async release(path: string, name: string): Promise<void> {
    const paths = this.#paths.get(name);
    paths?.delete(path);
    if (paths?.size === 0) this.#paths.delete(name);
    await this.#persist(name);
  }

  async #persist(name: string): Promise<void> {
    const paths = this.#paths.get(name);
    if (!paths) return await rm(join(this.#dir, name), { force: true });
    // A full disk must not prevent the upload; the copy is then kept until a restart.
    await makeDir(this.#dir)
      .then(() => writeFile(join(this.#dir, name), JSON.stringify([...paths])))
      .catch(() => {});
  }

  async #add(artifact: Artifact, bytes: Uint8Array, signal: AbortSignal): Promise<void> {
    const { trash, artifacts } = this.#deps;
    const file = await trash.newPath();
    try {
      await writeFile(file, bytes, { signal });
      await artifacts().link(artifact, file, signal);
    } finally {
      trash.discard(file);
    }
  }
}
