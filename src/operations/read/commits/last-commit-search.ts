import { type ByteString, forEachInSlices, runInSlices, type Steps } from "../../../base/index.ts";
import {
  type CommitGraph,
  findTreeEntry,
  type GitObject,
  type ObjectInfo,
  PathKey,
  parseTree,
  type TreeEntry,
  typeOfMode,
} from "../../../git/index.ts";
import type { RepositoryVersion } from "../../../repository/index.ts";
import { mapAhead } from "../map-ahead.ts";

type TreeReader = Pick<RepositoryVersion, "readObject" | "describeObject">;

/** The trees that are read at once. */
const [maxBatchTrees, maxBatchBytes] = [64, 2 * 1024 * 1024];
/** For more names, parsing a whole tree is cheaper than searching it for each. */
const maxSearches = 8;

/** The path of an entry in a directory, which is "" for the root. */
export function pathOf(directory: ByteString, name: ByteString): ByteString {
  return directory === "" ? name : `${directory}/${name}`;
}

/** An entry on its way down the history. */
interface Tracked {
  readonly name: ByteString;
  readonly key: PathKey;
  /** What it is in the commit that it has reached. */
  readonly content: string | undefined;
}

/** A commit that may have changed these entries, by its filter. */
interface Candidate {
  readonly commit: number;
  readonly entries: readonly Tracked[];
}

/**
 * Follows entries as git's history simplification does: from a commit to its first parent in which the entry is the same, until there is
 * none. Bloom filters clear most commits. Trees are read only for the others, once for all entries.
 */
export class LastCommitSearch {
  readonly #version: TreeReader;
  readonly #graph: CommitGraph;
  readonly #directory: ByteString;
  readonly #directoryKey: PathKey | undefined;
  readonly #signal: AbortSignal;
  readonly #found = new Map<ByteString, string>();
  /** The commits from which entries have yet to be followed. */
  readonly #starts = new Map<number, Tracked[]>();

  constructor(version: TreeReader, graph: CommitGraph, directory: ByteString, signal: AbortSignal) {
    this.#version = version;
    this.#graph = graph;
    this.#directory = directory;
    this.#directoryKey = directory === "" ? undefined : new PathKey(directory);
    this.#signal = signal;
  }

  /** The last commits by name, from the commit at the position `start`. Call it once. */
  async run(start: number, names: readonly ByteString[]): Promise<ReadonlyMap<ByteString, string>> {
    const contents = await contentsOf(await this.#readDirectory(start), names);
    await forEachInSlices(names, (name) => {
      this.#resumeAt(start, { name, key: new PathKey(pathOf(this.#directory, name)), content: contents.get(name) });
    });
    // The loop also visits what is added meanwhile.
    for (const [commit, entries] of this.#starts) {
      this.#starts.delete(commit);
      await this.#followFirstParents(commit, new Set(entries));
    }
    return this.#found;
  }

  async #followFirstParents(start: number, remaining: Set<Tracked>): Promise<void> {
    let next: number | undefined = start;
    let previousOid: string | undefined;
    // Most entries stop at their first candidate, so the batches begin small.
    for (let size = 1; next !== undefined && remaining.size > 0; size = Math.min(2 * size, maxBatchTrees)) {
      const candidates: readonly Candidate[] = await runInSlices(this.#candidates(next, [...remaining], size), this.#signal);
      const parents = candidates.map(({ commit }) => this.#graph.parent(commit, 0));
      const directories = await Promise.all(parents.map((parent) => this.#findDirectory(parent)));
      const steps = candidates.flatMap((candidate, at) => {
        const directory = directories[at];
        const isUnchanged = directory !== undefined && directory.oid === previousOid;
        previousOid = directory?.oid;
        return isUnchanged ? [] : [{ ...candidate, directory }];
      });
      const largestBytes = Math.max(1, ...directories.map((directory) => directory?.sizeBytes ?? 0));
      const read = async (step: (typeof steps)[number]) => ({ ...step, tree: await this.#read(step.directory) });
      for await (const { commit, entries, tree } of mapAhead(steps, read, Math.ceil(maxBatchBytes / largestBytes))) {
        const suspects = entries.filter((entry) => remaining.has(entry));
        const before = await contentsOf(tree, namesOf(suspects));
        const changed = suspects.filter(({ name, content }) => before.get(name) !== content);
        for (const entry of changed) remaining.delete(entry);
        if (changed.length > 0) await this.#attribute(commit, changed, before);
      }
      next = parents.at(-1);
    }
  }

  /** The next `count` commits in the first-parent history that may have changed one of the entries. A root commit always may. */
  *#candidates(start: number, entries: readonly Tracked[], count: number): Steps<readonly Candidate[]> {
    const graph = this.#graph;
    const candidates: Candidate[] = [];
    let checks = 0;
    for (let commit: number | undefined = start; commit !== undefined && candidates.length < count; ) {
      const [here, parent]: [number, number | undefined] = [commit, graph.parent(commit, 0)];
      commit = parent;
      if (parent === undefined) candidates.push({ commit: here, entries });
      else if (!this.#directoryKey || graph.mayChange(here, this.#directoryKey)) {
        const suspects = entries.filter(({ key }) => graph.mayChange(here, key));
        if (suspects.length > 0) candidates.push({ commit: here, entries: suspects });
        checks += entries.length;
      }
      if (++checks < 1024) continue;
      yield checks / 32;
      checks = 0;
    }
    return candidates;
  }

  /** Entries that seem to differ from those in the first parent either end at `commit`, or continue in a parent that has the same. */
  async #attribute(commit: number, entries: readonly Tracked[], inFirstParent: Contents): Promise<void> {
    const parents = this.#graph.parents(commit);
    // A tree can get another id without a changed file, which no filter shows. So the tracked content may be out of date.
    const own = await contentsOf(await this.#readDirectory(commit), namesOf(entries));
    let open = entries.map((entry) => ({ ...entry, content: own.get(entry.name) }));
    for (const [nth, parent] of parents.entries()) {
      if (open.length === 0) return;
      const theirs = nth === 0 ? inFirstParent : await contentsOf(await this.#readDirectory(parent), namesOf(open));
      const isSame = ({ name, content }: Tracked) => theirs.get(name) === content;
      for (const entry of open.filter(isSame)) this.#resumeAt(parent, entry);
      open = open.filter((entry) => !isSame(entry));
    }
    for (const { name, content } of open) if (content !== undefined || parents.length > 0) this.#found.set(name, this.#graph.oid(commit));
  }

  #resumeAt(commit: number, entry: Tracked): void {
    if (!this.#starts.get(commit)?.push(entry)) this.#starts.set(commit, [entry]);
  }

  /** Undefined if the commit has no directory at the path. It may have a file of any size there. */
  async #findDirectory(commit: number | undefined): Promise<ObjectInfo | undefined> {
    if (commit === undefined) return undefined;
    const found = await this.#version.describeObject(this.#graph.treeOid(commit), { as: "tree", path: this.#directory }, this.#signal);
    return found?.type === "tree" ? found : undefined;
  }

  async #read(directory: ObjectInfo | undefined): Promise<GitObject | undefined> {
    return directory && (await this.#version.readObject(directory.oid, { as: "tree" }, this.#signal));
  }

  async #readDirectory(commit: number): Promise<GitObject | undefined> {
    return await this.#read(await this.#findDirectory(commit));
  }
}

/** By name, a text that two entries share if git's diff sees no change between them. */
type Contents = ReadonlyMap<ByteString, string>;

function namesOf(entries: readonly Tracked[]): readonly ByteString[] {
  return entries.map(({ name }) => name);
}

/** Has at least those of `names` that the tree has. */
async function contentsOf(tree: GitObject | undefined, names: readonly ByteString[]): Promise<Contents> {
  const contents = new Map<ByteString, string>();
  if (!tree) return contents;
  const { content, oid } = tree;
  const few = () => names.flatMap((name) => findTreeEntry(content, oid.length, name) ?? []);
  await forEachInSlices(names.length > maxSearches ? parseTree(content, oid.length) : few(), (entry) => {
    contents.set(entry.name, `${significantMode(entry)} ${entry.oid}`);
  });
  return contents;
}

/** Of a file's permissions, git compares only the owner's right to execute. */
function significantMode({ mode }: TreeEntry): number {
  return mode & (typeOfMode(mode) === "blob" ? 0o170100 : 0o170000);
}
