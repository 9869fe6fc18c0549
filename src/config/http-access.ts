import type { HttpAuth } from "../policy/auth/index.ts";
import type { Config } from "./config.ts";
import type { KeyName, ValueOf, Values } from "./keys.ts";
import type { Merged } from "./merge.ts";
import type { Problem } from "./problems.ts";

type ValueIfSet = <K extends KeyName>(key: K) => Values[K] | undefined;

/** The effective HTTP authentication method. The gRPC token also protects HTTP once it is enforced. */
export function httpAuthMethodOf(value: ValueIfSet): Exclude<Values["http.auth"], undefined> {
  return value("http.auth") ?? (value("auth.token") !== undefined && value("auth.transitioning") !== true ? "token" : "none");
}

/** The HTTP access settings. `passwordFile` is the absolute path. */
export function httpAccessConfig(value: ValueOf, passwordFile: string | undefined): Config["httpAccess"] {
  return {
    auth: httpAuth(value, passwordFile),
    isSuspended: (value("http.auth") === undefined && value("auth.token") !== undefined && value("auth.transitioning")) || undefined,
    tokenKeys: value("http.token_keys"),
    names: value("http.names"),
    trustedProxies: value("http.trusted_proxies"),
    publicUrl: value("http.public_url"),
  };
}

function httpAuth(value: ValueOf, passwordFile = ""): HttpAuth | undefined {
  const method = httpAuthMethodOf(value);
  if (method === "none") return undefined;
  if (method === "token") return { method, secret: value("auth.token") ?? "" };
  if (method === "basic") return { method, passwordFile };
  return {
    method,
    url: value("http.webhook_url") ?? "",
    secret: value("http.webhook_secret"),
    timeoutMs: value("http.webhook_timeout"),
    graceMs: value("http.webhook_grace"),
  };
}

/** The key that each method requires, and the keys that only one method uses. */
const requiredKeyByMethod = { token: "auth.token", basic: "http.password_file", webhook: "http.webhook_url" } as const;
const methodByKey = { "http.password_file": "basic", "http.webhook_url": "webhook", "http.webhook_secret": "webhook" } as const;

/** Finds authentication settings that are incomplete or have no effect. `problemAt` creates a problem at the location of a key. */
export function httpAccessProblems({ settings }: Merged, problemAt: (key: KeyName, message: string) => Problem): Problem[] {
  const value: ValueIfSet = <K extends KeyName>(key: K) => settings.get(key)?.value as Values[K] | undefined;
  const method = httpAuthMethodOf(value);
  const needed = method === "none" ? undefined : requiredKeyByMethod[method];
  const problems = Object.entries(methodByKey)
    .filter(([key, keyMethod]) => settings.has(key as KeyName) && keyMethod !== method)
    .map(([key, keyMethod]) => problemAt(key as KeyName, `needs http.auth = "${keyMethod}"`));
  if (needed !== undefined && !settings.has(needed)) problems.push(problemAt("http.auth", `needs ${needed}`));
  if (method === "none" && (value("http.token_keys") ?? []).length > 0)
    problems.push(problemAt("http.token_keys", "needs http.auth, without which anyone may read and write"));
  return problems;
}
