import { LRUCache } from "lru-cache";
import type { ByteString } from "../../../base/index.ts";
import { parseTree } from "../../../git/index.ts";
import type { RepositoryVersion } from "../../../repository/index.ts";
import { readLines } from "../read-lines.ts";
import { walkCommits } from "./walk-commits.ts";

type Version = Pick<RepositoryVersion, "output" | "readObject">;

/** Entries of a directory whose last commits are wanted. */
export interface EntriesAt {
  readonly commitOid: string;
  /** The path of the directory; "" for the root. */
  readonly directory: ByteString;
  /** The names of entries that the directory has in that commit. */
  readonly names: readonly ByteString[];
}

/** Git matches each changed path against each pathspec, so a long list costs more than the whole directory. */
const maxPathspecs = 16;
/** Up to this many entries, one walk per entry costs less than one that has to examine every merge. */
const maxSingleWalks = 4;
/** The near walk ends after this many commits that change only other entries. */
const maxMisses = 256;

/**
 * Finds the last commit that changed each entry: the one that `git log -1 COMMIT -- PATH` prints. A near walk finds the recently changed
 * entries and stops after the last of them. A far walk looks for the others further back, letting git skip unrelated commits.
 */
export async function lastCommits(version: Version, entries: EntriesAt, signal: AbortSignal): Promise<ReadonlyMap<ByteString, string>> {
  const search = new Search(version, entries.directory, signal);
  const remaining = await search.walk("near", entries.commitOid, new Set(entries.names));
  for (const [from, names] of remaining) {
    if (names.size > maxSingleWalks) await search.walk("far", from, names);
    else for (const name of names) await search.findOne(from, name);
  }
  return search.found;
}

interface Change {
  readonly oid: string;
  /** In the far walk, the nearest commits that change any of the entries. */
  readonly parents: readonly string[];
  /** The entries that differ from those of every parent. */
  readonly names: Set<ByteString>;
}

class Search {
  readonly found = new Map<ByteString, string>();
  readonly #version: Version;
  readonly #directory: ByteString;
  readonly #signal: AbortSignal;
  /** The entries of the directory in the last few merges and their parents. */
  readonly #trees = new LRUCache<string, ReadonlyMap<ByteString, string>>({ max: 8 });

  constructor(version: Version, directory: ByteString, signal: AbortSignal) {
    this.#version = version;
    this.#directory = directory;
    this.#signal = signal;
  }

  async findOne(from: string, name: ByteString): Promise<void> {
    const filter = { maxCount: 1, paths: [this.#pathOf(name)], literalPaths: true };
    for await (const [oid] of walkCommits(this.#version, new Set([from]), filter, this.#signal)) if (oid) this.found.set(name, oid);
  }

  /** Follows the entries from one commit. Returns the commits from which the search for the remaining entries must resume. */
  async walk(part: "near" | "far", from: string, names: ReadonlySet<ByteString>): Promise<ReadonlyMap<string, Set<ByteString>>> {
    /** The entries that reach each commit unchanged. */
    const waiting = new Map<string, Set<ByteString>>();
    if (names.size === 0) return waiting;
    let isFirst = true;
    let remaining = names.size;
    let misses = 0;
    for await (const change of this.#changes(part, from, names)) {
      const here = isFirst ? names : waiting.get(change.oid);
      isFirst = false;
      waiting.delete(change.oid);
      misses++;
      for (const name of here ?? []) {
        const parent = change.names.has(name) ? undefined : await this.#unchangedIn(change, name);
        if (parent === undefined) {
          this.found.set(name, change.oid);
          remaining--;
          misses = 0;
        } else waiting.set(parent, (waiting.get(parent) ?? new Set()).add(name));
      }
      if (remaining === 0 || (part === "near" && misses >= maxMisses)) break;
    }
    return waiting;
  }

  /** The first parent in which the entry is unchanged, which is the one that `git log` follows. */
  async #unchangedIn({ oid, parents }: Change, name: ByteString): Promise<string | undefined> {
    if (parents.length < 2) return parents[0];
    const entry = (await this.#tree(oid)).get(name);
    for (const parent of parents) if ((await this.#tree(parent)).get(name) === entry) return parent;
    return undefined;
  }

  async #tree(commitOid: string): Promise<ReadonlyMap<ByteString, string>> {
    const cached = this.#trees.get(commitOid);
    if (cached) return cached;
    const tree = await this.#version.readObject(commitOid, { as: "tree", path: this.#directory }, this.#signal);
    const entries = tree?.type === "tree" ? parseTree(tree.content, tree.oid.length) : [];
    const byName = new Map(Array.from(entries, ({ name, mode, oid }) => [name, `${mode} ${oid}`]));
    this.#trees.set(commitOid, byName);
    return byName;
  }

  /**
   * The near walk yields every commit, in git's default order: with clock skew, a commit can precede one of its children. The far walk
   * yields only merges and commits that change any of the entries.
   */
  async *#changes(part: "near" | "far", from: string, names: ReadonlySet<ByteString>): AsyncGenerator<Change> {
    const prefix = this.#pathOf("");
    const directory = prefix === "" ? [] : [`:(literal)${prefix}`];
    const paths = part === "near" || names.size > maxPathspecs ? directory : Array.from(names, (name) => `:(literal)${this.#pathOf(name)}`);
    const flags = ["--format=%x01%H %P", "--full-history", "--parents", "-c", "--name-status", "-z", "--no-renames"];
    // Without this order, git would sometimes leave out parents.
    flags.push(part === "near" ? "--sparse" : "--topo-order");
    const output = this.#version.output({ command: "log", flags, revisions: [from], paths }, this.#signal);
    let change: Change | undefined;
    let isPath = false;
    for await (const tokens of readLines(output, "\0")) {
      for (const token of tokens) {
        if (isPath) {
          change?.names.add(token.slice(prefix.length).split("/", 1)[0] as ByteString);
          isPath = false;
        } else if (token.startsWith("\x01")) {
          if (change) yield change;
          const [oid = "", ...parents] = token.slice(1).split(" ").filter(Boolean);
          change = { oid, parents, names: new Set() };
          // The remaining tokens are status letters, or empty.
        } else isPath = /[A-Z]$/.test(token);
      }
    }
    if (change) yield change;
  }

  #pathOf(name: ByteString): ByteString {
    return this.#directory === "" ? name : `${this.#directory}/${name}`;
  }
}
