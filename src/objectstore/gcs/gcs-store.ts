import type { Agent } from "node:http";
import * as z from "zod";
import { type Clock, CodedError } from "../../base/index.ts";
import { failedCreate, invalidResponse } from "../common/bucket-failure.ts";
import { getByOpening, isWholeObject, toObjectStream, withoutPrefix } from "../common/bucket-reads.ts";
import { importPeer } from "../common/import-peer.ts";
import {
  type ByteRange,
  type CreateResult,
  checkListRequest,
  checkRange,
  checkRangeStart,
  checkStoreKey,
  type DirectAccess,
  type ListPage,
  type ListRequest,
  type ObjectStream,
  type PutBody,
  type RecoveryFeature,
} from "../common/object-store.ts";
import type { OnProgress, StoreDriver } from "../common/store-driver.ts";
import { createStoreAgent } from "../common/store-proxy.ts";
import { GcsCredentials } from "./credentials.ts";
import { GcsDirectAccess } from "./direct-access.ts";
import { callGcs, gcsFailure } from "./errors.ts";
import { GcsRequests } from "./requests.ts";
import { GcsUploads } from "./uploads.ts";
import type { GcsLocation } from "./url.ts";

const pageSchema = z.object({
  kind: z.literal("storage#objects"),
  items: z.array(z.object({ name: z.string(), size: z.coerce.number(), timeCreated: z.coerce.date() })).default([]),
  prefixes: z.array(z.string()).default([]),
  nextPageToken: z.string().optional(),
});
/** Unlike `timeCreated`, `updated` also moves when a lifecycle rule changes the storage class. */
const pageFields = "kind,items(name,size,timeCreated),prefixes,nextPageToken";

/** Opens a bucket. Sends no request. Errors: `bad_config`. */
export async function openGcsStore(location: GcsLocation, { clock }: { readonly clock: Clock }): Promise<StoreDriver> {
  const sdk = location.anonymous ? undefined : await importPeer("gs", () => import("@google-cloud/storage"));
  return new GcsStore(location, {
    clock,
    credentials: sdk && new GcsCredentials(sdk, clock),
    agent: await createStoreAgent(location.endpoint, process.env, clock),
  });
}

/**
 * Object storage in a bucket of Google Cloud Storage. Each call makes one attempt. Reads and deletes use the XML API, since only its errors
 * tell a missing object from a missing bucket. The rest uses the JSON API.
 */
class GcsStore implements StoreDriver {
  readonly description: string;
  readonly direct: DirectAccess | undefined;
  readonly #location: GcsLocation;
  readonly #agent: Agent;
  readonly #requests: GcsRequests;
  readonly #uploads: GcsUploads;

  constructor(
    location: GcsLocation,
    deps: { readonly clock: Clock; readonly credentials: GcsCredentials | undefined; readonly agent: Agent },
  ) {
    const { clock, credentials } = deps;
    this.description = `gs://${location.bucket}/${location.prefix} at ${location.endpoint}`;
    this.#location = location;
    this.#agent = deps.agent;
    this.#requests = new GcsRequests(location.endpoint, deps);
    this.#uploads = new GcsUploads(location.bucket, this.#requests);
    this.direct =
      credentials &&
      new GcsDirectAccess(location, {
        clock,
        credentials,
        requests: this.#requests,
        nameOf: (key) => this.#nameOf(key),
        confirmAbsent: (key, error, signal) => this.#confirmAbsent(key, error, signal),
      });
  }

  get(key: string, maxBytes: number, signal: AbortSignal): Promise<Uint8Array | undefined> {
    return getByOpening(this, key, maxBytes, signal);
  }

  async open(key: string, signal: AbortSignal, range: ByteRange = { from: 0 }): Promise<ObjectStream | undefined> {
    checkRange(range);
    const path = this.#xmlPath(key);
    const headers = {
      // Gets the stored bytes, even if a client declared its signed upload as gzip.
      "accept-encoding": "gzip",
      ...(isWholeObject(range) ? {} : { range: `bytes=${range.from}-${range.to === undefined ? "" : range.to - 1}` }),
    };
    return await callGcs("get", key, signal, async () => {
      try {
        const body = await this.#requests.open({ method: "GET", path, headers }, signal);
        const { "content-length": length, "content-range": contentRange } = body.headers;
        return toObjectStream({ body, contentLength: length === undefined ? undefined : Number(length), contentRange }, key, range, signal);
      } catch (error) {
        if (gcsFailure(error).status === 416) checkRangeStart(key, range, 0);
        await this.#confirmAbsent(key, error, signal);
        return undefined;
      }
    });
  }

  async put(key: string, body: PutBody, signal: AbortSignal, onProgress: OnProgress = () => {}): Promise<void> {
    await callGcs("put", key, signal, () => this.#uploads.put(this.#nameOf(key), body, signal, onProgress));
  }

  async createIfAbsent(key: string, body: Uint8Array, signal: AbortSignal): Promise<CreateResult> {
    const name = this.#nameOf(key);
    signal.throwIfAborted();
    try {
      await this.#uploads.create(name, body, signal);
      return { outcome: "created" };
    } catch (error) {
      const failure = gcsFailure(error);
      // An organization policy also fails a request with 412.
      return failure.status === 412 && failure.code === "conditionNotMet"
        ? { outcome: "occupied" }
        : failedCreate(error, failure, key, signal);
    }
  }

  list(request: ListRequest, signal: AbortSignal): Promise<ListPage> {
    return this.#list(request, {}, signal);
  }

  async #list(request: ListRequest, filter: Readonly<Record<string, string>>, signal: AbortSignal): Promise<ListPage> {
    const { bucket, prefix, isForeign } = this.#location;
    const maxResults = `${checkListRequest(isForeign ? { ...request, prefix: "" } : request)}`;
    const query = new URLSearchParams({ prefix: prefix + request.prefix, maxResults, fields: pageFields, ...filter });
    if (request.delimiter) query.set("delimiter", request.delimiter);
    if (request.continuation) query.set("pageToken", request.continuation);
    const { json } = await callGcs("list", request.prefix, signal, () =>
      this.#requests.send({ method: "GET", path: `/storage/v1/b/${bucket}/o?${query}`, isAboutBucket: true }, signal),
    );
    const page = pageSchema.safeParse(json).data;
    if (!page) throw invalidResponse("list", request.prefix);
    return {
      objects: page.items.map(({ name, size, timeCreated }) => ({
        key: withoutPrefix(name, prefix),
        sizeBytes: size,
        lastModifiedMs: timeCreated.getTime(),
      })),
      prefixes: page.prefixes.map((name) => withoutPrefix(name, prefix)),
      next: page.nextPageToken || undefined,
    };
  }

  async delete(key: string, signal: AbortSignal): Promise<void> {
    const path = this.#xmlPath(key);
    await callGcs("delete", key, signal, async () => {
      await this.#requests.send({ method: "DELETE", path }, signal).catch((error: unknown) => this.#confirmAbsent(key, error, signal));
    });
  }

  async probeRecovery(key: string, signal: AbortSignal): Promise<RecoveryFeature | undefined> {
    await this.put(key, new Uint8Array(), signal);
    await this.delete(key, signal);
    const isListed = async (filter: string) => (await this.#list({ prefix: key }, { [filter]: "true" }, signal)).objects.length > 0;
    if (await isListed("versions")) return "versioning";
    try {
      return (await isListed("softDeleted")) ? "soft delete" : undefined;
    } catch (error) {
      // A bucket without soft delete refuses this list.
      if (CodedError.is(error) && String(error.fields["answer"]).startsWith("400 ")) return undefined;
      throw error;
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#agent.destroy();
  }

  /**
   * Resolves if `error` means that `key` is absent, and rejects otherwise. Only `NoSuchKey` says so by itself. Any other 404 may come from a
   * proxy or mean a missing bucket, so a list must confirm it.
   */
  async #confirmAbsent(key: string, error: unknown, signal: AbortSignal): Promise<void> {
    const { status, code } = gcsFailure(error);
    if (status !== 404 || code === "NoSuchBucket") throw error;
    if (code === "NoSuchKey") return;
    // A key sorts before its extensions.
    const { objects, next } = await this.list({ prefix: key, maxKeys: 1 }, signal);
    const isAbsent = objects[0] ? objects[0].key !== key : next === undefined;
    if (!isAbsent) throw error;
  }

  #nameOf(key: string): string {
    if (!this.#location.isForeign) checkStoreKey(key);
    return this.#location.prefix + key;
  }

  #xmlPath(key: string): string {
    return `/${this.#location.bucket}/${this.#nameOf(key).split("/").map(encodeURIComponent).join("/")}`;
  }
}
