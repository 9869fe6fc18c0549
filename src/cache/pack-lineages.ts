import { LRUCache } from "lru-cache";
import type { Generation, Pack } from "../storage/index.ts";

type Content = Pick<Generation, "n" | "packs" | "commitGraph">;

interface Lineage {
  readonly key: string;
  /** The newest generation seen. */
  readonly newest: Content;
}

/** Maximum packs tracked across all repositories. */
const maxPacks = 300_000;

/**
 * Tracks which generations of a repository share an object directory. A lineage continues as long as each generation only appends packs.
 * When packs are removed, a new lineage begins.
 */
export class PackLineages {
  readonly #lineages = new LRUCache<string, Lineage>({
    max: 10_000,
    maxSize: maxPacks,
    sizeCalculation: ({ newest }) => 1 + newest.packs.length,
  });
  /** By the generation's digest. */
  readonly #keys = new LRUCache<string, string>({ max: 10_000 });
  #count = 0;

  /**
   * The key of the generation's lineage. Equal keys of one repository mean that the packs of one generation are a prefix of the other's.
   */
  keyOf({ repoId, digest, n, packs, commitGraph }: Content & Pick<Generation, "repoId" | "digest">): string {
    const known = this.#keys.get(digest);
    if (known !== undefined) return known;
    const lineage = this.#lineages.get(repoId);
    const generation = { n, packs, commitGraph };
    const isNewest = !lineage || lineage.newest.n < n;
    const sharesLineage = lineage && (isNewest ? isPrefixOf(lineage.newest, generation) : isPrefixOf(generation, lineage.newest));
    // A new key was never used before, so no generation gets a directory with packs that it has lost.
    const key = sharesLineage ? lineage.key : String(this.#count++);
    this.#keys.set(digest, key);
    if (isNewest) this.#lineages.set(repoId, { key, newest: generation });
    return key;
  }
}

function isPrefixOf(older: Content, newer: Content): boolean {
  if (older.commitGraph?.name !== newer.commitGraph?.name) return false;
  return older.packs.every((pack, i) => isSame(pack, newer.packs[i]));
}

/** A pack's other files are uploaded together with it. */
function isSame(pack: Pack, other: Pack | undefined): boolean {
  return pack === other || pack.pack.name === other?.pack.name;
}
