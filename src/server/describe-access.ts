import { CodedError, hostPort } from "../base/index.ts";
import { type Config, isLoopback, type ListenAddress } from "../config/index.ts";
import { readPasswords } from "../policy/auth/index.ts";

/** Describes who can do what through one kind of listener. */
interface Access {
  readonly name: string;
  readonly message: string;
}

/** Describes who can use the listeners of a node with this configuration, except the one for plain HTTP. */
export function describeAccess(config: Config): readonly Access[] {
  const { gossip, prometheus, storages, cluster } = config;
  const isEncrypted = cluster.encryptionKeys.length > 0 && cluster.encryption === "required";
  const key = isEncrypted ? "has a key of cluster.encryption_keys" : undefined;
  return [
    ...describeGrpc(config).map((message) => ({ name: "grpc_access", message })),
    ...describeHttps(config).map((message) => ({ name: "https_access", message })),
    ...(storages.length === 0
      ? [{ name: "gossip_access", message: `gossip on ${describePrincipals(gossip, key)} may join the cluster` }]
      : []),
    ...(prometheus ? [{ name: "metrics_access", message: `metrics on ${describePrincipals(prometheus, undefined)} may read them` }] : []),
  ];
}

/** Formats the address and who may use it. `condition` is the credential that they also need. */
function describePrincipals({ host, port }: ListenAddress, condition: string | undefined): string {
  const [principals, link] = isLoopback(host) ? ["every user of this machine", "who"] : ["anyone who reaches the port", "and"];
  return `${hostPort(host, port)}: ${principals}${condition === undefined ? "" : ` ${link} ${condition}`}`;
}

function describeGrpc({ grpc, grpcOverTls, socketPath, tls, auth }: Config): string[] {
  const found: string[] = [];
  const credential = auth.token !== undefined && !auth.transitioning ? "knows auth.token" : undefined;
  const rights = "may read, write and remove every repository";
  if (grpc) found.push(`gRPC on ${describePrincipals(grpc, credential)} ${rights}${isLoopback(grpc.host) ? "" : grpcRisk(auth)}`);
  if (grpcOverTls) {
    const certificate = tls.clientCaPath === undefined ? [] : ["has a certificate from tls.client_ca_path"];
    const credentials = [...(credential === undefined ? [] : [credential]), ...certificate];
    const risk = credentials.length === 0 && !isLoopback(grpcOverTls.host) ? grpcRisk(auth) : "";
    found.push(`gRPC over TLS on ${describePrincipals(grpcOverTls, credentials.join(" and ") || undefined)} ${rights}${risk}`);
  }
  if (socketPath !== undefined)
    found.push(`gRPC on ${socketPath}: whoever may open the socket${credential ? ` and ${credential}` : ""} ${rights}`);
  return found;
}

function describeHttps({ https, httpAccess }: Config): string[] {
  if (!https) return [];
  if (httpAccess.auth === undefined)
    return [`git over HTTPS on ${describePrincipals(https, undefined)} may read and write every repository`];
  return [`git over HTTPS on ${hostPort(https.host, https.port)} is open to those who may use it over HTTP`];
}

function grpcRisk({ token, transitioning }: Config["auth"]): string {
  if (token === undefined) return "";
  if (transitioning) return ", because auth.transitioning lets callers in without auth.token";
  return "; whoever can read the traffic sees it all and can replay a caller's token for 30 seconds, so keep listen_addr on loopback and use tls_listen_addr";
}

/** Describes who can read and write over HTTP. Errors: `bad_config` if the password file cannot be read or has invalid lines. */
export async function describeHttpAccess({ http, httpAccess }: Config): Promise<string> {
  const { auth, tokenKeys } = httpAccess;
  if (auth === undefined) return `git over HTTP on ${describePrincipals(http, undefined)} may read and write every repository`;
  const tokens = tokenKeys.length > 0 ? ", whoever has a token only its repository" : "";
  const risk = isLoopback(http.host)
    ? ""
    : "; passwords are sent in plaintext, so keep http_addr on loopback and use https_addr, or use a proxy with TLS";
  if (auth.method === "token") {
    const advice = 'this secret also opens gRPC, so give people tokens or http.auth = "basic" instead';
    return `git over HTTP on ${describePrincipals(http, "knows auth.token")} may read and write every repository${tokens}; ${advice}${risk}`;
  }
  const principals =
    auth.method === "basic" ? `${await usersOf(auth.passwordFile)} may read and write every repository` : describeWebhook(auth);
  return `git over HTTP on ${hostPort(http.host, http.port)}: ${principals}${tokens}${risk}`;
}

/** Describes the users of a password file. Errors: `bad_config` if it cannot be read or has invalid lines. */
export async function usersOf(passwordFile: string): Promise<string> {
  const { hashes, badLines } = await readPasswords(passwordFile);
  if (badLines.length > 0) {
    const lines = badLines.slice(0, 10).join(", ");
    throw new CodedError("bad_config", `${passwordFile}: line ${lines} lets nobody in; make it with htpasswd -B`);
  }
  return `${hashes.size} ${hashes.size === 1 ? "user" : "users"} of ${passwordFile}`;
}

function describeWebhook({ url, secret }: { readonly url: string; readonly secret: string | undefined }): string {
  const { protocol, hostname, origin } = new URL(url);
  const isPlaintext = protocol === "http:" && !isLoopback(hostname.replace(/^\[|\]$/g, ""));
  const risks = [
    ...(isPlaintext ? ["gets passwords without TLS"] : []),
    ...(secret === undefined ? ["cannot tell the node from others without http.webhook_secret"] : []),
  ];
  return `the webhook at ${origin} decides who may read and write${risks.length > 0 ? ` (it ${risks.join(", and ")})` : ""}`;
}
