import { mkdtemp, rm, stat, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { listPages, type ObjectStore } from "../objectstore/index.ts";
import { checkKey, type Sink, type SinkEntry, type SinkFile } from "./sink.ts";

export interface BucketSinkOptions {
  /** Precedes every key. It need not end in a slash. */
  readonly prefix: string;
  /** Streams are spooled here, so that their size is known and uploads can be retried. */
  readonly tempDir: string;
}

/** Backups as objects of a bucket. Owns the store. */
export class BucketSink implements Sink {
  readonly #options: BucketSinkOptions;
  readonly #store: ObjectStore;

  constructor(options: BucketSinkOptions, store: ObjectStore) {
    this.#options = options;
    this.#store = store;
  }

  async open(key: string, signal: AbortSignal): Promise<SinkFile | undefined> {
    return await this.#store.open(this.#objectOf(key), signal);
  }

  async write(key: string, content: Uint8Array | AsyncIterable<Uint8Array>, signal: AbortSignal): Promise<void> {
    const object = this.#objectOf(key);
    if (content instanceof Uint8Array) return await this.#store.put(object, content, signal);
    const dir = await mkdtemp(join(this.#options.tempDir, "backup-"));
    try {
      const file = join(dir, "upload");
      await writeFile(file, content);
      await this.#store.put(object, { file, sizeBytes: (await stat(file)).size }, signal);
    } finally {
      await rm(dir, { recursive: true, force: true });
    }
  }

  async list(dir: string, signal: AbortSignal): Promise<readonly SinkEntry[]> {
    const prefix = `${this.#objectOf(dir)}/`;
    const entries: SinkEntry[] = [];
    for await (const { objects } of listPages(this.#store, { prefix, delimiter: "/" }, signal)) {
      for (const { key, lastModifiedMs } of objects) entries.push({ name: key.slice(prefix.length), modifiedMs: lastModifiedMs });
    }
    // Some tools write an object for the directory itself.
    return entries.filter(({ name }) => name !== "");
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#store[Symbol.asyncDispose]();
  }

  #objectOf(key: string): string {
    return checkKey(this.#options.prefix + checkKey(key));
  }
}
