import { badUrl, checkParameters, parseFlag, parsePrefix } from "../common/bucket-url.ts";

/** A parsed `gs://` URL. */
export interface GcsLocation {
  readonly bucket: string;
  /** "" or a key prefix that ends in "/". */
  readonly prefix: string;
  /** The origin of the XML and JSON APIs. */
  readonly endpoint: string;
  /** Whether requests carry no credentials, as for an emulator. */
  readonly anonymous: boolean;
  /** The origin in URLs that clients get, if it differs. */
  readonly publicEndpoint?: string | undefined;
  /** Whether another program chooses the keys, so that the rules of `ObjectStore` for them do not apply. Default false. */
  readonly isForeign?: boolean;
  /** The base URL of the service accounts in the IAM Credentials API. Default: Google's. */
  readonly signingEndpoint?: string;
}

/** Reads `gs://BUCKET/PREFIX?endpoint=…&anonymous=true`. Errors: `bad_config`. */
export function parseGcsUrl(url: URL): GcsLocation {
  if (!/^[a-z0-9][a-z0-9._-]{2,221}$/.test(url.host)) {
    throw badUrl(
      "object_storage.url names no bucket (gs://BUCKET/PREFIX; a name has lowercase letters, digits, dots, hyphens and underscores)",
    );
  }
  if (url.username !== "" || url.password !== "") {
    throw badUrl("object_storage.url: gs:// takes no credentials; name a credentials file in GOOGLE_APPLICATION_CREDENTIALS");
  }
  checkParameters(url, ["endpoint", "anonymous"]);
  const endpoint = (url.searchParams.get("endpoint") ?? "https://storage.googleapis.com").replace(/\/$/, "");
  if (!/^https?:\/\/[^/?#@]+$/.test(endpoint) || !URL.canParse(endpoint)) {
    throw badUrl("object_storage.url: endpoint is http://HOST[:PORT] or https://HOST[:PORT]");
  }
  return { bucket: url.host, prefix: parsePrefix(url), endpoint, anonymous: parseFlag(url, "anonymous") };
}
