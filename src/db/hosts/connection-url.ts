import { CodedError, decodeUrlPart, hostPort, standardPostgresUrl } from "../../base/index.ts";

/** Address of a server. `url` contains the password and is passed only to the driver. */
export interface ServerAddress {
  readonly url: string;
  /** HOST:PORT, without credentials. Longer if servers share that: see `withDistinctNames`. */
  readonly name: string;
  readonly database: string;
  /** Equal for URLs that lead to the same sessions. A pooler or proxy may route by database, user or `options`. */
  readonly identity: string;
  /** The part of the identity that is not HOST:PORT. */
  readonly login: string;
}

/** Which of several servers to use, as in libpq. */
type TargetSessionAttrs = (typeof targets)[number];

/** A parsed connection URL: one or several servers, which differ only in their address. */
export interface ConnectionTarget {
  readonly servers: readonly ServerAddress[];
  /** Default "any". */
  readonly target: TargetSessionAttrs;
}

const targets = ["any", "read-write", "read-only", "primary", "standby", "prefer-standby"] as const;
const maxServers = 256;

/**
 * Parses `postgres://USER:PASSWORD@HOST:PORT,HOST:PORT/DATABASE?target_session_attrs=…`. Errors: `bad_config`, without
 * the text, which may contain a password.
 */
export function parseConnectionUrl(text: string, key: string): ConnectionTarget {
  const [, scheme, authority, rest] = /^([a-z]+:\/\/)([^/?#]*)(.*)$/s.exec(typeof text === "string" ? standardPostgresUrl(text) : "") ?? [];
  if (scheme === undefined || authority === undefined || rest === undefined) throw notAUrl(key);
  const at = authority.lastIndexOf("@") + 1;
  const hosts = authority.slice(at).split(",");
  if (hosts.length > maxServers) throw new CodedError("bad_config", "too many servers in one URL", { key, maxServers });
  let target: string | null = null;
  const servers = hosts.map((host) => {
    const url = parseUrl(`${scheme}${authority.slice(0, at)}${host}${rest}`, key);
    if (hosts.length > 1 && host === "") throw notAUrl(key);
    target = url.searchParams.get("target_session_attrs");
    if (url.searchParams.has("target_session_attrs")) url.searchParams.delete("target_session_attrs");
    return addressOf(url, key);
  });
  const found = targets.find((one) => one === (target ?? "any"));
  if (!found) throw new CodedError("bad_config", "unknown target_session_attrs", { key, allowed: targets });
  return { servers: distinctByName(servers), target: found };
}

/**
 * Parses the URL of one server. `text` may also be `HOST` or `HOST:PORT`; the missing parts then come from `like`.
 * Errors: `bad_config`, as above.
 */
export function parseServerAddress(text: string, key: string, like?: ServerAddress): ServerAddress {
  if (standardPostgresUrl(text).includes("://") || !like) {
    const { servers } = parseConnectionUrl(text, key);
    const [server] = servers;
    if (!server || servers.length > 1)
      throw new CodedError("bad_config", "a URL must name one server; list several servers as several URLs", { key });
    return server;
  }
  const url = new URL(like.url);
  const parsed = parseUrl(`postgres://${text}`, key);
  if (parsed.pathname !== "" || parsed.username !== "" || parsed.hostname === "") throw notAUrl(key);
  const port = parsed.port || url.searchParams.get("port") || url.port;
  // For the driver these parameters take precedence over the URL's host and port.
  for (const name of ["host", "port"]) if (url.searchParams.has(name)) url.searchParams.delete(name);
  url.hostname = parsed.hostname;
  url.port = port;
  return addressOf(url, key);
}

function parseUrl(text: string, key: string): URL {
  try {
    return new URL(text);
  } catch {
    throw notAUrl(key);
  }
}

function addressOf(url: URL, key: string): ServerAddress {
  if (url.protocol !== "postgres:" && url.protocol !== "postgresql:") {
    throw new CodedError("bad_config", "a PostgreSQL connection URL must start with postgres://", { key, protocol: url.protocol });
  }
  // The driver's order of precedence.
  const setting = (name: string, inUrl: string) =>
    url.searchParams.get(name) || decodeUrlPart(inUrl) || process.env[`PG${name.toUpperCase()}`];
  const host = setting("host", url.hostname.replace(/^\[|\]$/g, "")) || "localhost";
  if (host.includes(","))
    throw new CodedError("bad_config", "several servers must stand before the database's name: //HOST:PORT,HOST:PORT/", { key });
  const port = Number.parseInt(setting("port", url.port) || "5432", 10);
  if (!(port >= 0 && port <= 65_535)) throw notAUrl(key);
  const name = hostPort(host, port);
  const user = setting("user", url.username) ?? "";
  const database = decodeUrlPart(url.pathname.slice(1)) || process.env["PGDATABASE"] || "";
  const login = JSON.stringify([user, database || user, setting("options", "") ?? ""]);
  return { url: url.href, name, database, login, identity: `${name} ${login}` };
}

function distinctByName(servers: readonly ServerAddress[]): ServerAddress[] {
  return [...new Map(servers.map((server) => [server.name, server])).values()];
}

function notAUrl(key: string): CodedError {
  return new CodedError("bad_config", "not a PostgreSQL connection URL: postgres://USER@HOST:PORT/DATABASE", { key });
}
