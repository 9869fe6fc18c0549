import { readdir, readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { errnoOf, makeDir } from "../base/index.ts";
import type { Artifact } from "../storage/index.ts";
import type { ArtifactCache } from "./artifact-cache.ts";
import type { OnlyCopies } from "./repository-cache.ts";
import type { Trash } from "./trash.ts";

export interface KeptCopiesDeps {
  readonly artifacts: () => Pick<ArtifactCache, "verifiedPath" | "link">;
  readonly trash: Trash;
}

/** Remembers the artifacts that must not be evicted, across restarts: `dir` has a file for each, which holds its repository's path. */
export class KeptCopies implements OnlyCopies {
  readonly #dir: string;
  readonly #deps: KeptCopiesDeps;
  /** The repository's path, by artifact name. */
  readonly #paths = new Map<string, string>();

  constructor(dir: string, deps: KeptCopiesDeps) {
    this.#dir = dir;
    this.#deps = deps;
  }

  async load(): Promise<void> {
    const names = await readdir(this.#dir).catch((error: unknown) => {
      if (errnoOf(error) !== "ENOENT") throw error;
      return [];
    });
    for (const name of names) this.#paths.set(name, await readFile(join(this.#dir, name), "utf8"));
  }

  has(name: string): boolean {
    return this.#paths.has(name);
  }

  of(path: string): readonly string[] {
    return [...this.#paths].filter(([, of]) => of === path).map(([name]) => name);
  }

  async keep(path: string, artifact: Artifact, bytes: Uint8Array | undefined, signal: AbortSignal): Promise<string | undefined> {
    // Before the first wait, so that nothing evicts the file while it is verified.
    this.#paths.set(artifact.name, path);
    if (bytes) await this.#add(artifact, bytes, signal);
    const file = await this.#deps.artifacts().verifiedPath(artifact, signal);
    if (file === undefined) await this.release(artifact.name);
    // A full disk must not prevent the upload; the copy is then kept until a restart.
    else await this.#persist(artifact.name, path).catch(() => {});
    return file;
  }

  async release(name: string): Promise<void> {
    this.#paths.delete(name);
    await rm(join(this.#dir, name), { force: true });
  }

  async #persist(name: string, path: string): Promise<void> {
    await makeDir(this.#dir);
    await writeFile(join(this.#dir, name), path);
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
