import type { BlockBlobClient } from "@azure/storage-blob";
import { type Clock, CodedError, type Random, randomHex } from "../../base/index.ts";
import { contentMd5 } from "../common/content-md5.ts";
import { withFileBody } from "../common/file-body.ts";
import type { FilePart, MultipartUpload, MultipartUploads } from "../common/store-driver.ts";
import { azureFailure, callAzure } from "./errors.ts";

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

  /** Sends no request. */
  async begin(key: string): Promise<MultipartUpload> {
    // Checks the key.
    this.#deps.blobAt(key);
    const id = randomHex(this.#deps.random, 16);
    return { key, id, mark: id };
  }

  /**
   * Returns the block's id, which names its content. A commit discards all other blocks of the blob, so concurrent uploads of one file must
   * share theirs, and those of different files must not.
   */
  async send({ key, id }: MultipartUpload, part: FilePart, signal: AbortSignal, onProgress: () => void): Promise<string> {
    const { blobAt, clock } = this.#deps;
    const md5 = await contentMd5(part, signal);
    const transactionalContentMD5 = md5 === undefined ? undefined : Buffer.from(md5, "base64");
    const checksum = transactionalContentMD5 && { transactionalContentMD5 };
    // All block ids of a blob must have the same length.
    const blockId = Buffer.from(`${transactionalContentMD5?.toString("hex") ?? id}${String(part.number).padStart(7, "0")}`).toString(
      "base64",
    );
    await callAzure({ op: "part", key, clock, signal }, () =>
      withFileBody(part, signal, onProgress, (body, abortSignal) =>
        blobAt(key).stageBlock(blockId, body, part.sizeBytes, { ...checksum, abortSignal }),
      ),
    );
    return blockId;
  }

  /** A block list may also name committed blocks, so a retry succeeds. */
  async complete({ key }: MultipartUpload, blockIds: readonly string[], signal: AbortSignal): Promise<void> {
    const { blobAt, clock } = this.#deps;
    await callAzure({ op: "complete", key, clock, signal }, async () => {
      try {
        await blobAt(key).commitBlockList([...blockIds], { abortSignal: signal });
      } catch (error) {
        if (azureFailure(error, clock).code !== "InvalidBlockList") throw error;
        const fields = { op: "complete", key, answer: "400 InvalidBlockList", partsLost: true };
        throw new CodedError("store_unavailable", "another write of the object has discarded the parts of this upload", fields);
      }
    });
  }

  /** Azure has no request that removes only uncommitted blocks. It discards them at the next write of the blob, or after a week. */
  async abort(): Promise<void> {}
}
