import { fileURLToPath } from "node:url";
import { CodedError } from "../base/index.ts";
import { type Logger, silentLogger } from "../observability/index.ts";
import { openAzureStore } from "./azure/azure-store.ts";
import { parseAzureUrl } from "./azure/url.ts";
import type { ObjectStore } from "./common/object-store.ts";
import type { Environment } from "./common/store-proxy.ts";
import { openFilesystemStore } from "./filesystem/filesystem-store.ts";
import { openGcsStore } from "./gcs/gcs-store.ts";
import { parseGcsUrl } from "./gcs/url.ts";
import { defaultManagedStoreOptions, ManagedStore, type ManagedStoreDeps, type ManagedStoreOptions } from "./managed/managed-store.ts";
import { openS3Store } from "./s3/s3-store.ts";
import { parseS3Url } from "./s3/url.ts";

export interface OpenObjectStoreDeps extends ManagedStoreDeps {
  /** Gets the warnings of the S3 client. Default: they are dropped. */
  readonly logger?: Logger;
}

export interface OpenObjectStoreOptions extends Partial<ManagedStoreOptions> {
  /** Whether to initialize a store in a directory that has none. Default true. */
  readonly create?: boolean;
  /** The endpoint of a bucket in URLs that clients get. Default: the one in the store's url. */
  readonly publicEndpoint?: string | undefined;
}

/**
 * Opens the store of a url: `file:///DIR`, `s3://BUCKET/PREFIX`, `gs://BUCKET/PREFIX` or `azblob://CONTAINER/PREFIX`. Sends no request to a
 * bucket.
 * Errors: `bad_config`; for a directory also `store_unavailable`.
 */
export async function openObjectStore(
  url: string,
  deps: OpenObjectStoreDeps,
  { create = true, publicEndpoint, ...options }: OpenObjectStoreOptions = {},
): Promise<ObjectStore> {
  return new ManagedStore(await openDriver(url, { create, publicEndpoint }, deps), { ...defaultManagedStoreOptions, ...options }, deps);
}

/** Opens a bucket whose keys another program chooses. The caller validates them. Sends no request. Errors: `bad_config`. */
export async function openForeignBucket(url: URL, env: Environment, deps: OpenObjectStoreDeps): Promise<ObjectStore> {
  const driver = await openBucket(url, { isForeign: true }, env, deps);
  if (!driver) throw new CodedError("bad_config", "not the URL of a bucket");
  return new ManagedStore(driver, defaultManagedStoreOptions, deps);
}

/** Undefined if the scheme is not that of a bucket. */
async function openBucket(
  url: URL,
  usage: { readonly publicEndpoint?: string | undefined; readonly isForeign?: boolean },
  env: Environment,
  deps: OpenObjectStoreDeps,
): Promise<ObjectStore | undefined> {
  if (url.protocol === "s3:") return await openS3Store({ ...parseS3Url(url), ...usage }, { logger: silentLogger, ...deps });
  if (url.protocol === "gs:") return await openGcsStore({ ...parseGcsUrl(url), ...usage }, deps);
  if (url.protocol === "azblob:") return await openAzureStore({ ...parseAzureUrl(url, env), ...usage }, deps);
  return undefined;
}

async function openDriver(
  url: string,
  { create = true, publicEndpoint }: OpenObjectStoreOptions,
  deps: OpenObjectStoreDeps,
): Promise<ObjectStore> {
  const parsed = URL.canParse(url) ? new URL(url) : undefined;
  const bucket = parsed && (await openBucket(parsed, { publicEndpoint }, process.env, deps));
  if (bucket) return bucket;
  if (parsed?.protocol === "file:" && (parsed.host === "" || parsed.host === "localhost")) {
    return await openFilesystemStore({ directory: fileURLToPath(`file://${parsed.pathname}`), create }, deps);
  }
  throw new CodedError("bad_config", "object_storage.url is not a file://, s3://, gs:// or azblob:// URL", {
    key: "object_storage.url",
    url: redactStoreUrl(url),
  });
}

/** The url without user info or a SAS signature, for logs, messages and other nodes. */
export function redactStoreUrl(url: string): string {
  if (!URL.canParse(url)) return "(not a url)";
  const parsed = new URL(url);
  // A secret with an unescaped slash ends up in the path.
  if (parsed.protocol !== "file:" && parsed.pathname.includes("@")) return "(not a url)";
  if (parsed.searchParams.has("sig")) parsed.searchParams.delete("sig");
  parsed.username = "";
  parsed.password = "";
  return parsed.href;
}
