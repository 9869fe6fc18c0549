import type { GitDeps } from "./run-git.ts";
import type { ImportSource, OpenSource } from "./source.ts";
import { readSourceRefs, type SourceRefs } from "./source-refs.ts";

/** A local git directory; it is only read. */
export class DirectorySource implements ImportSource {
  readonly name: string;
  readonly isRemote = false;
  readonly #git: GitDeps;

  constructor(gitDir: string, git: GitDeps) {
    this.name = gitDir;
    this.#git = git;
  }

  readRefs(signal: AbortSignal): Promise<SourceRefs> {
    return readSourceRefs(this.name, this.#git, signal);
  }

  async open(refs: SourceRefs): Promise<OpenSource> {
    return { refs, gitDir: this.name, [Symbol.asyncDispose]: async () => {} };
  }
}
