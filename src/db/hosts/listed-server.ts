import { CodedError, hostPort, hostPortOf } from "../../base/index.ts";
import { type ConnectionTarget, parseConnectionUrl, parseServerAddress, type ServerAddress } from "./connection-url.ts";

/** A server that the configuration or discovery names. */
export interface ListedServer {
  readonly address: ServerAddress;
  /** Role according to the configuration or discovery. A hint until the server itself has answered. */
  readonly hint: "primary" | "replica" | undefined;
  /** Role according to a discovery source that controls failovers. While it names a primary, no other server becomes primary. */
  readonly verdict: "primary" | "replica" | undefined;
  /** Whether it may become primary. */
  readonly mayWrite: boolean;
  /** When it serves reads: never, only while it is a replica, or always. */
  readonly reads: "never" | "as_replica" | "always";
}

/** A server that discovery has found. */
export interface FoundServer {
  readonly host: string;
  readonly port: number;
  readonly role?: "primary" | "replica";
}

/** Maximum number of servers of one load balancer. */
const maxServers = 256;

/**
 * Parses the configured servers. `primary` may be a URL of several servers; `replicas` are URLs, `HOST` or `HOST:PORT`.
 * Errors: `bad_config`.
 */
export function listServers(primary: string, replicas: readonly string[]): readonly ListedServer[] {
  const target = parseConnectionUrl(primary, "primary");
  const like = target.servers[0];
  const listed = new Map(ofTarget(target).map((server) => [server.address.identity, server]));
  replicas.forEach((text, i) => {
    const address = parseServerAddress(text, `replicas[${i}]`, like);
    const known = listed.get(address.identity);
    listed.set(
      address.identity,
      known
        ? { ...known, reads: known.hint === "primary" ? "always" : "as_replica" }
        : {
            address,
            hint: "replica",
            verdict: undefined,
            mayWrite: target.target !== "standby" && target.target !== "read-only",
            reads: "as_replica",
          },
    );
  });
  if (listed.size > maxServers) throw new CodedError("bad_config", "too many database servers", { servers: listed.size, maxServers });
  const servers = [...listed.values()];
  const named = withDistinctNames(servers.map(({ address }) => address));
  return servers.map((server, i) => ({ ...server, address: named[i] as ServerAddress }));
}

/** Names of the configured servers, as in `status`. Errors: `bad_config`. */
export function serverNames(primary: string, replicas: readonly string[]): readonly string[] {
  return listServers(primary, replicas).map(({ address }) => address.name);
}

/**
 * Adds the servers that discovery has found to the configured ones, which always stay. `authoritative`: the source
 * controls failovers, so its roles are binding; otherwise they are hints. Servers beyond the maximum are ignored.
 */
export function addFound(
  configured: readonly ListedServer[],
  found: readonly FoundServer[],
  { authoritative }: { authoritative: boolean },
): readonly ListedServer[] {
  const like = configured[0]?.address;
  if (!like) return [];
  const listed = new Map(configured.map((server) => [server.address.name, server]));
  for (const { host, port, role } of found) {
    const address = parseServerAddress(hostPort(host, port), "discovery", like);
    const verdict = authoritative ? role : undefined;
    const known = [...listed].filter(([name]) => hostPortOf(name) === address.name);
    for (const [name, server] of known) listed.set(name, { ...server, verdict });
    if (known.length === 0 && listed.size < maxServers)
      listed.set(address.name, { address, hint: role ?? "replica", verdict, mayWrite: true, reads: "as_replica" });
  }
  return [...listed.values()];
}

function ofTarget({ servers, target }: ConnectionTarget): ListedServer[] {
  const onlyStandbys = target === "standby" || target === "read-only";
  const onlyPrimary = target === "primary" || target === "read-write";
  const hint = onlyStandbys ? "replica" : servers.length === 1 ? "primary" : undefined;
  return servers.map((address) => ({
    address,
    hint,
    verdict: undefined,
    mayWrite: !onlyStandbys,
    reads: onlyPrimary ? "never" : "as_replica",
  }));
}

/**
 * Gives distinct names to addresses that share HOST:PORT, as behind one pooler: `HOST:PORT/DATABASE`, with `#2`, `#3`
 * and so on if they share the database too. Names contain no user, since they appear in metrics.
 */
function withDistinctNames(addresses: readonly ServerAddress[]): readonly ServerAddress[] {
  const uses = new Map<string, number>();
  return addresses.map((address) => {
    if (!addresses.some((other) => other !== address && other.name === address.name)) return address;
    const name = `${address.name}/${encodeURIComponent(address.database)}`;
    const count = (uses.get(name) ?? 0) + 1;
    uses.set(name, count);
    return { ...address, name: count === 1 ? name : `${name}#${count}` };
  });
}
