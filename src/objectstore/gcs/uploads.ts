import type { Readable } from "node:stream";
import * as z from "zod";
import { checkStoredMd5, invalidResponse } from "../common/bucket-failure.ts";
import { contentMd5 } from "../common/content-md5.ts";
import { withFileBody } from "../common/file-body.ts";
import type { PutBody } from "../common/object-store.ts";
import type { OnProgress } from "../common/store-driver.ts";
import { gcsFailure } from "./errors.ts";
import type { GcsRequests } from "./requests.ts";

type FileBody = Exclude<PutBody, Uint8Array>;

/** The object that an upload must produce. */
interface Content {
  readonly name: string;
  readonly sizeBytes: number;
  readonly md5: string | undefined;
}

/** A resumable upload in progress. */
interface Session extends Content {
  readonly path: string;
  persistedBytes: number;
}

/** Larger files use a resumable upload, in chunks of this size. It must be a multiple of 256 KiB. */
const chunkBytes = 32 * 1024 ** 2;
const resumeIncomplete = 308;
const contentType = "application/octet-stream";
const objectSchema = z.object({ size: z.coerce.number(), md5Hash: z.string().optional() });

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

  async put(name: string, body: PutBody, signal: AbortSignal, onProgress: OnProgress): Promise<void> {
    if (body instanceof Uint8Array) return await this.#putAtOnce(await contentOf(name, body, signal), {}, body, signal);
    if (body.sizeBytes > chunkBytes) return await this.#putResumable(name, body, signal, onProgress);
    const content = await contentOf(name, body, signal);
    await withFileBody({ ...body, from: 0 }, signal, onProgress, (stream, limited) => this.#putAtOnce(content, {}, stream, limited));
  }

  /** Fails with status 412 if the object exists. */
  async create(name: string, body: Uint8Array, signal: AbortSignal): Promise<void> {
    await this.#putAtOnce(await contentOf(name, body, signal), { ifGenerationMatch: "0" }, body, signal);
  }

  async #putAtOnce(
    content: Content,
    conditions: { readonly ifGenerationMatch?: string },
    body: Uint8Array | Readable,
    signal: AbortSignal,
  ): Promise<void> {
    const path = this.#uploadPath({ uploadType: "media", name: content.name, ...conditions });
    const headers = { "content-type": contentType, "content-length": `${content.sizeBytes}`, ...hashHeader(content) };
    const { json } = await this.#requests.send({ method: "POST", path, headers, body, isAboutBucket: true }, signal);
    checkStored(json, content);
  }

  async #putResumable(name: string, body: FileBody, signal: AbortSignal, onProgress: OnProgress): Promise<void> {
    const earlier = this.#sessions.get(body);
    const session = earlier?.name === name ? earlier : await this.#begin(await contentOf(name, body, signal), signal);
    this.#sessions.set(body, session);
    try {
      while (session.persistedBytes < body.sizeBytes) {
        session.persistedBytes = await this.#sendChunk(session, body, signal, onProgress);
        onProgress(session.persistedBytes);
      }
    } catch (error) {
      const { status = 0 } = gcsFailure(error);
      // Google requires a new session after a client error.
      if (status >= 400 && status < 500 && status !== 408 && status !== 429) this.#sessions.delete(body);
      throw error;
    }
  }

  async #begin(content: Content, signal: AbortSignal): Promise<Session> {
    const { name, sizeBytes, md5: md5Hash } = content;
    const path = this.#uploadPath({ uploadType: "resumable", name });
    const headers = { "content-type": "application/json", "x-upload-content-type": contentType, "x-upload-content-length": `${sizeBytes}` };
    const body = Buffer.from(JSON.stringify({ md5Hash }));
    const { response } = await this.#requests.send({ method: "POST", path, headers, body, isAboutBucket: true }, signal);
    const { location = "" } = response.headers;
    if (!URL.canParse(location)) throw invalidResponse("put", name);
    const { pathname, search } = new URL(location);
    return { ...content, path: pathname + search, persistedBytes: 0 };
  }

  /** Returns how many bytes of the file are persisted. Cloud Storage ignores bytes of the chunk that it already has. */
  async #sendChunk(session: Session, source: FileBody, signal: AbortSignal, onProgress: () => void): Promise<number> {
    const { name, path, sizeBytes, persistedBytes: from } = session;
    const chunk = { file: source.file, from, sizeBytes: Math.min(chunkBytes, sizeBytes - from) };
    const end = from + chunk.sizeBytes;
    const headers = {
      "content-length": `${chunk.sizeBytes}`,
      "content-range": `bytes ${from}-${end - 1}/${sizeBytes}`,
      ...(end === sizeBytes ? hashHeader(session) : {}),
    };
    const { response, json } = await withFileBody(chunk, signal, onProgress, (body, limited) =>
      this.#requests.send({ method: "PUT", path, headers, body }, limited, resumeIncomplete),
    );
    if (response.statusCode !== resumeIncomplete) {
      // The session is over, even if its object is wrong.
      this.#sessions.delete(source);
      checkStored(json, session);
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

async function contentOf(name: string, body: PutBody, signal: AbortSignal): Promise<Content> {
  if (body instanceof Uint8Array) return { name, sizeBytes: body.length, md5: await contentMd5(body, signal) };
  return { name, sizeBytes: body.sizeBytes, md5: await contentMd5({ ...body, from: 0 }, signal) };
}

/** Cloud Storage compares only whole objects, so this belongs on the request with the last byte. */
function hashHeader({ md5 }: Content): Record<string, string> {
  return md5 === undefined ? {} : { "x-goog-hash": `md5=${md5}` };
}

/** A status of 200 alone may come from a proxy. */
function checkStored(json: unknown, { name, sizeBytes, md5 }: Content): void {
  const stored = objectSchema.safeParse(json).data;
  if (stored?.size !== sizeBytes) throw invalidResponse("put", name);
  checkStoredMd5(md5, stored.md5Hash, name);
}
