import { readFile, stat } from "node:fs/promises";
import { join } from "node:path";
import { LRUCache } from "lru-cache";
import { SingleFlight, undefinedIfNotFound } from "../../base/index.ts";
import type { ObjectFormat } from "../../refs/index.ts";
import type { ObjectSnapshot } from "../directories/version-view.ts";
import { allAlternates } from "../objects/alternates.ts";
import { CommitGraph } from "./commit-graph.ts";
import { GraphFile } from "./graph-file.ts";

/** A graph takes about 70 bytes for each commit. A larger one is not read. */
const maxBytes = 128 * 1024 * 1024;

/** Reads the commit-graphs of object directories, and keeps the recently used files in memory. */
export class GraphFiles {
  /** By the identity of the file, which its hard links share. */
  readonly #files = new LRUCache<string, { readonly file: GraphFile | undefined }>({
    maxSize: maxBytes,
    sizeCalculation: ({ file }) => 1024 + (file?.sizeBytes ?? 0),
  });
  readonly #reading = new SingleFlight<GraphFile | undefined>();

  /**
   * The graph of the first object directory that has one. It is empty if none has, and ends below the first layer that cannot be used.
   * Errors: those of the platform.
   */
  async read({ objectDir, alternates = [] }: ObjectSnapshot, format: ObjectFormat, signal: AbortSignal): Promise<CommitGraph> {
    const empty = new CommitGraph();
    const single = (dir: string) => this.#layer(join(dir, "info", "commit-graph"), format, empty, signal);
    const own = await single(objectDir);
    if (own) return new CommitGraph(empty, own);
    const named = [objectDir, ...alternates];
    const dirs = [...named, ...(await Promise.all(named.map((dir) => allAlternates(dir)))).flat()];
    for (const dir of dirs) {
      const file = dir === objectDir ? undefined : await single(dir);
      const graph = file ? new CommitGraph(empty, file) : await this.#chain(dir, dirs, format, signal);
      if (graph.size > 0) return graph;
    }
    return empty;
  }

  /** The chain of a pool's member begins with the pool's layers, so each layer may be in any of `dirs`. */
  async #chain(dir: string, dirs: readonly string[], format: ObjectFormat, signal: AbortSignal): Promise<CommitGraph> {
    const chain = await readFile(join(dir, "info", "commit-graphs", "commit-graph-chain"), "latin1").catch(undefinedIfNotFound);
    let graph = new CommitGraph();
    for (const hash of chain?.match(/^[0-9a-f]+$/gm) ?? []) {
      let layer: GraphFile | undefined;
      for (const each of dirs)
        layer ??= await this.#layer(join(each, "info", "commit-graphs", `graph-${hash}.graph`), format, graph, signal);
      if (!layer) break;
      graph = new CommitGraph(graph, layer);
    }
    return graph;
  }

  async #layer(path: string, format: ObjectFormat, below: CommitGraph, signal: AbortSignal): Promise<GraphFile | undefined> {
    const stats = await stat(path).catch(undefinedIfNotFound);
    if (!stats?.isFile() || stats.size > maxBytes - 1024) return undefined;
    const key = `${stats.dev} ${stats.ino} ${stats.size} ${stats.mtimeMs} ${below.size}`;
    const known = this.#files.get(key);
    if (known) return known.file;
    return await this.#reading.run(key, signal, async () => {
      const bytes = await readFile(path).catch(undefinedIfNotFound);
      const file = bytes && (await GraphFile.parse(bytes, format, below));
      if (bytes) this.#files.set(key, { file });
      return file;
    });
  }
}
