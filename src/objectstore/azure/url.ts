import { badUrl, checkParameters, parseFlag, parsePrefix } from "../common/bucket-url.ts";
import type { Environment } from "../common/store-proxy.ts";

/** How to reach and authenticate to a storage account. `endpoint` is its URL without a trailing slash. */
export type AzureAccount =
  | { readonly kind: "connection string"; readonly connectionString: string }
  | { readonly kind: "key"; readonly endpoint: string; readonly name: string; readonly key: string }
  | { readonly kind: "sas"; readonly endpoint: string; readonly token: string }
  | { readonly kind: "identity"; readonly endpoint: string; readonly name: string };

/** A parsed `azblob://` URL. */
export interface AzureLocation {
  readonly container: string;
  /** "" or a key prefix that ends in "/". */
  readonly prefix: string;
  readonly account: AzureAccount;
  /** Whether another program chooses the keys, so that the rules of `ObjectStore` for them do not apply. Default false. */
  readonly isForeign?: boolean;
  /** The account's endpoint in URLs that clients get, if it differs. */
  readonly publicEndpoint?: string | undefined;
}

/**
 * Reads `azblob://[ACCOUNT:KEY@]CONTAINER/PREFIX?storage_account=…&domain=…&protocol=…&localemu=…`, with defaults from the variables that
 * the Go CDK reads. Errors: `bad_config`, without secrets.
 */
export function parseAzureUrl(url: URL, env: Environment): AzureLocation {
  if (!/^[a-z0-9][a-z0-9-]{2,62}$/.test(url.host)) {
    throw badUrl(
      "object_storage.url names no container (azblob://CONTAINER/PREFIX; a name has 3 to 63 lowercase letters, digits and hyphens)",
    );
  }
  if (url.searchParams.has("sig")) throw badUrl("object_storage.url has a SAS token; put it in AZURE_STORAGE_SAS_TOKEN");
  checkParameters(url, ["storage_account", "domain", "protocol", "localemu"]);
  return { container: url.host, prefix: parsePrefix(url), account: accountOf(url, env) };
}

function accountOf(url: URL, env: Environment): AzureAccount {
  if ((url.username === "") !== (url.password === "")) throw badUrl("object_storage.url has only half of its credentials");
  const nameInUrl = url.searchParams.get("storage_account") || url.username;
  const key = url.password === "" ? env["AZURE_STORAGE_KEY"] : decodeKey(url.password);
  const token = env["AZURE_STORAGE_SAS_TOKEN"];
  const connectionString = env["AZURE_STORAGE_CONNECTION_STRING"];
  if (!key && !token && connectionString && isForAccount(connectionString, nameInUrl))
    return { kind: "connection string", connectionString };
  const name = nameInUrl || env["AZURE_STORAGE_ACCOUNT"] || "";
  if (!/^[a-z0-9]{3,24}$/.test(name)) {
    throw badUrl("object_storage.url names no storage account (3 to 24 lowercase letters and digits); add ?storage_account=NAME");
  }
  const endpoint = endpointOf(name, url, env);
  if (key) return { kind: "key", endpoint, name, key };
  return token ? { kind: "sas", endpoint, token: token.replace(/^\?/, "") } : { kind: "identity", endpoint, name };
}

/** A connection string has its own endpoint, so it must not redirect a URL that names another account. */
function isForAccount(connectionString: string, name: string): boolean {
  if (name === "") return true;
  if (connectionString.startsWith("UseDevelopmentStorage=true")) return name === "devstoreaccount1";
  const settings = connectionString.split(";").filter((setting) => /^\s*(AccountName|BlobEndpoint)=/.test(setting));
  return settings.some(
    (setting) => /=(?:https?:\/\/)?([^./]*)/.exec(setting)?.[1] === name || setting.replace(/\/$/, "").endsWith(`/${name}`),
  );
}

function endpointOf(name: string, url: URL, env: Environment): string {
  const domain = url.searchParams.get("domain") || env["AZURE_STORAGE_DOMAIN"] || "blob.core.windows.net";
  const protocol = url.searchParams.get("protocol") || env["AZURE_STORAGE_PROTOCOL"] || "https";
  if (protocol !== "http" && protocol !== "https") throw badUrl("object_storage.url: protocol is http or https");
  const isEmulator = parseFlag(url, "localemu") || /^(localhost|127\.0\.0\.1)(:|$)/.test(domain);
  const endpoint = isEmulator ? `${protocol}://${domain}/${name}` : `${protocol}://${name}.${domain}`;
  if (!/^[A-Za-z0-9.-]+(:\d+)?$/.test(domain)) throw badUrl("object_storage.url: domain is HOST or HOST:PORT");
  if (!URL.canParse(endpoint)) throw badUrl("object_storage.url: domain needs a valid port, and localemu=true if it is an IP address");
  return endpoint;
}

function decodeKey(text: string): string {
  const key = text.replace(/%(2B|2F|3D)/gi, decodeURIComponent);
  if (!/^[A-Za-z0-9+/]+=*$/.test(key)) throw badUrl("object_storage.url has an account key that is not Base64");
  return key;
}
