import type { BlobServiceClient, BlockBlobClient, RestError, UserDelegationKey } from "@azure/storage-blob";
import { abortable, type Clock, neverAborted, SingleFlight, startDeadline } from "../../base/index.ts";
import type { DirectAccess, SignedRequest } from "../common/object-store.ts";
import type { AzureSdk } from "./client.ts";
import { callAzure, isBlobNotFound } from "./errors.ts";
import type { AzureLocation } from "./url.ts";

interface AzureDirectAccessDeps {
  readonly sdk: AzureSdk;
  readonly service: BlobServiceClient;
  readonly blobAt: (key: string) => BlockBlobClient;
  readonly clock: Clock;
}

const hourMs = 3_600_000;
/** Azure's limit is 7 days. The margin allows for clock skew. */
const delegationKeyLifetimeMs = 7 * 24 * hourMs - hourMs;
const maxSkewMs = 15 * 60_000;
const delegationTimeoutMs = 30_000;
/** Later versions sign further fields, which we do not use and Azurite does not know. */
const sasVersion = "2020-12-06";

/** SAS URLs of a container, and server-side copies. Signs with the account key, or with a user delegation key of the node's identity. */
export class AzureDirectAccess implements DirectAccess {
  /** The limit of Copy Blob From URL. The asynchronous Copy Blob has none, but exposes an incomplete blob while it runs. */
  readonly maxBytes = 256 * 1024 ** 2;
  readonly #location: AzureLocation;
  readonly #deps: AzureDirectAccessDeps;
  readonly #fetchingKey = new SingleFlight<UserDelegationKey>();
  #delegation: { readonly key: UserDelegationKey; readonly fetchedMs: number } | undefined;

  constructor(location: AzureLocation, deps: AzureDirectAccessDeps) {
    this.#location = location;
    this.#deps = deps;
  }

  async signDownload(key: string, expiresInMs: number): Promise<SignedRequest> {
    return { ...this.#forClients(await this.#sign(key, "r", expiresInMs, neverAborted)), headers: {} };
  }

  /** Azure verifies only MD5 and CRC64. */
  async checksContent(): Promise<boolean> {
    return false;
  }

  /** A SAS signs no headers. What prevents an overwrite is that it has the permission to create, but not to write. */
  async signUpload(key: string, _content: unknown, expiresInMs: number): Promise<SignedRequest> {
    return { ...this.#forClients(await this.#sign(key, "c", expiresInMs, neverAborted)), headers: { "x-ms-blob-type": "BlockBlob" } };
  }

  async copy(from: string, to: string, _sizeBytes: number, signal: AbortSignal): Promise<boolean> {
    const { blobAt, clock } = this.#deps;
    const source = await this.#sign(from, "r", hourMs, signal);
    return await callAzure({ op: "copy", key: to, clock, signal }, async () => {
      try {
        await blobAt(to).syncCopyFromURL(source.url, { abortSignal: signal });
        return true;
      } catch (error) {
        // The error of a copy does not tell a missing source from other failures to read it.
        if ((error as Partial<RestError>).statusCode !== 404) throw error;
        const isAbsent = await blobAt(from)
          .getProperties({ abortSignal: signal })
          .then(() => false, isBlobNotFound);
        if (isAbsent) return false;
        throw error;
      }
    });
  }

  async #sign(key: string, permission: "r" | "c", expiresInMs: number, signal: AbortSignal): Promise<Omit<SignedRequest, "headers">> {
    const { sdk, blobAt, clock } = this.#deps;
    const { account } = this.#location;
    const blob = blobAt(key);
    const options = {
      version: sasVersion,
      permissions: sdk.BlobSASPermissions.parse(permission),
      // An account with a SAS expiration policy requires a start time.
      startsOn: new Date(clock.now() - maxSkewMs),
      expiresOn: new Date(clock.now() + expiresInMs),
    };
    if (account.kind !== "identity") return { url: await blob.generateSasUrl(options) };
    const delegationKey = await this.#delegationKey(key, signal);
    const { container: containerName } = this.#location;
    const sas = sdk.generateBlobSASQueryParameters({ ...options, containerName, blobName: blob.name }, delegationKey, account.name);
    // A SAS is valid no longer than the key that signed it.
    const keyExpiresInMs = delegationKey.signedExpiresOn.getTime() - clock.now();
    return { url: `${blob.url}?${sas}`, ...(keyExpiresInMs < expiresInMs ? { expiresInMs: keyExpiresInMs } : {}) };
  }

  async #delegationKey(key: string, callerSignal: AbortSignal): Promise<UserDelegationKey> {
    const { service, clock } = this.#deps;
    if (this.#delegation && clock.monotonic() - this.#delegation.fetchedMs < hourMs) return this.#delegation.key;
    return await this.#fetchingKey.run("", callerSignal, async (signal) => {
      using deadline = startDeadline(clock, delegationTimeoutMs, signal);
      const [startsOn, expiresOn] = [new Date(clock.now() - maxSkewMs), new Date(clock.now() + delegationKeyLifetimeMs)];
      const fetched = await callAzure({ op: "sign", key, clock, signal: deadline.signal }, () =>
        abortable(service.getUserDelegationKey(startsOn, expiresOn, { abortSignal: deadline.signal }), deadline.signal),
      );
      this.#delegation = { key: fetched, fetchedMs: clock.monotonic() };
      return fetched;
    });
  }

  /** A SAS does not sign the host, so it is valid at any endpoint of the account. */
  #forClients(signed: Omit<SignedRequest, "headers">): Omit<SignedRequest, "headers"> {
    const { publicEndpoint } = this.#location;
    if (publicEndpoint === undefined) return signed;
    const path = signed.url.slice(this.#deps.service.url.replace(/\/$/, "").length);
    return { ...signed, url: publicEndpoint.replace(/\/$/, "") + path };
  }
}
