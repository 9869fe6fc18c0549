import type { S3Client } from "@aws-sdk/client-s3";
import { type Clock, CodedError, type Random } from "../../base/index.ts";
import type { Logger } from "../../observability/index.ts";
import { failedCreate } from "../common/bucket-failure.ts";
import { getByOpening, isWholeObject, toObjectStream, withoutPrefix } from "../common/bucket-reads.ts";
import { contentMd5 } from "../common/content-md5.ts";
import { type FileSlice, withFileBody } from "../common/file-body.ts";
import {
  type ByteRange,
  type CreateResult,
  checkListRequest,
  checkRange,
  checkRangeStart,
  checkStoreKey,
  type ListedObject,
  type ListPage,
  type ListRequest,
  type ObjectStream,
  type PutBody,
  type RecoveryFeature,
} from "../common/object-store.ts";
import type { MultipartUploads, StoreDriver } from "../common/store-driver.ts";
import { createS3Agents } from "./agents.ts";
import { createS3Client, createS3Signer, refreshRefusedCredentials } from "./client.ts";
import { S3Clock } from "./clock.ts";
import { S3DirectAccess } from "./direct-access.ts";
import { encryptionHeaders } from "./encryption.ts";
import { isNoSuchKey, isOccupied, isRangeNotSatisfiable, s3BucketFailure, translateS3Error } from "./errors.ts";
import { noRegion } from "./explanations.ts";
import { S3Multipart } from "./multipart.ts";
import { S3Requests } from "./requests.ts";
import { removeStaleUploads } from "./stale-uploads.ts";
import type { S3Location } from "./url.ts";

type Sdk = typeof import("@aws-sdk/client-s3");
type Presigner = typeof import("@aws-sdk/s3-request-presigner");

/** The maximum size of a single PUT on Cloudflare R2. AWS takes 5 MiB more. */
const maxPutBytes = 5 * 1024 ** 3 - 5 * 1024 ** 2;

export interface S3StoreDeps {
  readonly logger: Logger;
  readonly clock: Clock;
  readonly random: Random;
}

/** Opens a bucket. Sends no request to it. Errors: `bad_config`. */
export async function openS3Store(location: S3Location, deps: S3StoreDeps): Promise<S3Store> {
  // The SDK warns about older versions of Node as a raw line on stderr; the version of Node that it needs is pinned with its own.
  process.env["AWS_SDK_JS_NODE_VERSION_SUPPORT_WARNING_DISABLED"] = "true";
  const [sdk, presigner] = await Promise.all([import("@aws-sdk/client-s3"), import("@aws-sdk/s3-request-presigner")]);
  const client = createS3Client(sdk, location, { ...deps, agents: await createS3Agents(location.endpoint, process.env, deps) });
  // A node can serve without a foreign bucket, so only requests to that one fail.
  if (!location.isForeign && (await client.config.region().catch(() => "")) === "") {
    throw new CodedError("bad_config", noRegion, { key: "object_storage.url" });
  }
  return new S3Store(location, { ...deps, sdk, presigner, client });
}

/** Object storage in an S3 bucket. Each call makes one attempt. */
export class S3Store implements StoreDriver {
  readonly description: string;
  readonly direct: S3DirectAccess;
  readonly parts: MultipartUploads;
  readonly #bucket: string;
  readonly #prefix: string;
  readonly #sdk: Sdk;
  readonly #client: S3Client;
  readonly #requests: S3Requests;
  readonly #storeClock: S3Clock;
  readonly #encryptionHeaders: Readonly<Record<string, string>>;
  readonly #isForeign: boolean;

  constructor(location: S3Location, deps: S3StoreDeps & { readonly sdk: Sdk; readonly presigner: Presigner; readonly client: S3Client }) {
    this.description = `s3://${location.bucket}/${location.prefix}${location.endpoint === undefined ? "" : ` at ${location.endpoint}`}`;
    this.#bucket = location.bucket;
    this.#prefix = location.prefix;
    this.#isForeign = location.isForeign ?? false;
    this.#sdk = deps.sdk;
    this.#client = deps.client;
    this.#storeClock = new S3Clock(deps);
    this.#encryptionHeaders = encryptionHeaders(location.encryption);
    const shared = { ...deps, storeClock: this.#storeClock, encryption: location.encryption, at: (key: string) => this.#at(key) };
    this.#requests = new S3Requests({ ...shared, renewing: refreshRefusedCredentials(deps.client, deps.clock) });
    this.parts = new S3Multipart(shared);
    const signer = createS3Signer(deps.sdk, location, deps.client);
    this.direct = new S3DirectAccess({ maxBytes: maxPutBytes }, { ...shared, signer, exists: (key, signal) => this.#exists(key, signal) });
  }

  get(key: string, maxBytes: number, signal: AbortSignal): Promise<Uint8Array | undefined> {
    return getByOpening(this, key, maxBytes, signal);
  }

  async open(key: string, signal: AbortSignal, range: ByteRange = { from: 0 }): Promise<ObjectStream | undefined> {
    checkRange(range);
    const headers = isWholeObject(range) ? {} : { range: `bytes=${range.from}-${range.to === undefined ? "" : range.to - 1}` };
    this.#checkKey(key);
    try {
      const { headers: responseHeaders, body } = await this.#requests.get(key, headers, signal);
      const { "content-length": length, "content-range": contentRange } = responseHeaders;
      return toObjectStream({ body, contentLength: length === undefined ? undefined : Number(length), contentRange }, key, range, signal);
    } catch (error) {
      signal.throwIfAborted();
      if (isNoSuchKey(error)) return undefined;
      if (isRangeNotSatisfiable(error)) checkRangeStart(key, range, 0);
      throw translateS3Error(error, "get", key);
    }
  }

  async put(key: string, body: PutBody, signal: AbortSignal, onProgress: () => void = () => {}): Promise<void> {
    this.#checkKey(key);
    signal.throwIfAborted();
    const content = body instanceof Uint8Array ? body : { ...body, from: 0 };
    const headers = await this.#uploadHeaders(content, signal);
    try {
      if (content instanceof Uint8Array) await this.#requests.put(key, content, headers, signal);
      else await withFileBody(content, signal, onProgress, (stream, limited) => this.#requests.put(key, stream, headers, limited));
    } catch (error) {
      signal.throwIfAborted();
      throw translateS3Error(error, "put", key);
    }
  }

  async createIfAbsent(key: string, body: Uint8Array, signal: AbortSignal): Promise<CreateResult> {
    this.#checkKey(key);
    signal.throwIfAborted();
    try {
      await this.#requests.put(key, body, { ...(await this.#uploadHeaders(body, signal)), "if-none-match": "*" }, signal);
      return { outcome: "created" };
    } catch (error) {
      return isOccupied(error) ? { outcome: "occupied" } : failedCreate(error, s3BucketFailure(error, "put"), key, signal);
    }
  }

  async list(request: ListRequest, signal: AbortSignal): Promise<ListPage> {
    const maxKeys = checkListRequest(this.#isForeign ? { ...request, prefix: "" } : request);
    try {
      const response = await this.#client.send(
        new this.#sdk.ListObjectsV2Command({
          Bucket: this.#bucket,
          Prefix: this.#prefix + request.prefix,
          MaxKeys: maxKeys,
          ...(request.continuation ? { ContinuationToken: request.continuation } : {}),
          ...(request.delimiter ? { Delimiter: request.delimiter } : {}),
        }),
        { abortSignal: signal },
      );
      const objects: ListedObject[] = (response.Contents ?? []).map((found) => ({
        key: withoutPrefix(found.Key ?? "", this.#prefix),
        sizeBytes: found.Size ?? 0,
        lastModifiedMs: found.LastModified?.getTime() ?? 0,
      }));
      const prefixes = (response.CommonPrefixes ?? []).map((found) => withoutPrefix(found.Prefix ?? "", this.#prefix));
      const next = response.IsTruncated ? response.NextContinuationToken : undefined;
      if (response.IsTruncated && !next) {
        throw new CodedError("store_unavailable", "the object store truncated a list without a continuation token", {
          op: "list",
          transient: true,
        });
      }
      return { objects, prefixes, next };
    } catch (error) {
      signal.throwIfAborted();
      throw translateS3Error(error, "list", request.prefix);
    }
  }

  async delete(key: string, signal: AbortSignal): Promise<void> {
    this.#checkKey(key);
    try {
      await this.#requests.delete(key, signal);
    } catch (error) {
      signal.throwIfAborted();
      if (!isNoSuchKey(error)) throw translateS3Error(error, "delete", key);
    }
  }

  async removeStaleUploads(signal: AbortSignal): Promise<number> {
    const deps = { sdk: this.#sdk, client: this.#client, bucket: this.#bucket };
    try {
      return await removeStaleUploads(deps, this.#prefix, this.#storeClock.now(), signal);
    } catch (error) {
      signal.throwIfAborted();
      throw translateS3Error(error, "sweep", "");
    }
  }

  async probeRecovery(key: string, signal: AbortSignal): Promise<RecoveryFeature | undefined> {
    await this.put(key, new Uint8Array(), signal);
    try {
      const { DeleteMarker, VersionId } = await this.#client.send(new this.#sdk.DeleteObjectCommand(this.#at(key)), {
        abortSignal: signal,
      });
      // While versioning is suspended, the marker has the id "null", and replaces the object.
      return DeleteMarker && VersionId !== "null" ? "versioning" : undefined;
    } catch (error) {
      signal.throwIfAborted();
      throw translateS3Error(error, "delete", key);
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#client.destroy();
  }

  async #uploadHeaders(content: Uint8Array | FileSlice, signal: AbortSignal): Promise<Record<string, string>> {
    const md5 = await contentMd5(content, signal);
    const length = content instanceof Uint8Array ? content.length : content.sizeBytes;
    return { "content-length": `${length}`, ...(md5 === undefined ? {} : { "content-md5": md5 }), ...this.#encryptionHeaders };
  }

  async #exists(key: string, signal: AbortSignal): Promise<boolean> {
    await using stream = await this.open(key, signal);
    return stream !== undefined;
  }

  #checkKey(key: string): void {
    if (!this.#isForeign) checkStoreKey(key);
  }

  #at(key: string): { Bucket: string; Key: string } {
    this.#checkKey(key);
    return { Bucket: this.#bucket, Key: this.#prefix + key };
  }
}
