import * as z from "zod";
import { type Clock, startDeadline } from "../../base/index.ts";
import { invalidResponse } from "../common/bucket-failure.ts";
import type { DirectAccess, SignedRequest, UploadContent } from "../common/object-store.ts";
import type { GcsCredentials } from "./credentials.ts";
import { callGcs } from "./errors.ts";
import type { GcsRequests } from "./requests.ts";
import type { GcsLocation } from "./url.ts";

interface GcsDirectAccessDeps {
  readonly credentials: GcsCredentials;
  readonly requests: GcsRequests;
  readonly clock: Clock;
  /** Maps a store key to its object's name. */
  readonly nameOf: (key: string) => string;
  /** Resolves if `error`, of a request for `key`, means that the object is absent. Rejects otherwise. */
  readonly confirmAbsent: (key: string, error: unknown, signal: AbortSignal) => Promise<void>;
}

const signTimeoutMs = 30_000;
/** Google rotates the keys with which the IAM Credentials API signs, and guarantees their signatures for 12 hours. */
const maxExpiresInMs = 12 * 3_600_000;
const rewriteSchema = z.object({ done: z.boolean(), rewriteToken: z.string().optional() });

/** V4 signed URLs of a bucket, and server-side copies. */
export class GcsDirectAccess implements DirectAccess {
  /** As on S3. Cloud Storage accepts more, but a client cannot resume a signed upload. */
  readonly maxBytes = 5 * 1024 ** 3;
  readonly #location: GcsLocation;
  readonly #deps: GcsDirectAccessDeps;

  constructor(location: GcsLocation, deps: GcsDirectAccessDeps) {
    this.#location = location;
    this.#deps = deps;
  }

  signDownload(key: string, expiresInMs: number): Promise<SignedRequest> {
    return this.#sign(key, "read", {}, expiresInMs);
  }

  /** Cloud Storage's object checksums are MD5 and CRC32C. */
  async checksContent(): Promise<boolean> {
    return false;
  }

  signUpload(key: string, { sizeBytes }: UploadContent, expiresInMs: number): Promise<SignedRequest> {
    const headers = { "x-goog-if-generation-match": "0", "x-goog-content-length-range": `${sizeBytes},${sizeBytes}` };
    return this.#sign(key, "write", headers, expiresInMs);
  }

  async copy(from: string, to: string, _sizeBytes: number, signal: AbortSignal): Promise<boolean> {
    const { requests, nameOf, confirmAbsent } = this.#deps;
    const [source, target] = [from, to].map((key) => `b/${this.#location.bucket}/o/${encodeURIComponent(nameOf(key))}`);
    return await callGcs("copy", to, signal, async () => {
      try {
        for (let query = ""; ; ) {
          const { json } = await requests.send({ method: "POST", path: `/storage/v1/${source}/rewriteTo/${target}${query}` }, signal);
          const { done, rewriteToken } = rewriteSchema.safeParse(json).data ?? {};
          if (done) return true;
          if (!rewriteToken) throw invalidResponse("copy", to);
          query = `?${new URLSearchParams({ rewriteToken })}`;
        }
      } catch (error) {
        await confirmAbsent(from, error, signal);
        return false;
      }
    });
  }

  async #sign(key: string, action: "read" | "write", headers: Record<string, string>, wantedMs: number): Promise<SignedRequest> {
    const { credentials, nameOf, clock } = this.#deps;
    const { bucket, endpoint, publicEndpoint: host = endpoint, signingEndpoint } = this.#location;
    const expiresInMs = Math.min(wantedMs, maxExpiresInMs);
    const config = { version: "v4", action, host, expires: clock.now() + expiresInMs, extensionHeaders: headers } as const;
    using deadline = startDeadline(clock, signTimeoutMs);
    const url = await callGcs("sign", key, deadline.signal, () =>
      credentials.signUrl(bucket, nameOf(key), signingEndpoint === undefined ? config : { ...config, signingEndpoint }, deadline.signal),
    );
    return { url, headers, ...(expiresInMs < wantedMs ? { expiresInMs } : {}) };
  }
}
