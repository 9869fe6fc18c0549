import type { RestError } from "@azure/storage-blob";
import { type Clock, CodedError } from "../../base/index.ts";
import {
  type BucketFailure,
  bucketError,
  clockSkewAdvice,
  connectionFailure,
  noCredentialsCode,
  safeCode,
} from "../common/bucket-failure.ts";

const authenticationAdvice = "Azure does not accept this node's credentials; check the account name, and its key, SAS token or identity";

const delegatorAdvice =
  'this node cannot sign URLs; give its identity the role "Storage Blob Delegator" on the storage account, or set lfs.signed_urls = false';

const adviceByCode: Readonly<Record<string, string>> = {
  AccountIsDisabled: "the storage account is disabled; enable it, or check its subscription",
  AuthorizationFailure: "the storage account refuses this node; check its network rules, and this node's key or SAS token",
  AuthorizationPermissionMismatch:
    'this node lacks a permission; give its identity the role "Storage Blob Data Contributor", or its SAS token the permissions rcwdl',
  AuthorizationResourceTypeMismatch: "this node's SAS token does not cover containers and objects; create one with srt=co",
  BlobImmutableDueToPolicy: "an immutability policy protects the blob; use a container without one",
  ContainerNotFound: "the container does not exist; create it, or correct its name in object_storage.url",
  KeyBasedAuthenticationNotPermitted: "the storage account does not permit account keys; remove the key to use a Microsoft Entra identity",
};

/** The names of the errors of `@azure/identity`. */
const credentialErrors = [
  "AggregateAuthenticationError",
  "AuthenticationError",
  "AuthenticationRequiredError",
  "CredentialUnavailableError",
];

/** Classifies an error of the SDK. */
export function azureFailure(error: unknown, clock: Clock, op = ""): BucketFailure {
  const { name, message = "", statusCode: status, code: bodyCode, response } = error as Partial<RestError>;
  if (credentialErrors.includes(name ?? "")) {
    const advice =
      "this node gets no credentials for Azure; give it a managed identity, or set AZURE_STORAGE_KEY or AZURE_STORAGE_SAS_TOKEN";
    return { status: undefined, code: noCredentialsCode, advice, isUnauthenticated: true };
  }
  if (status === undefined) {
    const failure = connectionFailure(error);
    if (failure.code !== "ENOTFOUND") return failure;
    return { ...failure, advice: "the storage account's host name does not resolve; check storage_account in object_storage.url, and DNS" };
  }
  const code = safeCode(response?.headers.get("x-ms-error-code") ?? bodyCode);
  const date = response?.headers.get("date");
  if (status === 401 || code === "AuthenticationFailed") {
    return { status, code, advice: clockSkewAdvice(date, clock.now()) ?? authenticationAdvice, isUnauthenticated: true };
  }
  if (op === "sign" && code === "AuthorizationPermissionMismatch") return { status, code, advice: delegatorAdvice };
  // Azurite has no code of its own for this.
  if (code === "Md5Mismatch" || (code === "InvalidOperation" && message.includes("contentMD5"))) return { status, code, isDamaged: true };
  const advice = Object.hasOwn(adviceByCode, code) ? adviceByCode[code] : undefined;
  // These fail reads too, so they must not pass for a store that is read-only.
  const isUnauthenticated = code === "AuthorizationFailure" || code === "KeyBasedAuthenticationNotPermitted";
  return { status, code, advice, isUnauthenticated, date, retryAfter: response?.headers.get("retry-after") };
}

/** True only if Azure itself says that the blob does not exist. Any other 404 may come from a proxy or mean a missing container. */
export function isBlobNotFound(error: unknown): boolean {
  const { statusCode, response } = error as Partial<RestError>;
  return statusCode === 404 && response?.headers.get("x-ms-error-code") === "BlobNotFound";
}

/** One call of the SDK. `op` and `key` describe it in errors. */
export interface AzureCall {
  readonly op: string;
  readonly key: string;
  readonly clock: Clock;
  readonly signal: AbortSignal;
}

/** Calls the SDK and maps its errors to ours, without their secrets. */
export async function callAzure<T>({ op, key, clock, signal }: AzureCall, send: () => Promise<T>): Promise<T> {
  signal.throwIfAborted();
  try {
    return await send();
  } catch (error) {
    signal.throwIfAborted();
    throw CodedError.is(error) ? error : bucketError(azureFailure(error, clock, op), op, key);
  }
}
