import type { BlockBlobClient } from "@azure/storage-blob";
import { type Clock, type Random, randomHex } from "../../base/index.ts";
import { withFileBody } from "../common/file-body.ts";
import { checkStoreKey } from "../common/object-store.ts";
import type { FilePart, MultipartUpload, MultipartUploads } from "../common/store-driver.ts";
import { callAzure } from "./errors.ts";

interface AzureBlocksDeps {
  readonly blobAt: (key: string) => BlockBlobClient;
  readonly clock: Clock;
  readonly random: Random;
}

/** Multipart uploads as the blocks of a block blob. The blob is unchanged until its block list is committed. */
export class AzureBlocks implements MultipartUploads {
  readonly #deps: AzureBlocksDeps;

  constructor(deps: AzureBlocksDeps) {
    this.#deps = deps;
  }

  /** Sends no request. The random id keeps concurrent uploads of one key from committing each other's blocks. */
  async begin(key: string): Promise<MultipartUpload> {
    checkStoreKey(key);
    const id = randomHex(this.#deps.random, 16);
    return { key, id, mark: id };
  }

  /** Returns the block's id. */
  async send({ key, id }: MultipartUpload, part: FilePart, signal: AbortSignal, onProgress: () => void): Promise<string> {
    const { blobAt, clock } = this.#deps;
    // All block ids of a blob must have the same length.
    const blockId = Buffer.from(`${id}${String(part.number).padStart(7, "0")}`).toString("base64");
    await callAzure({ op: "part", key, clock, signal }, () =>
      withFileBody(part, signal, onProgress, (body, abortSignal) => blobAt(key).stageBlock(blockId, body, part.sizeBytes, { abortSignal })),
    );
    return blockId;
  }

  /** A block list may also name committed blocks, so a retry succeeds. */
  async complete({ key }: MultipartUpload, blockIds: readonly string[], signal: AbortSignal): Promise<void> {
    const { blobAt, clock } = this.#deps;
    await callAzure({ op: "complete", key, clock, signal }, () => blobAt(key).commitBlockList([...blockIds], { abortSignal: signal }));
  }

  /** Azure has no request that removes only uncommitted blocks. It discards them at the next write of the blob, or after a week. */
  async abort(): Promise<void> {}
}
