import { LRUCache } from "lru-cache";
import { entryLimit, nextSlice, Slices } from "../../base/index.ts";

/** The default of git's `core.maxTreeDepth`: git 2.43 and newer walk no deeper tree, and older ones overflow their stack at some depth. */
export const maxTreeDepth = 2048;
/** Bounds the memory of one walk, which holds each subdirectory whose depth is not known yet. Chromium has about 50,000. */
export const maxDirectories = 500_000;
const treesPerRead = 256;

/** Passes the content of each of these trees to `visit`, one after the other. Leaves out those that do not exist. */
export type ReadTrees = (oids: readonly string[], visit: (oid: string, content: Uint8Array) => Promise<void>) => Promise<void>;

export type TreeVerdict = "ok" | "too deep" | "too many directories";

/** A tree that was read. */
interface Node {
  /** As far as it is known without `pending`. */
  depth: number;
  /** The subtrees whose depth was not known. */
  pending: string[];
  /** False if a tree below is missing. It may arrive later, so the depth is not final. */
  isComplete: boolean;
}

/**
 * Measures how deep directories nest below trees, without a walk of every path. The depth of a tree never changes, so one cache serves all
 * repositories, and a push on top of a known commit reads only its own trees.
 */
export class TreeDepths {
  readonly #known = new LRUCache<string, number>(entryLimit(100_000));

  /** Errors: those of `read`. */
  async check(roots: readonly string[], hashBytes: number, read: ReadTrees): Promise<TreeVerdict> {
    const nodes = new Map<string, Node | undefined>();
    const slices = new Slices();
    let level = [...new Set(roots)].filter((oid) => this.#known.get(oid) === undefined);
    const unknownRoots = level;
    let directories = 0;
    for (const oid of level) nodes.set(oid, undefined);
    for (let depth = 0; level.length > 0; depth++) {
      if (depth > maxTreeDepth) return "too deep";
      const next: string[] = [];
      const visit = async (oid: string, content: Uint8Array) => {
        const node: Node = { depth: 0, pending: [], isComplete: true };
        nodes.set(oid, node);
        for (const subtree of subtrees(content, hashBytes)) {
          if (slices.isOver()) await nextSlice();
          if (subtree === undefined) continue;
          const known = this.#known.get(subtree);
          if (known !== undefined) node.depth = Math.max(node.depth, known + 1);
          else {
            if (++directories > maxDirectories) return;
            node.pending.push(subtree);
            if (!nodes.has(subtree)) next.push(subtree);
            nodes.set(subtree, nodes.get(subtree));
          }
        }
      };
      for (let at = 0; at < level.length; at += treesPerRead) {
        await read(level.slice(at, at + treesPerRead), visit);
        if (directories > maxDirectories) return "too many directories";
      }
      level = next;
    }
    return (await this.#resolve(unknownRoots, nodes)) ? "ok" : "too deep";
  }

  /** Completes the depths from the leaves up. False as soon as a tree is too deep, so only depths within the limit are cached. */
  async #resolve(roots: readonly string[], nodes: ReadonlyMap<string, Node | undefined>): Promise<boolean> {
    const slices = new Slices();
    const stack = [...roots];
    for (let oid = stack.at(-1); oid !== undefined; oid = stack.at(-1)) {
      if (slices.isOver()) await nextSlice();
      const node = nodes.get(oid);
      const subtree = node?.pending.at(-1);
      if (node && subtree !== undefined) {
        const below = nodes.get(subtree);
        if (below && below.pending.length > 0) stack.push(subtree);
        else {
          if (below?.isComplete && below.depth <= maxTreeDepth) this.#known.set(subtree, below.depth);
          node.depth = Math.max(node.depth, (below?.depth ?? 0) + 1);
          node.isComplete &&= below?.isComplete === true;
          node.pending.pop();
        }
        continue;
      }
      stack.pop();
      if (node && node.depth > maxTreeDepth) return false;
      if (node?.isComplete) this.#known.set(oid, node.depth);
    }
    return true;
  }
}

/** The ids of the subtrees. Undefined stands for a run of other entries, so that the caller can pause in a very large tree. */
function* subtrees(content: Uint8Array, hashBytes: number): Generator<string | undefined> {
  const bytes = Buffer.from(content.buffer, content.byteOffset, content.length);
  for (let at = 0, entries = 1; at < bytes.length; entries++) {
    let mode = 0;
    for (; at < bytes.length && bytes[at] !== 0x20; at++) mode = (mode << 3) | ((bytes[at] as number) & 7);
    while (at < bytes.length && bytes[at++] !== 0);
    if ((mode & 0o170000) === 0o040000 && at + hashBytes <= bytes.length) yield bytes.toString("hex", at, at + hashBytes);
    else if (entries % 32 === 0) yield undefined;
    at += hashBytes;
  }
}
