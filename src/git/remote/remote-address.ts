import { isIP } from "node:net";
import { CodedError } from "../../base/index.ts";

/** Another git server, as a request names it. Empty strings count as absent. */
export interface Remote {
  /** HTTP, HTTPS, git or SSH. It may contain a user name and a password. */
  readonly url: string;
  /** The value of the HTTP header `Authorization`. */
  readonly authorization?: string;
  /** The IP address to connect to instead of resolving the host name, which the caller has vetted. */
  readonly resolvedAddress?: string;
  readonly sshKey?: string;
  readonly knownHosts?: string;
}

/** How git reaches a remote. */
export interface RemoteAddress {
  /** For git's environment. It holds the credentials, so it must reach neither argv nor a log. */
  readonly config: Readonly<Record<string, string>>;
  /** Options for ssh; undefined for other protocols. */
  readonly sshOptions: readonly string[] | undefined;
}

const defaultPorts: Readonly<Partial<Record<string, string>>> = { http: "80", https: "443", git: "9418", ssh: "22" };
const hostPattern = /^(?:\w[\w.-]*|\[[\da-f:.]+\])$/i;
const scpLike = /^(?:(\w[\w.+-]*)@)?(\w[\w.-]*):(?![:-]|\/\/)(.+)$/;

/** Checks a remote. Local paths and remote helpers such as `ext::` are refused. Errors: `invalid_argument`. */
export function remoteAddress({ url, authorization = "", resolvedAddress = "" }: Remote): RemoteAddress {
  if (url.length > 8192 || /\p{Cc}/u.test(url + authorization)) throw invalid("the remote's URL or authorization header is malformed");
  if (resolvedAddress !== "" && (isIP(resolvedAddress) === 0 || resolvedAddress.includes("%"))) {
    throw invalid("resolved address has invalid IPv4/IPv6 address");
  }
  const scpHost = scpLike.exec(url)?.[2];
  if (scpHost !== undefined) return { config: allowing("ssh", url), sshOptions: sshOptionsFor(scpHost, resolvedAddress) };
  const parsed = /^[a-z]+:\/\//.test(url) && URL.canParse(url) ? new URL(url) : undefined;
  const protocol = parsed?.protocol.slice(0, -1) ?? "";
  const port = parsed?.port || defaultPorts[protocol];
  if (!parsed || !Object.hasOwn(defaultPorts, protocol) || !hostPattern.test(parsed.hostname) || parsed.username.startsWith("-")) {
    throw invalid("the remote's URL must be an HTTP, HTTPS, git or SSH URL");
  }
  const { hostname, username, password } = parsed;
  parsed.password = "";
  if (protocol === "ssh") {
    const alias = port === "22" ? hostname : `[${hostname.replace(/^\[|\]$/g, "")}]:${port}`;
    return { config: allowing(protocol, parsed.href), sshOptions: sshOptionsFor(alias, resolvedAddress) };
  }
  parsed.username = "";
  const address = isIP(resolvedAddress) === 6 ? `[${resolvedAddress}]` : resolvedAddress;
  if (protocol === "git" && address !== "") parsed.hostname = address;
  const header = username + password === "" ? authorization : basicAuthorization(username, password);
  const config = {
    ...allowing(protocol, parsed.href),
    ...(header !== "" && { "http.extraHeader": `Authorization: ${header}` }),
    ...(address !== "" && { "http.curloptResolve": `${hostname}:${port}:${address}` }),
  };
  return { config, sshOptions: undefined };
}

function allowing(protocol: string, url: string): Readonly<Record<string, string>> {
  return { [`protocol.${protocol}.allow`]: "always", "remote.origin.url": url };
}

/** The host key is looked up under the host's name, also if ssh connects to a given address. */
function sshOptionsFor(knownAs: string, resolvedAddress: string): readonly string[] {
  return resolvedAddress === "" ? [] : [`HostName=${resolvedAddress}`, `HostKeyAlias=${knownAs}`];
}

function basicAuthorization(username: string, password: string): string {
  const escaped = `${username}:${password}`;
  const bytes = escaped.replaceAll(/%([\da-f]{2})/gi, (_, hex: string) => String.fromCharCode(Number.parseInt(hex, 16)));
  return `Basic ${Buffer.from(bytes, "latin1").toString("base64")}`;
}

/** The error never repeats the URL, which may contain a password. */
function invalid(problem: string): CodedError {
  return new CodedError("invalid_argument", problem);
}
