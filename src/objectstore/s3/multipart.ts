import type { S3Client } from "@aws-sdk/client-s3";
import { CodedError, type Random, randomHex } from "../../base/index.ts";
import { contentMd5 } from "../common/content-md5.ts";
import { withFileBody } from "../common/file-body.ts";
import type { FilePart, MultipartUpload, MultipartUploads } from "../common/store-driver.ts";
import type { S3Encryption } from "./encryption.ts";
import { isNoSuchUpload, translateS3Error } from "./errors.ts";

export interface S3MultipartDeps {
  readonly sdk: typeof import("@aws-sdk/client-s3");
  readonly client: S3Client;
  readonly random: Random;
  readonly encryption: S3Encryption;
  /** Maps a store key to its bucket and S3 key. */
  readonly at: (key: string) => { readonly Bucket: string; readonly Key: string };
}

const markName = "gitaly-upload";

/** S3's multipart uploads. */
export class S3Multipart implements MultipartUploads {
  readonly #deps: S3MultipartDeps;

  constructor(deps: S3MultipartDeps) {
    this.#deps = deps;
  }

  async begin(key: string, signal: AbortSignal): Promise<MultipartUpload> {
    const { sdk, at, random, encryption } = this.#deps;
    const mark = randomHex(random, 16);
    const input = { ...at(key), ...encryption, Metadata: { [markName]: mark } };
    const { UploadId: id } = await this.#run("begin", key, signal, () =>
      this.#deps.client.send(new sdk.CreateMultipartUploadCommand(input), { abortSignal: signal }),
    );
    if (id === undefined) throw incomplete("begin", key);
    return { key, id, mark };
  }

  async send(upload: MultipartUpload, part: FilePart, signal: AbortSignal, onProgress: () => void): Promise<string> {
    const { client, sdk, at } = this.#deps;
    const ContentMD5 = await contentMd5(part, signal);
    const { ETag: tag } = await this.#run("part", upload.key, signal, () =>
      withFileBody(part, signal, onProgress, (body, limited) => {
        const input = { ...at(upload.key), UploadId: upload.id, PartNumber: part.number, Body: body, ContentLength: part.sizeBytes };
        return client.send(new sdk.UploadPartCommand({ ...input, ContentMD5 }), { abortSignal: limited });
      }),
    );
    if (tag === undefined) throw incomplete("part", upload.key);
    return tag;
  }

  async complete(upload: MultipartUpload, tags: readonly string[], signal: AbortSignal): Promise<void> {
    const { client, sdk, at } = this.#deps;
    const Parts = tags.map((ETag, i) => ({ ETag, PartNumber: i + 1 }));
    const input = { ...at(upload.key), UploadId: upload.id, MultipartUpload: { Parts } };
    await this.#run("complete", upload.key, signal, async () => {
      try {
        await client.send(new sdk.CompleteMultipartUploadCommand(input), { abortSignal: signal });
      } catch (error) {
        if (signal.aborted || !isNoSuchUpload(error)) throw error;
        // An earlier attempt may have succeeded although its response was lost.
        const { Metadata: found } = await client.send(new sdk.HeadObjectCommand(at(upload.key)), { abortSignal: signal });
        if (found?.[markName] !== upload.mark) throw error;
      }
    });
  }

  async abort(upload: Pick<MultipartUpload, "key" | "id">, signal: AbortSignal): Promise<void> {
    const { client, sdk, at } = this.#deps;
    await this.#run("abandon", upload.key, signal, async () => {
      try {
        await client.send(new sdk.AbortMultipartUploadCommand({ ...at(upload.key), UploadId: upload.id }), { abortSignal: signal });
      } catch (error) {
        if (signal.aborted || !isNoSuchUpload(error)) throw error;
      }
    });
  }

  async #run<T>(op: string, key: string, signal: AbortSignal, send: () => Promise<T>): Promise<T> {
    signal.throwIfAborted();
    try {
      return await send();
    } catch (error) {
      signal.throwIfAborted();
      throw translateS3Error(error, op, key);
    }
  }
}

function incomplete(op: string, key: string): CodedError {
  return new CodedError("store_unavailable", "the object store's response is incomplete", { op, key, transient: true });
}
