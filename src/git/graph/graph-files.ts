import { readFile, stat } from "node:fs/promises";
import { join } from "node:path";
import { LRUCache } from "lru-cache";
import { errnoOf, SingleFlight } from "../../base/index.ts";
import type { ObjectFormat } from "../../refs/index.ts";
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

  /** The graph is empty if the directory has none, and ends below the first layer that cannot be used. Errors: those of the platform. */
  async read(objectDir: string, format: ObjectFormat, signal: AbortSignal): Promise<CommitGraph> {
    let graph = new CommitGraph();
    const single = await this.#layer(join(objectDir, "info", "commit-graph"), format, graph, signal);
    if (single) return new CommitGraph(graph, single);
    const dir = join(objectDir, "info", "commit-graphs");
    const chain = await readFile(join(dir, "commit-graph-chain"), "latin1").catch(ignoreMissing);
    for (const hash of chain?.match(/^[0-9a-f]+$/gm) ?? []) {
      const layer = await this.#layer(join(dir, `graph-${hash}.graph`), format, graph, signal);
      if (!layer) break;
      graph = new CommitGraph(graph, layer);
    }
    return graph;
  }

  async #layer(path: string, format: ObjectFormat, below: CommitGraph, signal: AbortSignal): Promise<GraphFile | undefined> {
    const stats = await stat(path).catch(ignoreMissing);
    if (!stats?.isFile() || stats.size > maxBytes - 1024) return undefined;
    const key = `${stats.dev} ${stats.ino} ${stats.size} ${stats.mtimeMs} ${below.size}`;
    const known = this.#files.get(key);
    if (known) return known.file;
    return await this.#reading.run(key, signal, async () => {
      const bytes = await readFile(path).catch(ignoreMissing);
      const file = bytes && (await GraphFile.parse(bytes, format, below));
      if (bytes) this.#files.set(key, { file });
      return file;
    });
  }
}

function ignoreMissing(error: unknown): undefined {
  if (errnoOf(error) !== "ENOENT" && errnoOf(error) !== "ENOTDIR") throw error;
}
