import { CodedError } from "../base/index.ts";
import type { Environment } from "../objectstore/index.ts";

/** A bucket in the syntax of `object_storage.url`, with the variables that its driver reads. */
export interface Bucket {
  readonly url: URL;
  readonly env: Environment;
}

/** How to read the URLs of one scheme. */
interface Scheme {
  /** Besides `prefix`. */
  readonly parameters: readonly string[];
  /** Returns the driver's parameters. Empty ones are left out. */
  readonly translate: (given: URLSearchParams, env: Environment) => Record<string, string | null | undefined>;
}

const pathStyle = ["use_path_style", "s3ForcePathStyle", "s3_force_path_style", "hostname_immutable"];
const plainHttp = ["disable_https", "disableSSL", "disable_ssl"];
/** These choose and tune Go's SDK. */
const sdkOptions = ["awssdk", "rate_limiter_capacity", "request_checksum_calculation", "response_checksum_validation"];

const schemes: Readonly<Record<string, Scheme>> = {
  "s3:": {
    parameters: ["region", "endpoint", ...pathStyle, ...plainHttp, ...sdkOptions],
    translate(given) {
      const isOn = (names: readonly string[]) => names.some((name) => isTrue(given.get(name)));
      const endpoint = withScheme(given.get("endpoint"), isOn(plainHttp) ? "http" : "https");
      return { region: given.get("region"), endpoint, forcePathStyle: String(isOn(pathStyle)) };
    },
  },
  "gs:": {
    // `access_id` and `private_key_path` are for signed URLs, which backups do not use.
    parameters: ["anonymous", "access_id", "private_key_path", "endpoint"],
    translate(given, env) {
      const emulator = withScheme(env["STORAGE_EMULATOR_HOST"], "http");
      const isAnonymous = emulator !== undefined || given.get("access_id") === "-" || flag(given, "anonymous") === true;
      return { endpoint: given.get("endpoint") ?? emulator, anonymous: String(isAnonymous) };
    },
  },
  "azblob:": {
    parameters: ["storage_account", "domain", "protocol", "localemu", "cdn"],
    translate(given, env) {
      if (flag(given, "cdn") ?? isTrue(env["AZURE_STORAGE_IS_CDN"])) throw badUrl("cannot use a CDN; remove cdn and AZURE_STORAGE_IS_CDN");
      const localemu = String(flag(given, "localemu") ?? isTrue(env["AZURE_STORAGE_IS_LOCAL_EMULATOR"]));
      return { storage_account: given.get("storage_account"), domain: given.get("domain"), protocol: given.get("protocol"), localemu };
    },
  },
};

/** Reads the URL of a bucket as the Go CDK does, which ignores the path. Errors: `bad_config`. */
export function bucketOf(given: URL | undefined, env: Environment): Bucket {
  const scheme = given && schemes[given.protocol];
  if (!given || !scheme) throw badUrl("is neither a directory nor an s3://, gs:// or azblob:// URL");
  const unknown = [...given.searchParams.keys()].find((name) => name !== "prefix" && !scheme.parameters.includes(name));
  // Some of them ask for encryption or for another account, and must not be ignored.
  if (unknown !== undefined) throw badUrl(`has the unsupported parameter ${unknown}`);
  const url = new URL(given);
  url.pathname = "";
  url.search = "";
  for (const [name, value] of Object.entries(scheme.translate(given.searchParams, env))) if (value) url.searchParams.set(name, value);
  const connectionString = env["AZURE_STORAGE_CONNECTION_STRING"] || env["AZURE_STORAGEBLOB_CONNECTIONSTRING"];
  return { url, env: { ...env, AZURE_STORAGE_CONNECTION_STRING: connectionString } };
}

function withScheme(endpoint: string | null | undefined, scheme: string): string | undefined {
  if (!endpoint) return undefined;
  return endpoint.includes("://") ? endpoint : `${scheme}://${endpoint}`;
}

function isTrue(value: string | null | undefined): boolean {
  return /^(?:1|t|true)$/i.test(value ?? "");
}

/** Undefined if the parameter is missing. */
function flag(given: URLSearchParams, name: string): boolean | undefined {
  const value = given.get(name);
  if (value === null) return undefined;
  if (!isTrue(value) && !/^(?:0|f|false)$/i.test(value)) throw badUrl(`takes ${name}=true or ${name}=false`);
  return isTrue(value);
}

function badUrl(problem: string): CodedError {
  return new CodedError("bad_config", `backup.go_cloud_url ${problem}`);
}
