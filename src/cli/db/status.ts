import { hostPortOf, splitHostPort } from "../../base/index.ts";
import type { DatabaseServer__Output } from "../../proto/gen/gitaly_gossip/v1/DatabaseServer.ts";
import type { CliContext } from "../context.ts";
import { formatBytes, formatJson, formatSeconds, formatTable } from "../output.ts";
import { type AddrOptions, withClient } from "../with-client.ts";

const noWalPosition =
  "no_wal_position: the server rejects the WAL functions, so lag is unknown and reads that must see a write use the primary";

/** Prints the database servers as the queried node sees them. Returns 1 if none of them is the primary. */
export async function runDbStatus(options: AddrOptions, context: CliContext): Promise<number> {
  const { servers, discoveryAgeSeconds: age } = await withClient(options, context, (client, signal) =>
    client.cluster.databaseStatus({}, { signal }),
  );
  const primary = servers.find(({ role }) => role === "primary");
  const others = servers.filter((server) => server !== primary);
  const { io } = context;
  if (options.json) {
    const json = { primary: primary ? toJson(primary) : null, replicas: others.map(toJson), discovery_age_seconds: age ?? null };
    io.stdout(formatJson(json));
  } else {
    io.stdout(formatTable(["SERVER", "ROLE", "USABLE", "REASON", "BEHIND", "AGE", "POSITION"], servers.map(row)));
    if (servers.some(({ reason }) => reason === "no_wal_position")) io.stdout(`\n${noWalPosition}\n`);
    if (age !== undefined) io.stdout(`\nlist of servers: ${formatSeconds(age)} old\n`);
  }
  return primary ? 0 : 1;
}

function toJson(server: DatabaseServer__Output) {
  const address = hostPortOf(server.host);
  const { host, port } = splitHostPort(address) ?? { host: server.host, port: 0 };
  return {
    host,
    port,
    ...(address === server.host ? {} : { name: server.host }),
    role: server.role,
    usable: server.usable,
    reason: server.reason,
    lag_bytes: server.lagBytes === undefined ? null : Number(server.lagBytes),
    lag_seconds: server.lagSeconds ?? null,
    position: server.position === "" ? null : server.position,
    in_recovery: server.inRecovery ?? null,
    read_only: server.readOnly ?? null,
  };
}

function row(server: DatabaseServer__Output): string[] {
  const { host, role, usable, reason, lagBytes, lagSeconds, position } = server;
  const age = lagSeconds === undefined ? "" : formatSeconds(lagSeconds);
  return [host, role, usable ? "yes" : "no", reason, lagBytes === undefined ? "" : formatBytes(Number(lagBytes)), age, position];
}
