import { writeFile } from "node:fs/promises";
import { LRUCache } from "lru-cache";
import { onePerTurn } from "../../base/index.ts";
import type { StoreDeps } from "../../objectstore/index.ts";
import { checkTableSize, packedRefsHeader, parseRefTable, RefStack, resolveSymbolicRefs, type SortedRefs } from "../../refs/index.ts";
import { type Artifact, contentDigest, type Generation } from "../records/generation.ts";
import { type UploadScope, uploadBytes, uploadFile } from "./artifacts.ts";
import { ifDiskFailed, maxWholeTableBytes, OpenRefTables } from "./open-ref-tables.ts";
import type { RefTableFiles } from "./ref-table-files.ts";
import { joinText, type TableMerge } from "./table-merge.ts";

/** Approximate memory of one entry without its tables. */
const entryBytes = 512;

interface GenerationRefs {
  /** All refs but the symbolic ones: one level for each stored table, and the inline table on top. */
  readonly stack: RefStack;
  /** All refs as clients see them. */
  readonly resolved: RefStack;
}

/** The refs of a generation. They can be read until this is disposed. */
export type HeldRefs = GenerationRefs & Disposable;

interface CachedRefs extends GenerationRefs {
  readonly generation: Pick<Generation, "n" | "digest">;
}

/** Reads and writes the ref tables of generations. Tables are kept in the disk cache, if there is one, and the small ones in memory too. */
export class RefTables implements Disposable {
  readonly #deps: StoreDeps;
  readonly #tables: OpenRefTables;
  /** The newest generation of each repository, by the repository's id. */
  readonly #cache: LRUCache<string, CachedRefs>;
  readonly #counts = new WeakMap<Generation, number>();
  #files: RefTableFiles | undefined;

  constructor(options: { refTableCacheBytes: number }, deps: StoreDeps) {
    // Both caches reference tables, usually the same ones.
    const half = Math.ceil(options.refTableCacheBytes / 2);
    this.#deps = deps;
    this.#tables = new OpenRefTables({ maxIdleBytes: half }, { ...deps, files: () => this.#files });
    this.#cache = new LRUCache({ maxSize: half, sizeCalculation: ({ resolved }) => resolved.byteSize + entryBytes });
  }

  /** Without a disk cache, whole tables are held in memory. */
  useFiles(files: RefTableFiles): void {
    this.#files = files;
  }

  /** Opens only the tables that are not open yet. Errors: `artifact_missing`, `corrupt`, `store_unavailable`. */
  async hold(generation: Generation, signal: AbortSignal): Promise<HeldRefs> {
    const held = await this.#tables.hold(generation, signal);
    try {
      const { stack, resolved } = this.#refsOf(generation, held.tables);
      return { stack, resolved, [Symbol.dispose]: held[Symbol.dispose] };
    } catch (error) {
      held[Symbol.dispose]();
      throw error;
    }
  }

  /** Notes that a new generation has the refs of `stack`, so that they are not counted again. */
  committed(generation: Generation, { knownCount }: RefStack): void {
    if (knownCount !== undefined) this.#counts.set(generation, knownCount);
  }

  /** Uploads a merged table and caches it. A large one is streamed through a file. Undefined if it has no entries. */
  async upload(scope: UploadScope, merge: TableMerge, signal: AbortSignal): Promise<Artifact | undefined> {
    const { store } = this.#deps;
    const files = this.#files;
    const isSmall = merge.maxBytes <= maxWholeTableBytes;
    using scratch = isSmall ? undefined : await files?.scratch(merge.maxBytes, signal).catch(ifDiskFailed(signal));
    if (scratch) {
      if ((await writeText(scratch.path, merge.text(), signal)) === packedRefsHeader.length) return undefined;
      const artifact = await uploadFile(store, scope, "refs", scratch.path, signal);
      await files?.add(artifact, scratch.path);
      return artifact;
    }
    const bytes = await joinText(merge, signal);
    if (bytes.length === 0) return undefined;
    const artifact = await uploadBytes(store, scope, "refs", bytes, signal);
    this.#tables.add(artifact, bytes, merge.format);
    await files?.add(artifact, bytes);
    return artifact;
  }

  /** The stored bytes of a table, if they are in memory. */
  bytesOf(artifact: Artifact): Uint8Array | undefined {
    return this.#tables.bytesOf(artifact);
  }

  [Symbol.dispose](): void {
    this.#tables[Symbol.dispose]();
  }

  #refsOf(generation: Generation, tables: readonly SortedRefs[]): GenerationRefs {
    const { repoId, n, objectFormat } = generation;
    const digest = contentDigest(generation);
    const cached = this.#cache.get(repoId);
    const stored = stackOf(tables, cached?.stack.older, objectFormat);
    const isSame = cached?.generation.digest === digest;
    if (isSame && cached.stack.older === stored) return cached;
    const count = isSame ? cached.stack.knownCount : this.#counts.get(generation);
    const stack = new RefStack(parseRefTable(generation.inlineRefTable, objectFormat), stored, objectFormat, count);
    const refs = { generation: { n, digest }, stack, resolved: resolveSymbolicRefs(stack, generation.symbolicRefs) };
    if ((cached?.generation.n ?? 0) <= n) this.#cache.set(repoId, refs);
    return refs;
  }
}

/** Stacks `tables`. Reuses the levels of `earlier` that have the same tables, because they may have been counted. */
function stackOf(
  tables: readonly SortedRefs[],
  earlier: RefStack<SortedRefs> | undefined,
  format: Generation["objectFormat"],
): RefStack<SortedRefs> | undefined {
  let stack = earlier;
  while (stack?.tables.some((table, at) => table !== tables[at])) stack = stack.older;
  for (const table of tables.slice(stack?.tables.length ?? 0)) stack = new RefStack(table, stack, format);
  return stack;
}

/** Returns the file's size. */
async function writeText(path: string, text: Iterable<Uint8Array>, signal: AbortSignal): Promise<number> {
  let sizeBytes = 0;
  async function* counted(): AsyncGenerator<Uint8Array> {
    for await (const chunk of onePerTurn(text)) {
      sizeBytes += chunk.length;
      checkTableSize(sizeBytes);
      yield chunk;
    }
  }
  await writeFile(path, counted(), { flag: "wx", mode: 0o600, signal });
  return sizeBytes;
}
