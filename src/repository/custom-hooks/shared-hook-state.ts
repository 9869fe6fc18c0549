import { readFile, rename, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { CodedError } from "../../base/index.ts";
import { statIfExists } from "../../cache/index.ts";
import { digestOfBytes, type Generation } from "../../storage/index.ts";
import type { Attachments } from "../clustered/attachments/attachments.ts";

const maxIndexBytes = 64 * 1024 ** 2;
const maxPaths = 64;

/**
 * What the hooks of a repository share across nodes, as they would share one bare repository: git's index, by which `git checkout -f`
 * knows the files to delete, and the paths that clones may have as their origin. One instance serves one directory.
 */
export class SharedHookState {
  readonly #gitDir: string;
  readonly #attachments: Pick<Attachments, "get" | "put">;
  /** The digest of the index as it was last loaded or saved. */
  #indexDigest: string | undefined;

  constructor(gitDir: string, attachments: Pick<Attachments, "get" | "put">) {
    this.#gitDir = gitDir;
    this.#attachments = attachments;
  }

  /** Records this directory's path, and returns those of other nodes. */
  async otherPaths(repository: Generation, signal: AbortSignal): Promise<readonly string[]> {
    const paths = (await this.#get<string[]>(repository, "hook-paths", signal)) ?? [];
    if (!paths.includes(this.#gitDir)) {
      await this.#attachments.put(repository, "hook-paths", [...paths.slice(0, maxPaths - 1), this.#gitDir], signal);
    }
    return paths.filter((path) => path !== this.#gitDir);
  }

  /** Replaces the index if a hook on another node has changed it. */
  async loadIndex(repository: Generation, signal: AbortSignal): Promise<void> {
    const stored = await this.#get<{ base64: string }>(repository, "hook-index", signal);
    if (!stored) return;
    const [file, index] = [join(this.#gitDir, "index"), Buffer.from(stored.base64, "base64")];
    const digest = digestOfBytes(index);
    if (digest === this.#indexDigest && (await statIfExists(file))) return;
    await writeFile(`${file}.tmp`, index);
    await rename(`${file}.tmp`, file);
    this.#indexDigest = digest;
  }

  /** Stores the index if a hook has changed it. Errors: `limit_exceeded`, those of the store. */
  async saveIndex(repository: Generation, signal: AbortSignal): Promise<void> {
    const file = join(this.#gitDir, "index");
    const sizeBytes = (await statIfExists(file))?.size;
    if (sizeBytes === undefined) return;
    if (sizeBytes > maxIndexBytes) throw new CodedError("limit_exceeded", "the index is too large", { sizeBytes, maxIndexBytes });
    const index = await readFile(file);
    const digest = digestOfBytes(index);
    if (digest === this.#indexDigest) return;
    await this.#attachments.put(repository, "hook-index", { base64: index.toString("base64") }, signal);
    this.#indexDigest = digest;
  }

  /** A damaged object counts as missing, so that the next write replaces it. */
  async #get<T>(repository: Generation, kind: "hook-index" | "hook-paths", signal: AbortSignal): Promise<T | undefined> {
    try {
      return (await this.#attachments.get<T>(repository, kind, signal))?.value;
    } catch (error) {
      if (CodedError.is(error, "corrupt")) return undefined;
      throw error;
    }
  }
}
