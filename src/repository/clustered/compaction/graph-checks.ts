import { commitGraphIn, type VersionPin } from "../../../cache/index.ts";
import { areCommitsIndexed } from "../../../git/index.ts";
import { coveredObjects, type Generation, parseArtifactName } from "../../../storage/index.ts";
import { localPack } from "../packed-history.ts";

/** A forgotten result costs one more check. */
const maxResults = 10_000;

/** What this process has found out about commit-graphs, and no record tells. */
export class GraphChecks {
  readonly #results = new Set<string>();

  /**
   * Whether the graph looks current, but was written for another repository and has not been checked. An earlier version shares a graph
   * with a fork that lacks some of its commits.
   */
  isUnverified(generation: Generation): boolean {
    const { commitGraph, repoId } = generation;
    if (!commitGraph || coveredObjects(commitGraph) === undefined) return false;
    return parseArtifactName(commitGraph.name)?.repoId !== repoId && !this.#results.has(verifiedKey(generation));
  }

  /** Checks an unverified graph. True if there is one, and the repository has all its commits. */
  async verifyInherited(pin: VersionPin, signal: AbortSignal): Promise<boolean> {
    const { generation } = pin;
    if (!this.isUnverified(generation)) return false;
    const { objectDir } = await pin.snapshot(signal);
    const indexFiles = generation.packs.map((pack) => localPack(objectDir, generation, pack).indexFile);
    if (!(await areCommitsIndexed(commitGraphIn(objectDir), indexFiles, generation.objectFormat))) return false;
    this.#add(verifiedKey(generation));
    return true;
  }

  /** Whether no ref of this generation is known to reach a commit, so that git writes no graph. */
  hasNoCommits(generation: Generation): boolean {
    return this.#results.has(noCommitsKey(generation));
  }

  noteNoCommits(generation: Generation): void {
    this.#add(noCommitsKey(generation));
  }

  #add(key: string): void {
    if (this.#results.size >= maxResults) this.#results.clear();
    this.#results.add(key);
  }
}

function verifiedKey({ repoId, commitGraph }: Generation): string {
  return `verified ${repoId} ${commitGraph?.name}`;
}

function noCommitsKey({ repoId, n }: Generation): string {
  return `no commits ${repoId} ${n}`;
}
