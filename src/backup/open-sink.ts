import { resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { CodedError } from "../base/index.ts";
import { type OpenObjectStoreDeps, openForeignBucket } from "../objectstore/index.ts";
import { BucketSink } from "./bucket-sink.ts";
import { DirectorySink } from "./directory-sink.ts";
import type { Sink } from "./sink.ts";

const pathStyle = ["use_path_style", "s3ForcePathStyle", "s3_force_path_style", "hostname_immutable"];
const plainHttp = ["disable_https", "disableSSL", "disable_ssl"];
/** These choose and tune Go's SDK. */
const ignoredParameters = ["awssdk", "rate_limiter_capacity", "request_checksum_calculation", "response_checksum_validation"];
const knownParameters = new Set(["region", "endpoint", "prefix", ...pathStyle, ...plainHttp, ...ignoredParameters]);

/**
 * Opens the sink that a Go CDK URL names, as Gitaly reads it: a path, `file:///DIR` or `s3://BUCKET?region=…&endpoint=…&prefix=…`. Sends no
 * request. Errors: `bad_config`.
 */
export async function openSink(url: string, tempDir: string, deps: OpenObjectStoreDeps): Promise<Sink> {
  if (!/^[a-z][a-z0-9+.-]*:/i.test(url)) return new DirectorySink(resolve(url), deps);
  const parsed = URL.canParse(url) ? new URL(url) : undefined;
  if (parsed?.protocol === "file:") return new DirectorySink(resolve(fileURLToPath(`file://${parsed.pathname}`)), deps);
  if (parsed?.protocol !== "s3:") throw new CodedError("bad_config", "backup.go_cloud_url is neither a directory nor an s3:// URL");
  const prefix = parsed.searchParams.get("prefix") ?? "";
  const store = await openForeignBucket(bucketUrl(parsed), deps).catch((cause: unknown) => {
    if (!CodedError.is(cause, "bad_config")) throw cause;
    throw new CodedError("bad_config", "backup.go_cloud_url has an invalid bucket name, endpoint or user", {}, { cause });
  });
  return new BucketSink({ prefix, tempDir }, store);
}

/** The same bucket in the syntax of `object_storage.url`. Gitaly ignores the path. */
function bucketUrl(given: URL): URL {
  const parameters = given.searchParams;
  const name = [...parameters.keys()].find((one) => !knownParameters.has(one));
  // Some of them ask for encryption or for another account, and must not be ignored.
  if (name !== undefined) throw new CodedError("bad_config", `backup.go_cloud_url has the unsupported parameter ${name}`);
  const isOn = (names: readonly string[]) => names.some((one) => /^(?:1|t|true)$/i.test(parameters.get(one) ?? ""));
  const url = new URL(given);
  url.pathname = "";
  url.search = "";
  const [region, endpoint] = [parameters.get("region"), parameters.get("endpoint")];
  if (region) url.searchParams.set("region", region);
  if (endpoint)
    url.searchParams.set("endpoint", endpoint.includes("://") ? endpoint : `${isOn(plainHttp) ? "http" : "https"}://${endpoint}`);
  url.searchParams.set("forcePathStyle", String(isOn(pathStyle)));
  return url;
}
