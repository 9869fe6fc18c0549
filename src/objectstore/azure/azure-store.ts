import type { Readable } from "node:stream";
import type { BlobItem, BlobPrefix, BlobServiceClient, BlockBlobClient, ContainerClient, RestError } from "@azure/storage-blob";
import type { Clock, Random } from "../../base/index.ts";
import { failedCreate, invalidResponse } from "../common/bucket-failure.ts";
import { getByOpening, toObjectStream, withoutPrefix } from "../common/bucket-reads.ts";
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
} from "../common/object-store.ts";
import type { MultipartUploads, StoreDriver } from "../common/store-driver.ts";
import { AzureBlocks } from "./blocks.ts";
import { type AzureSdk, createAzureClient } from "./client.ts";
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
  return new AzureStore(location, { ...deps, sdk, service: await createAzureClient(sdk, location.account) });
}

/** Object storage in a container of Azure Blob Storage. Each call makes one attempt. */
class AzureStore implements StoreDriver {
  readonly description: string;
  readonly direct: DirectAccess | undefined;
  readonly parts: MultipartUploads;
  readonly #container: ContainerClient;
  readonly #prefix: string;
  readonly #clock: Clock;

  constructor(location: AzureLocation, deps: AzureStoreDeps & { readonly sdk: AzureSdk; readonly service: BlobServiceClient }) {
    const { sdk, service } = deps;
    const { origin, pathname } = new URL(service.url);
    this.description = `azblob://${location.container}/${location.prefix} at ${origin}${pathname.replace(/\/$/, "")}`;
    this.#container = service.getContainerClient(location.container);
    this.#prefix = location.prefix;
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
    await this.#call("put", key, signal, () =>
      body instanceof Uint8Array
        ? blob.upload(body, body.length, { abortSignal: signal })
        : withFileBody({ ...body, from: 0 }, signal, onProgress, (stream, abortSignal) =>
            blob.upload(stream, body.sizeBytes, { abortSignal }),
          ),
    );
  }

  async createIfAbsent(key: string, body: Uint8Array, signal: AbortSignal): Promise<CreateResult> {
    const blob = this.#blobAt(key);
    signal.throwIfAborted();
    try {
      await blob.upload(body, body.length, { conditions: { ifNoneMatch: "*" }, abortSignal: signal });
      return { outcome: "created" };
    } catch (error) {
      const failure = azureFailure(error, this.#clock);
      const isOccupied = failure.code === "BlobAlreadyExists" || failure.code === "ConditionNotMet";
      return isOccupied ? { outcome: "occupied" } : failedCreate(error, failure, key, signal);
    }
  }

  async list(request: ListRequest, signal: AbortSignal): Promise<ListPage> {
    const maxPageSize = checkListRequest(request);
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

  /** The SDK's connection pool belongs to the process, and its idle connections do not keep that alive. */
  async [Symbol.asyncDispose](): Promise<void> {}

  #blobAt(key: string): BlockBlobClient {
    checkStoreKey(key);
    return this.#container.getBlockBlobClient(this.#prefix + key);
  }

  #call<T>(op: string, key: string, signal: AbortSignal, send: () => Promise<T>): Promise<T> {
    return callAzure({ op, key, clock: this.#clock, signal }, send);
  }
}
