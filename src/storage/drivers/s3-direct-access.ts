import type { PutObjectCommandInput, S3Client } from "@aws-sdk/client-s3";
import { type Clock, type Random, randomHex } from "../../base/index.ts";
import type { DirectAccess, SignedRequest, UploadContent } from "../object-store.ts";
import { verifiesChecksums } from "./s3-content-check.ts";
import { isNoSuchKey, translateS3Error } from "./s3-errors.ts";

const digestHeader = "x-amz-checksum-sha256";

interface S3DirectAccessDeps {
  readonly sdk: typeof import("@aws-sdk/client-s3");
  readonly presigner: typeof import("@aws-sdk/s3-request-presigner");
  readonly client: S3Client;
  /** Signs for the endpoint that clients reach. */
  readonly signer: S3Client;
  readonly clock: Clock;
  readonly random: Random;
  readonly at: (key: string) => { readonly Bucket: string; readonly Key: string };
}

/** Presigned URLs of a bucket, and server-side copies. */
export class S3DirectAccess implements DirectAccess {
  readonly maxBytes: number;
  readonly #deps: S3DirectAccessDeps;
  #checksContent: boolean | undefined;

  constructor({ maxBytes }: Pick<DirectAccess, "maxBytes">, deps: S3DirectAccessDeps) {
    this.maxBytes = maxBytes;
    this.#deps = deps;
  }

  async signDownload(key: string, expiresInMs: number): Promise<SignedRequest> {
    const { sdk, presigner, signer, at } = this.#deps;
    return { url: await presigner.getSignedUrl(signer, new sdk.GetObjectCommand(at(key)), this.#validFor(expiresInMs)), headers: {} };
  }

  async checksContent(signal: AbortSignal): Promise<boolean> {
    const { at, random } = this.#deps;
    this.#checksContent ??= await verifiesChecksums(at(`probe/${randomHex(random, 16)}/content`), this.#deps, signal);
    return this.#checksContent;
  }

  async signUpload(key: string, { sizeBytes, sha256 }: UploadContent, expiresInMs: number): Promise<SignedRequest> {
    const { sdk, presigner, signer, at } = this.#deps;
    const digest = sha256 === undefined ? undefined : Buffer.from(sha256, "hex").toString("base64");
    const input: PutObjectCommandInput = {
      ...at(key),
      ContentLength: sizeBytes,
      IfNoneMatch: "*",
      ...(digest === undefined ? {} : { ChecksumSHA256: digest }),
    };
    const url = await presigner.getSignedUrl(signer, new sdk.PutObjectCommand(input), {
      ...this.#validFor(expiresInMs),
      // If hoisted into the URL, it would not be verified against the content.
      unhoistableHeaders: new Set([digestHeader]),
    });
    return { url, headers: { "If-None-Match": "*", ...(digest === undefined ? {} : { [digestHeader]: digest }) } };
  }

  async copy(from: string, to: string, _sizeBytes: number, signal: AbortSignal): Promise<boolean> {
    const { sdk, client, at } = this.#deps;
    const source = at(from);
    const CopySource = [source.Bucket, ...source.Key.split("/")].map(encodeURIComponent).join("/");
    try {
      await client.send(new sdk.CopyObjectCommand({ ...at(to), CopySource }), { abortSignal: signal });
      return true;
    } catch (error) {
      signal.throwIfAborted();
      if (isNoSuchKey(error)) return false;
      throw translateS3Error(error, "copy", to);
    }
  }

  /** The client derives this machine's clock skew from the store's responses. */
  #validFor(ms: number): { readonly expiresIn: number; readonly signingDate: Date } {
    const { clock, client } = this.#deps;
    return { expiresIn: Math.ceil(ms / 1000), signingDate: new Date(clock.now() + client.config.systemClockOffset) };
  }
}
