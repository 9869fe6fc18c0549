import { randomBytes } from "node:crypto";
import { writeFile } from "node:fs/promises";
import { neverAborted } from "../../../src/base/index.ts";
import type { ByteRange, ObjectStream } from "../../../src/objectstore/index.ts";
import type { Generation, RepositoryStorage } from "../../../src/storage/index.ts";
import { MemoryObjectStore } from "./memory-object-store.ts";
import { localPack, push } from "./scratch-storage.ts";

/** A store in memory that observes the downloads of packs, and can hold or break them between two chunks. */
export class RangedStore extends MemoryObjectStore {
  /** Where each download began. */
  readonly starts: number[] = [];
  sentBytes = 0;
  openStreams = 0;
  maxOpenStreams = 0;
  /** Called with the offset of each chunk before it is sent. */
  beforeChunk: (offset: number, signal: AbortSignal) => Promise<void> | void = () => {};

  override async open(key: string, signal: AbortSignal, range: ByteRange = { from: 0 }): Promise<ObjectStream | undefined> {
    const stream = await super.open(key, signal, range);
    if (!stream || !key.endsWith(".pack")) return stream;
    this.starts.push(range.from);
    this.maxOpenStreams = Math.max(this.maxOpenStreams, ++this.openStreams);
    const body = this.#observe(stream.body, range.from, signal);
    return { sizeBytes: stream.sizeBytes, body, [Symbol.asyncDispose]: async () => void this.openStreams-- };
  }

  async *#observe(body: AsyncIterable<Uint8Array>, from: number, signal: AbortSignal): AsyncGenerator<Uint8Array> {
    let offset = from;
    for await (const chunk of body) {
      await this.beforeChunk(offset, signal);
      offset += chunk.length;
      this.sentBytes += chunk.length;
      yield chunk;
    }
  }
}

/** Creates a repository with one pack of random bytes. `dir` takes its local files. */
export async function repositoryOfSize(
  storage: RepositoryStorage,
  dir: string,
  sizeBytes: number,
  path = "a.git",
): Promise<{ readonly generation: Generation; readonly content: Buffer }> {
  const base = await storage.create(path, { objectFormat: "sha1", head: "refs/heads/main" }, neverAborted);
  const pack = await localPack(dir, path);
  const content = randomBytes(sizeBytes);
  await writeFile(pack.packFile, content);
  return { generation: (await push(storage, base, ["main 0 1"], { packs: [pack] })).generation, content };
}
