import { LRUCache } from "lru-cache";
import { entryLimit } from "../base/index.ts";
import type { Artifact, Generation, Pack } from "../storage/index.ts";
import { packArtifacts } from "./hydrate.ts";

type Content = Pick<Generation, "n" | "packs" | "commitGraph">;

interface Lineage {
  readonly key: string;
  /** The newest generation seen. */
  readonly newest: Content;
  /** The last generation of the previous lineage, until it is taken. */
  superseded: Content | undefined;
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
    sizeCalculation: ({ newest, superseded }) => 1 + newest.packs.length + (superseded?.packs.length ?? 0),
  });
  /** By the generation's digest. */
  readonly #keys = new LRUCache<string, string>(entryLimit(10_000));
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
    if (isNewest) this.#lineages.set(repoId, { key, newest: generation, superseded: sharesLineage ? lineage.superseded : lineage?.newest });
    return key;
  }

  /** The artifacts of the repository's previous lineage that its newest generation no longer has. Returns them only once. */
  takeReplaced(repoId: string): readonly Artifact[] {
    const lineage = this.#lineages.peek(repoId);
    if (!lineage?.superseded) return [];
    const kept = new Set(packArtifacts(lineage.newest).map(({ name }) => name));
    const replaced = packArtifacts(lineage.superseded).filter(({ name }) => !kept.has(name));
    lineage.superseded = undefined;
    return replaced;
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
