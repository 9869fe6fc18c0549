import type { GetSignedUrlConfig, Storage } from "@google-cloud/storage";
import { abortable, type Clock } from "../../base/index.ts";
import { noCredentialsCode } from "../common/bucket-failure.ts";
import { GcsError } from "./errors.ts";

type GcsSdk = typeof import("@google-cloud/storage");

const minReloadIntervalMs = 5000;

/** Application Default Credentials, through Google's library. Its errors are dropped, since they contain requests with secrets. */
export class GcsCredentials {
  readonly #sdk: GcsSdk;
  readonly #clock: Clock;
  #storage: Storage;
  #loadedMs: number;

  constructor(sdk: GcsSdk, clock: Clock) {
    this.#sdk = sdk;
    this.#clock = clock;
    this.#storage = this.#load();
    this.#loadedMs = clock.monotonic();
  }

  /** The headers that authenticate a request. Errors: `GcsError`. */
  async headers(signal: AbortSignal): Promise<Readonly<Record<string, string>>> {
    try {
      return await abortable(this.#storage.authClient.getRequestHeaders(), signal);
    } catch {
      signal.throwIfAborted();
      this.reload();
      const advice =
        "this node gets no credentials for Google Cloud; attach a service account to it, or name a valid credentials file in GOOGLE_APPLICATION_CREDENTIALS";
      throw new GcsError({ status: undefined, code: noCredentialsCode, advice, isUnauthenticated: true });
    }
  }

  /** Signs with the private key if there is one, else through the IAM Credentials API. Errors: `GcsError`. */
  async signUrl(bucket: string, name: string, config: GetSignedUrlConfig, signal: AbortSignal): Promise<string> {
    try {
      const [url] = await abortable(this.#storage.bucket(bucket).file(name).getSignedUrl(config), signal);
      return url;
    } catch {
      signal.throwIfAborted();
      this.reload();
      const advice =
        'this node cannot sign URLs; enable the IAM Service Account Credentials API and give its service account (on GKE, link one) the role "roles/iam.serviceAccountTokenCreator" on itself, or set lfs.signed_urls = false';
      throw new GcsError({ status: undefined, code: "SigningError", advice });
    }
  }

  /** Call this when the credentials fail: they may have been rotated in their file. */
  reload(): void {
    if (this.#clock.monotonic() - this.#loadedMs < minReloadIntervalMs) return;
    this.#storage = this.#load();
    this.#loadedMs = this.#clock.monotonic();
  }

  #load(): Storage {
    // No request needs a project. Without one, the library runs gcloud and queries the metadata server to find it.
    const storage = new this.#sdk.Storage({ projectId: "unused" });
    // A private key then signs its own tokens, which saves the requests to the token endpoint.
    storage.authClient.useJWTAccessWithScope = true;
    rememberAccount(storage.authClient);
    return storage;
  }
}

/** Without this, the library asks the metadata server for the name of the service account twice for each URL that it signs. */
function rememberAccount(auth: Storage["authClient"]): void {
  const lookUp = auth.getCredentials.bind(auth);
  let account: Promise<object> | undefined;
  auth.getCredentials = () => {
    account ??= lookUp().catch((error: unknown) => {
      account = undefined;
      throw error;
    });
    return account;
  };
}
