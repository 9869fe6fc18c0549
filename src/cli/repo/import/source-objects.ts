import { join } from "node:path";
import { type GitDeps, type GitRun, gitOutput, runGit } from "./run-git.ts";

/**
 * The objects of one source. Git reads them through an empty git directory of ours, so that nothing in the source's own configuration, which
 * may belong to somebody else, can make git run a program or fetch.
 */
export class SourceObjects {
  readonly #env: Readonly<Record<string, string>>;
  readonly #git: GitDeps;

  constructor(options: { readonly gitDir: string; readonly emptyGitDir: string }, git: GitDeps) {
    this.#env = { GIT_DIR: options.emptyGitDir, GIT_OBJECT_DIRECTORY: join(options.gitDir, "objects") };
    this.#git = git;
  }

  /** Those of `oids` that the source has. */
  async known(oids: readonly string[], signal: AbortSignal): Promise<ReadonlySet<string>> {
    if (oids.length === 0) return new Set();
    const text = await this.#output(["cat-file", "--batch-check=%(objectname)"], lines(oids), signal);
    return new Set(text.split("\n").filter((line) => line !== "" && !line.includes(" ")));
  }

  /** Whether `oldOid` is reachable from `newOid`. */
  async isFastForward(oldOid: string, newOid: string, signal: AbortSignal): Promise<boolean> {
    const args = ["rev-list", "--max-count=1", oldOid, `^${newOid}`];
    return (await this.#output(args, "", signal)) === "";
  }

  /** A pack of the objects reachable from `wants` but not from `haves`. */
  pack(wants: readonly string[], haves: Iterable<string>, signal: AbortSignal): AsyncGenerator<Uint8Array, void, undefined> {
    const args = ["pack-objects", "--revs", "--stdout", "--thin", "--delta-base-offset", "--quiet"];
    return runGit(this.#run(args, lines([...wants, ...Array.from(haves, (oid) => `^${oid}`)])), this.#git, signal);
  }

  #output(args: readonly string[], input: string, signal: AbortSignal): Promise<string> {
    return gitOutput(this.#run(args, input), this.#git, signal);
  }

  #run(args: readonly string[], input: string): GitRun {
    return { args, input, environment: "sealed", env: this.#env };
  }
}

function lines(items: readonly string[]): string {
  return items.map((item) => `${item}\n`).join("");
}
