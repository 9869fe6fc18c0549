import type { Agent } from "node:http";
import type { Readable } from "node:stream";
import type { BlobItem, BlobPrefix, BlockBlobClient, BlockBlobUploadOptions, ContainerClient, RestError } from "@azure/storage-blob";
import type { Clock, Random } from "../../base/index.ts";
import { checkStoredMd5, failedCreate, invalidResponse } from "../common/bucket-failure.ts";
import { getByOpening, toObjectStream, withoutPrefix } from "../common/bucket-reads.ts";
import { contentMd5 } from "../common/content-md5.ts";
import { withFileBody } from "../common/file-body.ts";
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
import type { MultipartUploads, StoreDriver } from "../common/store-driver.ts";
import { AzureBlocks } from "./blocks.ts";
import { type AzureClient, type AzureSdk, createAzureClient } from "./client.ts";
import { AzureDirectAccess } from "./direct-access.ts";
import { azureFailure, callAzure, isBlobNotFound } from "./errors.ts";
import type { AzureLocation } from "./url.ts";

interface AzureStoreDeps {
  readonly clock: Clock;
  readonly random: Random;
}

/** The parts that the SDK's flat and hierarchical list responses share. */
interface BlobPage {
  readonly segment?: { readonly blobItems: readonly BlobItem[]; readonly blobPrefixes?: readonly BlobPrefix[] };
  readonly containerName?: string;
  readonly continuationToken?: string;
}

/** Opens a container. Sends no request. Errors: `bad_config`. */
export async function openAzureStore(location: AzureLocation, deps: AzureStoreDeps): Promise<StoreDriver> {
  const sdk = await importPeer("azblob", () => import("@azure/storage-blob"));
  return new AzureStore(location, { ...deps, sdk, ...(await createAzureClient(sdk, location.account, deps.clock)) });
}

/** Object storage in a container of Azure Blob Storage. Each call makes one attempt. */
class AzureStore implements StoreDriver {
  readonly description: string;
  readonly direct: DirectAccess | undefined;
  readonly parts: MultipartUploads;
  readonly #container: ContainerClient;
  readonly #prefix: string;
  readonly #isForeign: boolean;
  readonly #agent: Agent;
  readonly #clock: Clock;

  constructor(location: AzureLocation, deps: AzureStoreDeps & AzureClient & { readonly sdk: AzureSdk }) {
    const { sdk, service } = deps;
    const { origin, pathname } = new URL(service.url);
    this.description = `azblob://${location.container}/${location.prefix} at ${origin}${pathname.replace(/\/$/, "")}`;
    this.#container = service.getContainerClient(location.container);
    this.#prefix = location.prefix;
    this.#isForeign = location.isForeign ?? false;
    this.#agent = deps.agent;
    this.#clock = deps.clock;
    const blobAt = (key: string) => this.#blobAt(key);
    this.parts = new AzureBlocks({ ...deps, blobAt });
    // A SAS token cannot sign other tokens.
    const canSign = location.account.kind === "identity" || service.credential instanceof sdk.StorageSharedKeyCredential;
    this.direct = canSign ? new AzureDirectAccess(location, { ...deps, blobAt }) : undefined;
  }

  get(key: string, maxBytes: number, signal: AbortSignal): Promise<Uint8Array | undefined> {
    return getByOpening(this, key, maxBytes, signal);
  }

  async open(key: string, signal: AbortSignal, range: ByteRange = { from: 0 }): Promise<ObjectStream | undefined> {
    checkRange(range);
    const blob = this.#blobAt(key);
    const count = range.to === undefined ? undefined : range.to - range.from;
    return await this.#call("get", key, signal, async () => {
      try {
        const response = await blob.download(range.from, count, { abortSignal: signal, maxRetryRequests: 0 });
        const { readableStreamBody, contentLength, contentRange } = response;
        return toObjectStream({ body: readableStreamBody as Readable, contentLength, contentRange }, key, range, signal);
      } catch (error) {
        if (isBlobNotFound(error)) return undefined;
        if ((error as Partial<RestError>).statusCode === 416) checkRangeStart(key, range, 0);
        throw error;
      }
    });
  }

  async put(key: string, body: PutBody, signal: AbortSignal, onProgress: () => void = () => {}): Promise<void> {
    const blob = this.#blobAt(key);
    await this.#call("put", key, signal, () => uploadBlob(blob, body, {}, signal, onProgress));
  }

  async createIfAbsent(key: string, body: Uint8Array, signal: AbortSignal): Promise<CreateResult> {
    const blob = this.#blobAt(key);
    signal.throwIfAborted();
    try {
      await uploadBlob(blob, body, { conditions: { ifNoneMatch: "*" } }, signal);
      return { outcome: "created" };
    } catch (error) {
      const failure = azureFailure(error, this.#clock);
      const isOccupied = failure.code === "BlobAlreadyExists" || failure.code === "ConditionNotMet";
      return isOccupied ? { outcome: "occupied" } : failedCreate(error, failure, key, signal);
    }
  }

  async list(request: ListRequest, signal: AbortSignal): Promise<ListPage> {
    const maxPageSize = checkListRequest(this.#isForeign ? { ...request, prefix: "" } : request);
    const { prefix, delimiter, continuation } = request;
    const options = { prefix: this.#prefix + prefix, abortSignal: signal };
    const blobs = delimiter ? this.#container.listBlobsByHierarchy(delimiter, options) : this.#container.listBlobsFlat(options);
    const pages = blobs.byPage({ maxPageSize, ...(continuation ? { continuationToken: continuation } : {}) });
    const { segment, containerName, continuationToken }: BlobPage = (
      await this.#call<IteratorResult<BlobPage>>("list", prefix, signal, () => pages.next())
    ).value;
    if (!segment || containerName === undefined) throw invalidResponse("list", prefix);
    return {
      objects: segment.blobItems.map(({ name, properties }) => ({
        key: withoutPrefix(name, this.#prefix),
        sizeBytes: properties.contentLength ?? 0,
        lastModifiedMs: properties.lastModified.getTime(),
      })),
      prefixes: (segment.blobPrefixes ?? []).map(({ name }) => withoutPrefix(name, this.#prefix)),
      next: continuationToken || undefined,
    };
  }

  async delete(key: string, signal: AbortSignal): Promise<void> {
    const blob = this.#blobAt(key);
    await this.#call("delete", key, signal, async () => {
      try {
        // Without this option, a blob that has snapshots cannot be deleted.
        await blob.delete({ deleteSnapshots: "include", abortSignal: signal });
      } catch (error) {
        if (!isBlobNotFound(error)) throw error;
      }
    });
  }

  async probeRecovery(key: string, signal: AbortSignal): Promise<RecoveryFeature | undefined> {
    await this.put(key, new Uint8Array(), signal);
    await this.delete(key, signal);
    const options = { prefix: this.#prefix + key, includeDeleted: true, includeVersions: true, abortSignal: signal };
    const kept = await this.#call<IteratorResult<BlobItem>>("list", key, signal, () => this.#container.listBlobsFlat(options).next());
    if (kept.done) return undefined;
    return kept.value.versionId ? "versioning" : "soft delete";
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#agent.destroy();
  }

  #blobAt(key: string): BlockBlobClient {
    if (!this.#isForeign) checkStoreKey(key);
    return this.#container.getBlockBlobClient(this.#prefix + key);
  }

  #call<T>(op: string, key: string, signal: AbortSignal, send: () => Promise<T>): Promise<T> {
    return callAzure({ op, key, clock: this.#clock, signal }, send);
  }
}

/** Writes a blob in one request. Azure compares the content with the MD5 that is to become its property. */
async function uploadBlob(
  blob: BlockBlobClient,
  body: PutBody,
  options: BlockBlobUploadOptions,
  signal: AbortSignal,
  onProgress: () => void = () => {},
): Promise<void> {
  const content = body instanceof Uint8Array ? body : { ...body, from: 0 };
  const md5 = await contentMd5(content, signal);
  const blobHTTPHeaders = md5 === undefined ? {} : { blobContentMD5: Buffer.from(md5, "base64") };
  const send = (bytes: Uint8Array | Readable, sizeBytes: number, abortSignal: AbortSignal) =>
    blob.upload(bytes, sizeBytes, { ...options, blobHTTPHeaders, abortSignal });
  const { contentMD5: stored } = await (content instanceof Uint8Array
    ? send(content, content.length, signal)
    : withFileBody(content, signal, onProgress, (stream, limited) => send(stream, content.sizeBytes, limited)));
  checkStoredMd5(md5, stored && Buffer.from(stored).toString("base64"), blob.name);
}
