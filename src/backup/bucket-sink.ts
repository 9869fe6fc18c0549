import { mkdtemp, rm, stat, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { CodedError } from "../base/index.ts";
import { listPages, type ObjectStore } from "../objectstore/index.ts";
import { checkKey, type Sink, type SinkEntry, type SinkFile } from "./sink.ts";

export interface BucketSinkOptions {
  /** Precedes every key. It need not end in a slash. */
  readonly prefix: string;
  /** Streams are spooled here, so that their size is known and uploads can be retried. */
  readonly tempDir: string;
  /** On Azure, the Go CDK escapes some characters of a key. */
  readonly isAzure: boolean;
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
    return await this.#store.open(this.#objectOf(key), signal).catch(rethrowForBackups);
  }

  async write(key: string, content: Uint8Array | AsyncIterable<Uint8Array>, signal: AbortSignal): Promise<void> {
    const object = this.#objectOf(key);
    if (content instanceof Uint8Array) return await this.#store.put(object, content, signal).catch(rethrowForBackups);
    const dir = await mkdtemp(join(this.#options.tempDir, "backup-"));
    try {
      const file = join(dir, "upload");
      await writeFile(file, content);
      await this.#store.put(object, { file, sizeBytes: (await stat(file)).size }, signal).catch(rethrowForBackups);
    } finally {
      await rm(dir, { recursive: true, force: true });
    }
  }

  async list(dir: string, signal: AbortSignal): Promise<readonly SinkEntry[]> {
    const prefix = `${this.#objectOf(dir)}/`;
    const entries: SinkEntry[] = [];
    try {
      for await (const { objects } of listPages(this.#store, { prefix, delimiter: "/" }, signal)) {
        for (const { key, lastModifiedMs } of objects)
          entries.push({ name: this.#unescape(key.slice(prefix.length)), modifiedMs: lastModifiedMs });
      }
    } catch (error) {
      rethrowForBackups(error);
    }
    // Some tools write an object for the directory itself.
    return entries.filter(({ name }) => name !== "");
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#store[Symbol.asyncDispose]();
  }

  #objectOf(key: string): string {
    const object = checkKey(this.#options.prefix + checkKey(key));
    return this.#options.isAzure ? object.replace(/["#%?\\]/g, (char) => `__0x${char.charCodeAt(0).toString(16)}__`) : object;
  }

  #unescape(name: string): string {
    if (!this.#options.isAzure) return name;
    return name.replace(/__0x(22|23|25|3f|5c)__/g, (_, hex: string) => String.fromCharCode(Number.parseInt(hex, 16)));
  }
}

/** The drivers' advice names the setting of the repositories' store. This names that of backups instead. */
export function rethrowForBackups(error: unknown): never {
  if (!CodedError.is(error)) throw error;
  const { code, message, fields, retryAfterMs } = error;
  const renamed = message.replaceAll("object_storage.url", "backup.go_cloud_url").replace("/PREFIX", "");
  if (code === "bad_config") throw new CodedError(code, renamed);
  throw renamed === message ? error : new CodedError(code, renamed, fields, retryAfterMs === undefined ? {} : { retryAfterMs });
}
