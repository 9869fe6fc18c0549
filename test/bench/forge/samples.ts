import { execFileSync } from "node:child_process";
import type { Random } from "../../../src/base/index.ts";
import { git } from "../../support/git/stock-git.ts";

/** So many of the default branch's newest commits stand for what users look at. */
const recentCount = 200;

/** Draws the arguments of requests from a repository. */
export class Samples {
  readonly dir: string;
  /** The first-parent history of HEAD, newest first. */
  readonly mainline: readonly string[];
  readonly #commits: readonly string[];
  readonly #files: readonly string[];
  readonly #directories: readonly string[];
  readonly #tags: readonly string[];
  readonly #random: Random;

  private constructor(
    dir: string,
    lists: Record<"mainline" | "commits" | "files" | "directories" | "tags", readonly string[]>,
    random: Random,
  ) {
    this.dir = dir;
    this.mainline = lists.mainline;
    this.#commits = lists.commits;
    this.#files = lists.files;
    this.#directories = lists.directories;
    this.#tags = lists.tags;
    this.#random = random;
  }

  static async of(dir: string, random: Random): Promise<Samples> {
    const lines = async (...args: string[]) => (await git("-C", dir, ...args)).split("\n").filter(Boolean);
    const mainline = await lines("rev-list", "--first-parent", "HEAD");
    const oldest = mainline.slice(0, recentCount).at(-1) as string;
    const filesOf = async (commit: string) =>
      (await lines("ls-tree", "-r", commit)).flatMap((line) => /^100\d+ blob \w+\t([\w./-]+)$/.exec(line)?.[1] ?? []);
    const moved = new Set(
      await lines("log", "--first-parent", "-m", "--no-renames", "--diff-filter=AD", "--format=", "--name-only", `${oldest}..HEAD`),
    );
    // These exist in all recent commits.
    const files = (await filesOf(oldest)).filter((path) => !moved.has(path));
    // A directory is as likely as a file in it, so the large ones come up most.
    const directories = files.map((path) => path.slice(0, path.lastIndexOf("/") + 1));
    const [commits, tags] = [await lines("rev-list", "HEAD"), await lines("for-each-ref", "--format=%(refname)", "refs/tags")];
    return new Samples(dir, { mainline, commits, files, directories, tags }, random);
  }

  /** Any commit of the default branch. */
  commit(): string {
    return this.#pick(this.#commits);
  }

  /** One of the last tenth of the default branch's commits. */
  newerCommit(): string {
    return this.#pick(this.#commits, Math.ceil(this.#commits.length / 10));
  }

  /** A recent commit in the first-parent history, and the one `distance` steps before it. */
  recent(distance = 1): { readonly oid: string; readonly before: string } {
    const at = this.#below(Math.min(recentCount, this.mainline.length - distance));
    return { oid: this.mainline[at] as string, before: this.mainline[at + distance] as string };
  }

  /** A regular file that every recent commit has. */
  file(): string {
    return this.#pick(this.#files);
  }

  /** A directory that every recent commit has, with a trailing slash; "" is the root. */
  directory(): string {
    return this.#pick(this.#directories);
  }

  /** The paths in a directory, directories first. */
  entriesOf(commit: string, directory: string): readonly string[] {
    const listing = execFileSync("git", ["-C", this.dir, "ls-tree", "-z", `${commit}:${directory}`], { encoding: "utf8" });
    const entries = listing.split("\0").filter(Boolean);
    const ofType = (type: string) => entries.filter((entry) => entry.startsWith(type, 7));
    return ["tree", "blob", "commit"].flatMap(ofType).map((entry) => directory + entry.slice(entry.indexOf("\t") + 1));
  }

  /** A pattern that matches some tags. */
  tagPattern(): string {
    return `${(this.#pick(this.#tags) ?? "refs/tags/").slice(0, "refs/tags/v1.2".length)}*`;
  }

  #pick(values: readonly string[], count = values.length): string {
    return values[this.#below(count)] as string;
  }

  #below(count: number): number {
    return Math.floor(this.#random.float() * count);
  }
}
