import { CodedError, hostPort } from "../base/index.ts";
import { type Config, isLoopback } from "../config/index.ts";
import { readPasswords } from "../policy/auth/index.ts";
import { describePrincipals } from "./describe-access.ts";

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

async function usersOf(passwordFile: string): Promise<string> {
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
