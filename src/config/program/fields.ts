import { formatHostPort, type HostPort } from "../addresses.ts";
import type { JoinAddress } from "../config.ts";
import type { KeySpec } from "../key-spec.ts";
import { type KeyName, keys } from "../keys.ts";

/** The field of each key that does not follow the rule of {@link fieldOf}. Null if the key has no field of its own. */
const irregular: Partial<Record<KeyName, string | null>> = {
  listen_addr: "grpc",
  tls_listen_addr: "grpcOverTls",
  http_addr: "http",
  https_addr: "https",
  prometheus_listen_addr: "prometheus",
  advertise_grpc_port: "advertisePorts.grpc",
  advertise_http_port: "advertisePorts.http",
  advertise_gossip_port: "advertisePorts.gossip",
  "auth.token_file": null,
  "auth.second_token_file": null,
  storage: "storages",
  "cluster.enabled": null,
  "cluster.join_addrs": "joinAddrs",
  "cluster.gossip_addr": "gossip",
  "cluster.gossip_port": null,
  "cluster.warm_up_timeout": "cluster.warmUp.timeoutMs",
  "cluster.warm_up_max_bytes": "cluster.warmUp.maxBytes",
  "cluster.warm_up_rate": "cluster.warmUp.bytesPerSecond",
  "cluster.warm_up_parallel": "cluster.warmUp.maxParallel",
  "cluster.hot_reads": "cluster.heat.hotReads",
  "cluster.hot_replicas": "cluster.heat.maxReplicas",
  "database.url": "database.url",
  "database.replicas": "database.replicas",
  "database.max_replication_difference": "database.balancer.maxReplicationDifferenceBytes",
  "database.overload.fleet_wide": "database.fleetWide",
  "database.sticking.store": "database.sticking.store",
  "database.sticking.redis_url": "database.sticking.redisUrl",
  "database.sticking.secret": "database.sticking.secrets",
  "database.discovery.monitor_formation": "database.discovery.formation",
  "database.discovery.monitor_group": "database.discovery.groupId",
  "database.discovery.patroni_endpoints": "database.discovery.endpoints",
  "database.discovery.disconnect_timeout": "database.balancer.disconnectTimeoutMs",
  "hooks.pre_receive_url": "hooks.urls.pre-receive",
  "hooks.update_url": "hooks.urls.update",
  "hooks.post_receive_url": "hooks.urls.post-receive",
  "gitlab-shell.dir": null,
  "gitlab.http-settings.read_timeout": "gitlab.readTimeoutMs",
  "git.max_push_bytes": "git.maxPackBytes",
  "git.max_object_bytes": "git.maxNewObjectBytes",
  "git.max_processes": "git.maxChildren",
  "git.max_process_wait": "git.maxWaitMs",
  "git.config": null,
  "http.auth": "httpAccess.auth.method",
  "http.password_file": "httpAccess.auth.passwordFile",
  concurrency: null,
  rate_limiting: null,
  "pack_objects_limiting.max_concurrency": "limits.packObjects.limit",
  "logging.format": null,
};

/** Tables whose keys map to an object of another name. The first match wins. */
const prefixes: readonly (readonly [key: string, field: string])[] = [
  ["cgroups.", "git.cgroups."],
  ["database.discovery.rds_", "database.discovery."],
  ["database.discovery.", "database.discovery."],
  ["database.role_endpoints.", "database.roleEndpoints."],
  ["database.", "database.balancer."],
  ["gitlab.http-settings.", "gitlab."],
  ["http.webhook_", "httpAccess.auth."],
  ["http.", "httpAccess."],
  ["pack_objects_limiting.", "limits.packObjects."],
];

/** Keys whose field is "" if they are not set. */
const emptyIfUnset: readonly KeyName[] = ["cluster.zone", "cluster.label", "gitlab.relative_url_root"];

/** The field of `Config` that holds a key's value, with dots: the key in camel case, and `Ms` after a duration. */
export function fieldOf(key: KeyName): string | undefined {
  const listed = irregular[key];
  if (listed !== undefined) return listed ?? undefined;
  const [from, to] = prefixes.find(([prefix]) => key.startsWith(prefix)) ?? ["", ""];
  const name = `${to}${key.slice(from.length)}`.replaceAll(/_(.)/g, (_all, letter: string) => letter.toUpperCase());
  return keys[key].kind === "duration" ? `${name}Ms` : name;
}

/**
 * A field's value as it would be written in the file. Undefined if it means "not set". A value of a wrong type is left for the key's
 * schema.
 */
export function rawValueOf(key: KeyName, value: unknown): unknown {
  const spec = keys[key] as KeySpec;
  if (spec.default === undefined && (value === Number.POSITIVE_INFINITY || (value === "" && emptyIfUnset.includes(key)))) return undefined;
  if (spec.kind === "duration" && typeof value === "number") return `${value}ms`;
  if (spec.kind === "address" && isTable(value)) return addressText(spec, value);
  if (key === "cluster.join_addrs" && Array.isArray(value)) return value.map(peerText);
  if (key === "gitlab.http-settings.read_timeout" && typeof value === "number") return value / 1000;
  if (key === "tls.min_version" && typeof value === "string") return value.replace("TLSv", "TLS ");
  return value;
}

/** Whether `value` is an object literal, and not a list or an instance of a class. */
export function isTable(value: unknown): value is Readonly<Record<string, unknown>> {
  if (typeof value !== "object" || value === null) return false;
  const prototype: unknown = Object.getPrototypeOf(value);
  return prototype === null || Object.getPrototypeOf(prototype) === null;
}

function addressText(spec: KeySpec, given: Partial<HostPort>): string {
  const fallback: Partial<HostPort> = typeof spec.default === "string" ? (spec.schema.parse(spec.default) as HostPort) : {};
  return formatHostPort({ host: String(given.host ?? fallback.host ?? "127.0.0.1"), port: given.port ?? fallback.port ?? Number.NaN });
}

function peerText(peer: unknown): unknown {
  if (!isTable(peer)) return peer;
  const { scheme, host, port } = peer as Partial<JoinAddress>;
  return `${scheme}://${formatHostPort({ host: String(host ?? ""), port: Number(port) })}`;
}
