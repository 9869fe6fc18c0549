import { type ByteString, CodedError, type MemoryReservation, nextSlice, Slices } from "../../../base/index.ts";
import { type NewObject, type TreeEntry, typeOfMode } from "../../../git/index.ts";
import type { ObjectFormat } from "../../../refs/index.ts";
import type { RepositoryVersion } from "../../../repository/index.ts";
import { FileRefused } from "./file-refused.ts";
import { MutableTree } from "./mutable-tree.ts";

/** The mode and object id at a path. */
export type PathEntry = Pick<TreeEntry, "mode" | "oid">;

const treeMode = 0o040000;
/** Trees per batched read. */
const batchSize = 256;
/** The directories that one draft may read or create. All of them are in memory. */
const maxTrees = 50_000;
const maxTreeBytes = 64 * 1024 ** 2;
/** What an open tree takes in memory beside three copies of its content. */
const treeOverheadBytes = 1500;

/** A path whose first parts are open. */
interface PathPosition {
  readonly path: ByteString;
  tree: MutableTree;
  /** Where the next part begins. */
  at: number;
}

/**
 * Takes changes of a tree. Only the trees on the changed paths are read, and only those are made anew. Paths are clean.
 * Errors of all methods: `limit_exceeded`.
 */
export class TreeDraft {
  readonly objectFormat: ObjectFormat;
  readonly #source: Pick<RepositoryVersion, "readObject">;
  readonly #start: string | undefined;
  readonly #memory: MemoryReservation | undefined;
  readonly #slices = new Slices();
  #root: MutableTree | undefined;
  #trees = 0;
  #treeBytes = 0;

  /** Starts from `start`, a tree or commit. Undefined: from an empty tree. */
  constructor(source: Pick<RepositoryVersion, "readObject" | "objectFormat">, start: string | undefined, memory?: MemoryReservation) {
    this.#memory = memory;
    this.#source = source;
    this.objectFormat = source.objectFormat;
    this.#start = start;
  }

  /**
   * Prefetches the parent trees of many paths, batched by depth, so that changes there need not wait. `version` must contain the start
   * tree.
   */
  async prefetch(version: Pick<RepositoryVersion, "readMany">, paths: readonly ByteString[], signal: AbortSignal): Promise<void> {
    const root = await this.#openRoot(signal);
    let positions = paths.map((path): PathPosition => ({ path, tree: root, at: 0 }));
    while (positions.length > 0) {
      const below = new Map<TreeEntry, PathPosition[]>();
      for (const position of positions) {
        if (this.#slices.isOver()) await nextSlice();
        const entry = storedTreeAt(position);
        if (entry) (below.get(entry) ?? below.set(entry, []).get(entry))?.push(position);
      }
      positions = [];
      for await (const [entry, tree] of this.#openMany(version, [...below.keys()], signal)) {
        for (const position of below.get(entry) ?? []) {
          position.tree.set(entry.name, tree);
          position.tree = tree;
          position.at += entry.name.length + 1;
          positions.push(position);
        }
      }
    }
  }

  /** The entry at `path`. `oid` is undefined for a tree that has changed. */
  async find(path: ByteString, signal: AbortSignal): Promise<{ readonly mode: number; readonly oid: string | undefined } | undefined> {
    const { parents, rest } = await this.#walk(path, signal);
    const entry = rest.length === 1 ? parents.at(-1)?.get(rest[0] as ByteString) : undefined;
    if (!entry) return undefined;
    return entry instanceof MutableTree ? { mode: treeMode, oid: entry.oid } : entry;
  }

  /** Sets the file at `path`, replacing any entry, and creates its parent directories. Errors: `FileRefused` if a parent is a file. */
  async set(path: ByteString, { mode, oid }: PathEntry, signal: AbortSignal): Promise<void> {
    const { parents, rest } = await this.#walk(path, signal);
    const name = rest.pop() as ByteString;
    const [blocked] = rest;
    if (blocked !== undefined && parents.at(-1)?.get(blocked)) {
      throw new FileRefused("file exists", path.split("/").slice(0, parents.length).join("/"));
    }
    for (const part of rest) {
      if (this.#slices.isOver()) await nextSlice();
      const subtree = this.#newTree();
      parents.at(-1)?.set(part, subtree);
      parents.push(subtree);
    }
    parents.at(-1)?.set(name, { name, mode, oid });
    for (const parent of parents) parent.oid = undefined;
  }

  /** Removes the entry at `path`, and the parent directories that become empty. */
  async remove(path: ByteString, signal: AbortSignal): Promise<void> {
    const { parents } = await this.#walk(path, signal);
    const names = path.split("/");
    for (let at = parents.length - 1; at >= 0; at--) {
      parents[at]?.delete(names[at] as ByteString);
      if (!parents[at]?.isEmpty) break;
    }
    for (const parent of parents) parent.oid = undefined;
  }

  /** The id of the root tree, and the new tree objects by their ids. */
  async finish(signal: AbortSignal): Promise<{ readonly oid: string; readonly trees: ReadonlyMap<string, NewObject> }> {
    const trees = new Map<string, NewObject>();
    return { oid: await (await this.#openRoot(signal)).write(this.objectFormat, trees), trees };
  }

  /**
   * Opens the parent trees of `path`. `rest` starts at the first component that is not an existing parent tree, and has at least the last
   * one.
   */
  async #walk(path: ByteString, signal: AbortSignal): Promise<{ readonly parents: MutableTree[]; readonly rest: ByteString[] }> {
    const rest = path.split("/");
    let last = await this.#openRoot(signal);
    const parents = [last];
    if (this.#slices.isOver(1 + (rest.length >> 2))) {
      await nextSlice();
      signal.throwIfAborted();
    }
    while (parents.length < rest.length) {
      const part = rest[parents.length - 1] as ByteString;
      const entry = last.get(part);
      if (!entry) break;
      if (entry instanceof MutableTree) last = entry;
      else if (typeOfMode(entry.mode) !== "tree") break;
      else {
        const opened = await this.#open(entry.oid, signal);
        last.set(part, opened);
        last = opened;
      }
      parents.push(last);
    }
    return { parents, rest: rest.slice(parents.length - 1) };
  }

  async #openRoot(signal: AbortSignal): Promise<MutableTree> {
    this.#root ??= this.#start === undefined ? new MutableTree() : await this.#open(this.#start, signal);
    return this.#root;
  }

  async #open(revision: string, signal: AbortSignal): Promise<MutableTree> {
    const tree = await this.#source.readObject(revision, { as: "tree" }, signal);
    if (!tree) throw new CodedError("corrupt", "git does not find a tree", { revision });
    return this.#newTree(tree);
  }

  /** Skips very large trees, which are read on demand. */
  async *#openMany(
    version: Pick<RepositoryVersion, "readMany">,
    entries: readonly TreeEntry[],
    signal: AbortSignal,
  ): AsyncGenerator<readonly [TreeEntry, MutableTree]> {
    for (let at = 0; at < entries.length; at += batchSize) {
      const part = entries.slice(at, at + batchSize);
      const trees = await version.readMany(
        part.map(({ oid }) => oid),
        "tree",
        signal,
      );
      for (const [index, entry] of part.entries()) {
        const tree = trees[index];
        if (tree) yield [entry, this.#newTree(tree)];
        if (this.#slices.isOver(4 + ((tree?.content.length ?? 0) >> 8))) await nextSlice();
      }
    }
  }

  #newTree(object?: { readonly oid: string; readonly content: Uint8Array }): MutableTree {
    const bytes = object?.content.length ?? 0;
    this.#treeBytes += bytes;
    if (++this.#trees > maxTrees || this.#treeBytes > maxTreeBytes) {
      throw new CodedError("limit_exceeded", `a commit may change at most ${maxTrees} directories, with ${maxTreeBytes} bytes of trees`);
    }
    this.#memory?.grow(3 * bytes + treeOverheadBytes);
    return new MutableTree(object);
  }
}

/** The next directory of a path, if it is stored and not open yet. */
function storedTreeAt({ path, tree, at }: PathPosition): TreeEntry | undefined {
  const end = path.indexOf("/", at);
  const entry = end < 0 ? undefined : tree.get(path.slice(at, end));
  return entry && !(entry instanceof MutableTree) && typeOfMode(entry.mode) === "tree" ? entry : undefined;
}
