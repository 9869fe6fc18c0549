import { LRUCache } from "lru-cache";
import { runInSlices, type Steps } from "../../base/index.ts";
import { objectsOf, type VersionView } from "../directories/version-view.ts";
import type { CommandOutput } from "../objects/read-command.ts";
import { readLines } from "../processes/read-lines.ts";
import { CommitGraph } from "./commit-graph.ts";
import { GraphFiles } from "./graph-files.ts";
import { type CommitLinks, NewerCommits } from "./newer-commits.ts";

/** Which history a commit graph must have. */
export interface GraphRequest {
  /** Full ids of commits that the repository has. */
  readonly tips: readonly string[];
  /** How many commits that are in no commit-graph file are worth reading, at a few microseconds each. */
  readonly maxNewer: number;
}

/** Provides the history of commits in memory: from git's commit-graph files, and from one `git log` for the commits that are newer. */
export class GraphReader {
  readonly #runGit: CommandOutput;
  readonly #files = new GraphFiles();
  /** An id determines the commit's links, so all repositories share this. */
  readonly #links = new LRUCache<string, CommitLinks>({ maxSize: 100_000, sizeCalculation: ({ parents }) => 1 + parents.length });

  constructor(runGit: CommandOutput) {
    this.#runGit = runGit;
  }

  /** Undefined if too many commits are newer, or a tip is no full commit id. Errors: `git_failed`. */
  async read(view: VersionView, { tips, maxNewer }: GraphRequest, signal: AbortSignal): Promise<CommitGraph | undefined> {
    if (!tips.every((oid) => /^[0-9a-f]{40,64}$/.test(oid))) return undefined;
    const objects = await objectsOf(view, signal);
    // Git shows other parents than the commits have there, and ignores the files too.
    const isRewritten = objects.hasGrafts || (objects.shallowOids?.size ?? 0) > 0;
    const stored = isRewritten ? new CommitGraph() : await this.#files.read(objects, view.objectFormat, signal);
    const search: Search = { stored, maxNewer, links: isRewritten ? new Map() : this.#links, found: new Map(), missing: new Set() };
    await runInSlices(this.#follow(search, tips), signal);
    if (search.missing.size > 0 && search.found.size <= maxNewer) await this.#readMissing(view, search, signal);
    if (search.missing.size > 0 || search.found.size > maxNewer) return undefined;
    return search.found.size === 0 ? stored : new CommitGraph(stored, await runInSlices(NewerCommits.above(stored, search.found), signal));
  }

  /** Adds the history of `oids` to the search, as far as its links are known. */
  *#follow({ stored, maxNewer, links: known, found, missing }: Search, oids: readonly string[]): Steps<void> {
    const stack = [...oids];
    for (let oid = stack.pop(); oid !== undefined && found.size <= maxNewer; oid = stack.pop()) {
      yield 1;
      if (found.has(oid) || stored.positionOf(oid) !== undefined) continue;
      const links = known.get(oid);
      if (links) {
        found.set(oid, links);
        missing.delete(oid);
        for (const parent of links.parents) stack.push(parent);
      } else missing.add(oid);
    }
  }

  /** Git lists a commit only after one of its children, so each missing commit comes up. It also lists stored ones, which count as read. */
  async #readMissing(view: VersionView, search: Search, signal: AbortSignal): Promise<void> {
    const input = Array.from(search.missing, (oid) => `${oid}\n`).join("");
    const flags = ["--stdin", "--format=%H %T %P", `--max-count=${2 * search.maxNewer}`];
    for await (const lines of readLines(this.#runGit(view, { command: "log", flags, input }, signal))) {
      await runInSlices(this.#take(search, lines), signal);
      if (search.missing.size === 0 || search.found.size > search.maxNewer) return;
    }
  }

  *#take(search: Search, lines: readonly string[]): Steps<void> {
    for (const line of lines) {
      // A slice of a string would keep git's whole output in memory.
      const [oid = "", treeOid = "", ...parents] = Buffer.from(line.trimEnd(), "latin1").toString("latin1").split(" ");
      if (!search.missing.has(oid)) continue;
      search.links.set(oid, { treeOid, parents });
      yield* this.#follow(search, [oid]);
    }
  }
}

interface Search {
  readonly stored: CommitGraph;
  readonly maxNewer: number;
  readonly links: { get(oid: string): CommitLinks | undefined; set(oid: string, links: CommitLinks): void };
  /** The commits that `stored` lacks. */
  readonly found: Map<string, CommitLinks>;
  /** Those whose links are not known yet. */
  readonly missing: Set<string>;
}
