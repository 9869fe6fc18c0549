import type { Readable } from "node:stream";
import * as z from "zod";
import { invalidResponse } from "../common/bucket-failure.ts";
import { withFileBody } from "../common/file-body.ts";
import type { PutBody } from "../common/object-store.ts";
import { gcsFailure } from "./errors.ts";
import type { GcsRequests } from "./requests.ts";

type FileBody = Exclude<PutBody, Uint8Array>;

/** A resumable upload in progress. */
interface Session {
  readonly name: string;
  readonly path: string;
  persistedBytes: number;
}

/** Larger files use a resumable upload, in chunks of this size. It must be a multiple of 256 KiB. */
const chunkBytes = 32 * 1024 ** 2;
const resumeIncomplete = 308;
const contentType = "application/octet-stream";
const objectSchema = z.object({ size: z.coerce.number() });

/**
 * Writes objects through the JSON API. An unfinished resumable upload needs no cleanup: it is invisible, is not billed, and expires after a
 * week. Errors: those of `GcsRequests`, `store_unavailable`.
 */
export class GcsUploads {
  readonly #bucket: string;
  readonly #requests: GcsRequests;
  /** A retry passes the same body, and so continues the upload of the failed attempt. */
  readonly #sessions = new WeakMap<FileBody, Session>();

  constructor(bucket: string, requests: GcsRequests) {
    this.#bucket = bucket;
    this.#requests = requests;
  }

  async put(name: string, body: PutBody, signal: AbortSignal, onProgress: () => void): Promise<void> {
    if (body instanceof Uint8Array) return await this.#putAtOnce({ name }, body, body.length, signal);
    if (body.sizeBytes > chunkBytes) return await this.#putResumable(name, body, signal, onProgress);
    await withFileBody({ ...body, from: 0 }, signal, onProgress, (stream, limited) =>
      this.#putAtOnce({ name }, stream, body.sizeBytes, limited),
    );
  }

  /** Fails with status 412 if the object exists. */
  create(name: string, body: Uint8Array, signal: AbortSignal): Promise<void> {
    return this.#putAtOnce({ name, ifGenerationMatch: "0" }, body, body.length, signal);
  }

  async #putAtOnce(
    query: { readonly name: string; readonly ifGenerationMatch?: string },
    body: Uint8Array | Readable,
    sizeBytes: number,
    signal: AbortSignal,
  ): Promise<void> {
    const path = this.#uploadPath({ uploadType: "media", ...query });
    const headers = { "content-type": contentType, "content-length": `${sizeBytes}` };
    const { json } = await this.#requests.send({ method: "POST", path, headers, body, isAboutBucket: true }, signal);
    checkStored(json, query.name, sizeBytes);
  }

  async #putResumable(name: string, body: FileBody, signal: AbortSignal, onProgress: () => void): Promise<void> {
    const earlier = this.#sessions.get(body);
    const session = earlier?.name === name ? earlier : await this.#begin(name, body.sizeBytes, signal);
    this.#sessions.set(body, session);
    try {
      while (session.persistedBytes < body.sizeBytes) session.persistedBytes = await this.#sendChunk(session, body, signal, onProgress);
      this.#sessions.delete(body);
    } catch (error) {
      const { status = 0 } = gcsFailure(error);
      // Google requires a new session after a client error.
      if (status >= 400 && status < 500 && status !== 408 && status !== 429) this.#sessions.delete(body);
      throw error;
    }
  }

  async #begin(name: string, sizeBytes: number, signal: AbortSignal): Promise<Session> {
    const path = this.#uploadPath({ uploadType: "resumable", name });
    const headers = { "x-upload-content-type": contentType, "x-upload-content-length": `${sizeBytes}` };
    const { response } = await this.#requests.send({ method: "POST", path, headers, isAboutBucket: true }, signal);
    const { location = "" } = response.headers;
    if (!URL.canParse(location)) throw invalidResponse("put", name);
    const { pathname, search } = new URL(location);
    return { name, path: pathname + search, persistedBytes: 0 };
  }

  /** Returns how many bytes of the file are persisted. Cloud Storage ignores bytes of the chunk that it already has. */
  async #sendChunk(session: Session, { file, sizeBytes }: FileBody, signal: AbortSignal, onProgress: () => void): Promise<number> {
    const { name, path, persistedBytes: from } = session;
    const chunk = { file, from, sizeBytes: Math.min(chunkBytes, sizeBytes - from) };
    const headers = { "content-length": `${chunk.sizeBytes}`, "content-range": `bytes ${from}-${from + chunk.sizeBytes - 1}/${sizeBytes}` };
    const { response, json } = await withFileBody(chunk, signal, onProgress, (body, limited) =>
      this.#requests.send({ method: "PUT", path, headers, body }, limited, resumeIncomplete),
    );
    if (response.statusCode !== resumeIncomplete) {
      checkStored(json, name, sizeBytes);
      return sizeBytes;
    }
    const persistedBytes = Number(/^bytes=0-(\d+)$/.exec(response.headers.range ?? "")?.[1]) + 1;
    if (persistedBytes > from && persistedBytes < sizeBytes) return persistedBytes;
    throw invalidResponse("put", name);
  }

  #uploadPath(query: Readonly<Record<string, string>>): string {
    return `/upload/storage/v1/b/${this.#bucket}/o?${new URLSearchParams(query)}`;
  }
}

/** A status of 200 alone may come from a proxy. */
function checkStored(json: unknown, name: string, sizeBytes: number): void {
  if (objectSchema.safeParse(json).data?.size !== sizeBytes) throw invalidResponse("put", name);
}
