import { createHash } from "node:crypto";
import type { PutObjectCommandInput, S3Client } from "@aws-sdk/client-s3";
import { type Clock, type Random, randomHex } from "../../base/index.ts";
import type { DirectAccess, SignedRequest, UploadContent } from "../common/object-store.ts";
import type { S3Clock } from "./clock.ts";
import { encryptionHeaders, type S3Encryption } from "./encryption.ts";
import { isBadDigest, isNoSuchKey, isRefusal, translateS3Error } from "./errors.ts";

interface ContentCheckDeps {
  readonly sdk: typeof import("@aws-sdk/client-s3");
  readonly client: S3Client;
  readonly encryption: S3Encryption;
  readonly at: (key: string) => { readonly Bucket: string; readonly Key: string };
}

const digestHeader = "x-amz-checksum-sha256";
/** Temporary credentials with less time left are renewed, at most once a minute. The SDK would wait until five minutes are left. */
const renewBelowMs = 30 * 60_000;
const renewIntervalMs = 60_000;

interface S3DirectAccessDeps extends ContentCheckDeps {
  readonly presigner: typeof import("@aws-sdk/s3-request-presigner");
  /** Signs for the endpoint that clients reach. */
  readonly signer: S3Client;
  readonly clock: Clock;
  readonly storeClock: S3Clock;
  readonly random: Random;
  readonly exists: (key: string, signal: AbortSignal) => Promise<boolean>;
}

/** Presigned URLs of a bucket, and server-side copies. */
export class S3DirectAccess implements DirectAccess {
  readonly maxBytes: number;
  readonly #deps: S3DirectAccessDeps;
  #checksContent: boolean | undefined;
  #renewedMs = Number.NEGATIVE_INFINITY;

  constructor({ maxBytes }: Pick<DirectAccess, "maxBytes">, deps: S3DirectAccessDeps) {
    this.maxBytes = maxBytes;
    this.#deps = deps;
  }

  async signDownload(key: string, expiresInMs: number): Promise<SignedRequest> {
    const { sdk, presigner, signer, at } = this.#deps;
    return await this.#sign(expiresInMs, {}, (validity) => presigner.getSignedUrl(signer, new sdk.GetObjectCommand(at(key)), validity));
  }

  async checksContent(signal: AbortSignal): Promise<boolean> {
    this.#checksContent ??= await verifiesChecksums(`probe/${randomHex(this.#deps.random, 16)}/`, this.#deps, signal);
    return this.#checksContent;
  }

  async signUpload(key: string, { sizeBytes, sha256 }: UploadContent, expiresInMs: number): Promise<SignedRequest> {
    const { sdk, presigner, signer, at, encryption } = this.#deps;
    const digest = sha256 === undefined ? undefined : Buffer.from(sha256, "hex").toString("base64");
    const input: PutObjectCommandInput = {
      ...at(key),
      ...encryption,
      ContentLength: sizeBytes,
      IfNoneMatch: "*",
      ...(digest === undefined ? {} : { ChecksumSHA256: digest }),
    };
    const headers = { "If-None-Match": "*", ...encryptionHeaders(encryption), ...(digest === undefined ? {} : { [digestHeader]: digest }) };
    // If hoisted into the URL, the digest would not be verified against the content.
    const unhoistableHeaders = new Set(Object.keys(headers));
    return await this.#sign(expiresInMs, headers, (validity) =>
      presigner.getSignedUrl(signer, new sdk.PutObjectCommand(input), { ...validity, unhoistableHeaders }),
    );
  }

  async copy(from: string, to: string, _sizeBytes: number, signal: AbortSignal): Promise<boolean> {
    const { sdk, client, at, encryption, exists } = this.#deps;
    const source = at(from);
    const CopySource = [source.Bucket, ...source.Key.split("/")].map(encodeURIComponent).join("/");
    try {
      await client.send(new sdk.CopyObjectCommand({ ...at(to), ...encryption, CopySource }), { abortSignal: signal });
      return true;
    } catch (error) {
      signal.throwIfAborted();
      // SeaweedFS reports an absent source as 400 InvalidArgument.
      if (isNoSuchKey(error) || (isRefusal(error) && !(await exists(from, signal)))) return false;
      throw translateS3Error(error, "copy", to);
    }
  }

  /** A signed URL expires with the credentials that signed it. */
  async #sign(
    wantedMs: number,
    headers: SignedRequest["headers"],
    presign: (validity: { readonly expiresIn: number; readonly signingDate: Date }) => Promise<string>,
  ): Promise<SignedRequest> {
    const { client, storeClock } = this.#deps;
    try {
      const { expiration } = await client.config.credentials();
      const nowMs = storeClock.now();
      const leftMs = Math.max(1000, (expiration?.getTime() ?? Number.POSITIVE_INFINITY) - nowMs);
      if (leftMs < Math.min(wantedMs, renewBelowMs)) this.#renewCredentials();
      const url = await presign({ expiresIn: Math.ceil(Math.min(wantedMs, leftMs) / 1000), signingDate: new Date(nowMs) });
      return { url, headers, ...(leftMs < wantedMs ? { expiresInMs: leftMs } : {}) };
    } catch (error) {
      throw translateS3Error(error, "sign", "");
    }
  }

  /** In the background. After a failure, the current credentials stay in use. */
  #renewCredentials(): void {
    const { client, clock } = this.#deps;
    if (clock.monotonic() - this.#renewedMs < renewIntervalMs) return;
    this.#renewedMs = clock.monotonic();
    client.config.credentials({ forceRefresh: true }).catch(() => {});
  }
}

/**
 * Tests whether the store refuses an upload whose content does not match the SHA-256 in its header. Many stores ignore the header. Writes
 * two keys below `prefix`, since some stores throttle a second write of one key, and deletes them. Errors: `store_unavailable`.
 */
async function verifiesChecksums(prefix: string, deps: ContentCheckDeps, signal: AbortSignal): Promise<boolean> {
  const { sdk, client, encryption, at } = deps;
  const ChecksumSHA256 = createHash("sha256").update("right").digest("base64");
  // A store that refuses every checksum does not verify any.
  const contents = ["right", "wrong"];
  try {
    for (const Body of contents) {
      const input = { ...at(prefix + Body), ...encryption, Body, ContentLength: Body.length, ChecksumSHA256 };
      await client.send(new sdk.PutObjectCommand(input), { abortSignal: signal });
    }
    return false;
  } catch (error) {
    signal.throwIfAborted();
    if (isBadDigest(error)) return true;
    if (isRefusal(error)) return false;
    throw translateS3Error(error, "put", prefix);
  } finally {
    await Promise.allSettled(contents.map((name) => client.send(new sdk.DeleteObjectCommand(at(prefix + name)), { abortSignal: signal })));
  }
}
