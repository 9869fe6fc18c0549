import { CodedError, nextSlice } from "../../../base/index.ts";
import type { RepositoryVersion } from "../../../repository/index.ts";
import { readAll, readBlob } from "../../read/index.ts";
import type { FileChange } from "../files/file-change.ts";
import type { NewContent } from "../files/new-contents.ts";

/** Content that can be read several times. */
export interface Blob {
  readonly sizeBytes: number;
  read(): AsyncIterable<Uint8Array>;
}

/** The event loop runs between chunks of this size. */
const chunkBytes = 64 * 1024;
const maxReadBytes = 64 * 1024 * 1024;

/** The blobs of a repository, and those that changes are about to add. */
export class PendingBlobs {
  readonly #base: RepositoryVersion;
  readonly #contents = new Map<string, NewContent>();

  constructor(base: RepositoryVersion, changes: readonly FileChange[]) {
    this.#base = base;
    for (const change of changes) if ("content" in change && change.content) this.#contents.set(change.content.oid, change.content);
  }

  /** Undefined unless a change has this content. */
  newContent(oid: string): NewContent | undefined {
    return this.#contents.get(oid);
  }

  /** Errors: `corrupt` if there is no such blob. */
  async open(oid: string, signal: AbortSignal): Promise<Blob> {
    const object = this.#contents.get(oid)?.object;
    if (object) return "read" in object ? object : { sizeBytes: object.content.length, read: () => inChunks(object.content) };
    const info = await this.#base.describeObject(oid, {}, signal);
    if (!info) throw new CodedError("corrupt", "git does not find a blob", { oid });
    return { sizeBytes: info.sizeBytes, read: () => readBlob(this.#base, info, info.sizeBytes, signal) };
  }
}

/** Reads a blob into memory. Errors: `limit_exceeded` for a large one. */
export async function contentOf(blob: Blob): Promise<Buffer> {
  if (blob.sizeBytes > maxReadBytes) throw new CodedError("limit_exceeded", "the object is too large to be read", { maxReadBytes });
  return await readAll(blob.read());
}

async function* inChunks(content: Uint8Array): AsyncGenerator<Uint8Array> {
  for (let at = 0; at < content.length; at += chunkBytes) {
    if (at > 0) await nextSlice();
    yield content.subarray(at, at + chunkBytes);
  }
}
