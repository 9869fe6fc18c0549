import { join } from "node:path";
import type { RepositoryCache } from "../../cache/index.ts";
import type { LocalPack } from "../../refs/index.ts";
import { type Artifact, layerOf, type Pack } from "../../storage/index.ts";
import { ScratchDirs } from "./scratch-dirs.ts";

/** Verifies an artifact, and writes it to a file. */
type Fetch = (artifact: Artifact, file: string, signal: AbortSignal) => Promise<void>;

/** Local copies of the packs that a restore uploads again. They stay until this is disposed: after a lost race, it asks a second time. */
export class PackCopies implements AsyncDisposable {
  readonly #fetch: Fetch;
  readonly #scratch: ScratchDirs;

  constructor(fetch: Fetch, cache: Pick<RepositoryCache, "quarantine">) {
    this.#fetch = fetch;
    this.#scratch = new ScratchDirs(cache);
  }

  /** Errors: those of `fetch`; `limit_exceeded` if the disk is full. */
  async copy(packs: readonly Pack[], signal: AbortSignal): Promise<LocalPack[]> {
    const dir = await this.#scratch.create(copiedBytes(packs));
    const local: LocalPack[] = [];
    for (const [i, stored] of packs.entries()) {
      const { pack, index, bitmap, objectCount } = stored;
      const files = { packFile: join(dir, `${i}.pack`), indexFile: join(dir, `${i}.idx`), objectCount, layer: layerOf(stored) };
      await this.#fetch(pack, files.packFile, signal);
      await this.#fetch(index, files.indexFile, signal);
      const bitmapFile = join(dir, `${i}.bitmap`);
      if (bitmap) await this.#fetch(bitmap, bitmapFile, signal);
      local.push(bitmap ? { ...files, bitmapFile } : files);
    }
    return local;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.#scratch[Symbol.asyncDispose]();
  }
}

/** How much `PackCopies` fetches for these packs. */
export function copiedBytes(packs: readonly Pack[]): number {
  return packs.reduce((sum, { pack, index, bitmap }) => sum + pack.sizeBytes + index.sizeBytes + (bitmap?.sizeBytes ?? 0), 0);
}
