import { badUrl, checkParameters, parsePrefix } from "../common/bucket-url.ts";
import type { S3Encryption } from "./encryption.ts";

/** A parsed `s3://` url. */
export interface S3Location {
  readonly bucket: string;
  /** "" or a key prefix that ends in "/". */
  readonly prefix: string;
  readonly endpoint: string | undefined;
  readonly region: string | undefined;
  /** The endpoint in URLs that clients get, if it differs. */
  readonly publicEndpoint?: string | undefined;
  /** Whether another program chooses the keys, so that the rules of `ObjectStore` for them do not apply. Default false. */
  readonly isForeign?: boolean;
  /** Default: true with an endpoint, false without. */
  readonly forcePathStyle: boolean;
  readonly encryption: S3Encryption;
  /** From the url's user info; undefined means the AWS SDK's default provider chain. */
  readonly credentials: { readonly accessKeyId: string; readonly secretAccessKey: string } | undefined;
}

/**
 * Reads `s3://BUCKET/PREFIX?endpoint=…&region=…&forcePathStyle=true&sse=…&kmsKeyId=…`; `s3://KEY:SECRET@BUCKET` carries credentials.
 * Errors: `bad_config`, without the url's secrets.
 */
export function parseS3Url(url: URL): S3Location {
  const bucket = url.hostname;
  if (!/^[a-z0-9][a-z0-9.-]{1,62}$/.test(bucket))
    throw badUrl("object_storage.url names no bucket (s3://BUCKET/PREFIX; a name has 2 to 63 lowercase letters, digits, dots and hyphens)");
  const prefix = parsePrefix(url);
  checkParameters(url, ["endpoint", "region", "forcePathStyle", "sse", "kmsKeyId"]);
  const endpoint = url.searchParams.get("endpoint") ?? undefined;
  if (endpoint !== undefined && !isEndpoint(endpoint)) throw badUrl("object_storage.url has an endpoint that is no http or https url");
  const style = url.searchParams.get("forcePathStyle") ?? String(endpoint !== undefined);
  if (style !== "true" && style !== "false") throw badUrl("object_storage.url: forcePathStyle is true or false");
  if ((url.username === "") !== (url.password === "")) throw badUrl("object_storage.url has only half of its credentials");
  return {
    bucket,
    prefix,
    endpoint,
    region: url.searchParams.get("region") ?? undefined,
    forcePathStyle: style === "true",
    encryption: parseEncryption(url.searchParams),
    credentials: url.username === "" ? undefined : { accessKeyId: decode(url.username), secretAccessKey: decode(url.password) },
  };
}

function parseEncryption(parameters: URLSearchParams): S3Encryption {
  const keyId = parameters.get("kmsKeyId");
  const sse = parameters.get("sse") ?? (keyId === null ? undefined : "aws:kms");
  if (sse === undefined) return {};
  if (sse !== "AES256" && sse !== "aws:kms" && sse !== "aws:kms:dsse") {
    throw badUrl("object_storage.url: sse is AES256, aws:kms or aws:kms:dsse");
  }
  if (keyId === null) return { ServerSideEncryption: sse };
  if (sse === "AES256") throw badUrl("object_storage.url: kmsKeyId needs sse=aws:kms or aws:kms:dsse");
  if (!/^[!-~]{1,2048}$/.test(keyId)) throw badUrl("object_storage.url: kmsKeyId is not the id, alias or ARN of a key");
  return { ServerSideEncryption: sse, SSEKMSKeyId: keyId };
}

function decode(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    throw badUrl("object_storage.url has credentials with a malformed % escape");
  }
}

function isEndpoint(text: string): boolean {
  if (!URL.canParse(text)) return false;
  const { protocol, username, password } = new URL(text);
  return (protocol === "http:" || protocol === "https:") && username === "" && password === "";
}
