import type { Dirent } from "node:fs";
import { readdir, stat } from "node:fs/promises";
import { basename, dirname, join, resolve } from "node:path";
import { compareUtf8, errnoOf, Semaphore } from "../../../base/index.ts";

/** A local repository. */
interface FoundRepository {
  /** Relative to the directory that was searched; "" for that directory itself. */
  readonly path: string;
  readonly gitDir: string;
}

/** A path that may hold a repository but cannot be imported. */
interface FoundProblem {
  readonly path: string;
  readonly reason: string;
}

export interface SearchResult {
  readonly repositories: readonly FoundRepository[];
  readonly problems: readonly FoundProblem[];
}

const maxConcurrentReads = 16;

/**
 * Finds the repositories at and below `root`, bare or with a work tree, in byte order of their paths. It does not descend into
 * repositories. A symlink to a repository is followed; other symlinked directories are reported as problems, so that the search cannot
 * loop.
 */
export async function findRepositories(root: string, signal: AbortSignal): Promise<SearchResult> {
  const search = new Search(resolve(root), signal);
  await search.directory("");
  const inOrder = (a: { path: string }, b: { path: string }) => compareUtf8(a.path, b.path);
  return { repositories: search.repositories.sort(inOrder), problems: search.problems.sort(inOrder) };
}

/** The name of a single repository: that of its directory, without the `.git` of a work tree. */
export function nameOfDirectory(directory: string): string {
  const full = resolve(directory);
  return basename(full) === ".git" ? basename(dirname(full)) : basename(full);
}

class Search {
  readonly repositories: FoundRepository[] = [];
  readonly problems: FoundProblem[] = [];
  readonly #root: string;
  readonly #signal: AbortSignal;
  readonly #permits = new Semaphore(maxConcurrentReads);

  constructor(root: string, signal: AbortSignal) {
    this.#root = root;
    this.#signal = signal;
  }

  /** @returns how many repositories and problems it found. */
  async directory(path: string): Promise<number> {
    const entries = await this.#list(path);
    if (!entries) return 1;
    const gitDir = await this.#gitDirOf(path, entries);
    if (gitDir !== undefined) {
      this.repositories.push({ path, gitDir });
      return 1;
    }
    const counts = await Promise.all(entries.map((entry) => this.#entry(path, entry)));
    const found = counts.reduce((sum, count) => sum + count, 0);
    if (found === 0 && path.endsWith(".git")) return this.#problem(path, "it is not a git repository, despite its name");
    return found;
  }

  async #entry(parent: string, entry: Dirent): Promise<number> {
    const path = parent === "" ? entry.name : `${parent}/${entry.name}`;
    // Gitaly keeps files of its own there.
    if (path === "+gitaly") return 0;
    if (entry.name === ".git" && entry.isFile())
      return this.#problem(path, "it belongs to a linked work tree or a submodule: import the repository itself");
    if (entry.isSymbolicLink()) return await this.#link(path);
    if (!entry.isDirectory()) return 0;
    if (entry.name.includes("\ufffd")) return this.#problem(path, "its name is not valid UTF-8");
    return await this.directory(path);
  }

  async #link(path: string): Promise<number> {
    const target = await stat(join(this.#root, path)).catch(() => undefined);
    if (!target?.isDirectory()) return 0;
    const entries = await this.#list(path);
    if (!entries) return 1;
    const gitDir = await this.#gitDirOf(path, entries);
    if (gitDir === undefined) return this.#problem(path, "it is a symbolic link to a directory: import that directory by its own name");
    this.repositories.push({ path, gitDir });
    return 1;
  }

  async #gitDirOf(path: string, entries: readonly Dirent[]): Promise<string | undefined> {
    if (isGitDir(entries)) return join(this.#root, path);
    if (!entries.some((entry) => entry.name === ".git" && !entry.isFile())) return undefined;
    const inner = await this.#list(join(path, ".git"));
    return inner && isGitDir(inner) ? join(this.#root, path, ".git") : undefined;
  }

  async #list(path: string): Promise<Dirent[] | undefined> {
    using _permit = await this.#permits.acquire(this.#signal);
    try {
      return await readdir(join(this.#root, path), { withFileTypes: true });
    } catch (error) {
      // It was removed meanwhile.
      if (errnoOf(error) === "ENOENT" && path !== "") return [];
      this.#problem(path, `it cannot be read (${errnoOf(error) ?? "unknown error"})`);
      return undefined;
    }
  }

  #problem(path: string, reason: string): number {
    this.problems.push({ path, reason });
    return 1;
  }
}

/** As git itself recognises one. */
function isGitDir(entries: readonly Dirent[]): boolean {
  return ["HEAD", "objects", "refs"].every((name) => entries.some((entry) => entry.name === name));
}
