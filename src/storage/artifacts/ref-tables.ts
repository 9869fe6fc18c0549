import { LRUCache } from "lru-cache";
import { runInSlices, SingleFlight } from "../../base/index.ts";
import { parseRefTable, RefStack, resolveSymbolicRefs } from "../../refs/index.ts";
import type { Artifact, Generation } from "../records/generation.ts";
import { parseArtifactName } from "../records/keys.ts";
import { type ArtifactDeps, readArtifact } from "./artifacts.ts";
import { digestOfBytes } from "./digest-of-bytes.ts";

/** Approximate memory of one entry without its tables. */
const entryBytes = 512;

interface CachedRefs {
  readonly generation: Pick<Generation, "n" | "digest" | "refTables">;
  /** One level for each stored table, and the inline table on top. */
  readonly stack: RefStack;
  /** The same with the symbolic refs. */
  readonly resolved: RefStack;
}

/** Reads the ref tables of generations. Caches those of recently used repositories in memory, up to a byte limit. */
export class RefTables {
  readonly #deps: ArtifactDeps;
  /** The newest generation of each repository, by the repository's id. */
  readonly #cache: LRUCache<string, CachedRefs>;
  readonly #flights = new SingleFlight<CachedRefs>();

  constructor(options: { refTableCacheBytes: number }, deps: ArtifactDeps) {
    this.#deps = deps;
    this.#cache = new LRUCache({ maxSize: options.refTableCacheBytes, sizeCalculation: ({ resolved }) => resolved.byteSize + entryBytes });
  }

  /**
   * All refs of a generation but the symbolic ones. Reads only the tables that it does not share with the newest known one. Errors:
   * `artifact_missing`, `corrupt`, `store_unavailable`.
   */
  async of(generation: Generation, signal: AbortSignal): Promise<RefStack> {
    return (await this.#load(generation, signal)).stack;
  }

  /** All refs of a generation, as clients see them. Errors: those of `of`. */
  async resolved(generation: Generation, signal: AbortSignal): Promise<RefStack> {
    return (await this.#load(generation, signal)).resolved;
  }

  /** Caches the refs of a generation: one level for each stored table, and the inline table on top. */
  put(generation: Generation, stack: RefStack): CachedRefs {
    const cached = { generation, stack, resolved: resolveSymbolicRefs(stack, generation.symbolicRefs) };
    const newest = this.#cache.peek(generation.repoId)?.generation.n ?? 0;
    if (newest <= generation.n) this.#cache.set(generation.repoId, cached);
    return cached;
  }

  /** The stored bytes of one of a repository's tables, if they are in memory. */
  bytesOf({ repoId }: Generation, { name, sizeBytes }: Artifact): Uint8Array | undefined {
    for (let level = this.#cache.get(repoId)?.stack; level; level = level.older) {
      const [bytes] = level.newest.packedRefs();
      if (bytes?.length === sizeBytes && digestOfBytes(bytes) === parseArtifactName(name)?.sha256) return bytes;
    }
    return undefined;
  }

  async #load(generation: Generation, signal: AbortSignal): Promise<CachedRefs> {
    const cached = this.#cache.get(generation.repoId);
    if (cached?.generation.digest === generation.digest) return cached;
    return await this.#flights.run(generation.digest, signal, async (shared) => {
      const stored = await this.#read(generation, cached, shared);
      const inline = parseRefTable(generation.inlineRefTable, generation.objectFormat);
      return this.put(generation, stored?.push(inline) ?? RefStack.of(inline, generation.objectFormat));
    });
  }

  async #read(generation: Generation, cached: CachedRefs | undefined, signal: AbortSignal): Promise<RefStack | undefined> {
    const { refTables, objectFormat, poolId } = generation;
    const { common, stack: shared } = sharedPart(refTables, cached);
    let stack = shared;
    for (const artifact of refTables.slice(common)) {
      const table = parseRefTable(await readArtifact(this.#deps, poolId, artifact, signal), objectFormat);
      stack = stack ? await runInSlices(stack.pushSteps(table)) : RefStack.of(table, objectFormat);
    }
    return stack;
  }
}

/** The number of oldest tables that are unchanged, and their part of the cached stack. */
function sharedPart(refTables: Generation["refTables"], cached: CachedRefs | undefined): { common: number; stack: RefStack | undefined } {
  const cachedTables = cached?.generation.refTables ?? [];
  const changed = refTables.findIndex(({ name }, i) => name !== cachedTables[i]?.name);
  const common = changed === -1 ? refTables.length : changed;
  let stack = cached?.stack.older;
  for (let level = cachedTables.length; level > common; level--) stack = stack?.older;
  return { common, stack };
}
