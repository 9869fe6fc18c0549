import { resolve } from "node:path";
import { parseAddressParts } from "../base/index.ts";
import { gossipPresets } from "../gossip/index.ts";
import { formatHostPort, type HostPort, isLoopback } from "./addresses.ts";
import type { Config, ListenAddress } from "./config.ts";
import { databaseConfig } from "./database.ts";
import { discoveryProblems } from "./discovery.ts";
import { gitlabProblems, hooksConfig } from "./hooks.ts";
import { httpAccessConfig, httpAccessProblems } from "./http-access.ts";
import { type KeyName, keys, type ValueOf, type Values } from "./keys.ts";
import { gitConfig, limitsConfig } from "./limits.ts";
import { listenerAuth } from "./listener-auth.ts";
import { type ConfigInput, type Merged, mergeSources, sources } from "./merge.ts";
import { configError, type Problem } from "./problems.ts";
import { hasNoPlaintextPort, isStandalone, storageDirectories, storageProblems } from "./storages.ts";
import { tlsConfig, tlsProblems } from "./tls.ts";

type PathKey =
  | "data_dir"
  | "socket_path"
  | "ready_file"
  | "http.password_file"
  | "cache.dir"
  | "logging.dir"
  | "audit.file"
  | Parameters<Parameters<typeof tlsConfig>[1]>[0];

/** The configuration, and the settings that have no effect. */
export interface LoadedConfig extends Config {
  /** Keys and environment variables of Gitaly that have no effect here. The node logs a warning about them at start. */
  readonly ignored: readonly string[];
}

/**
 * Merges file, environment and flags (the later ones win) into one frozen value.
 *
 * Errors: `bad_config` or `not_built_yet`, with every problem of every source in the field `problems`.
 */
export function loadConfig(input: ConfigInput): LoadedConfig {
  return validatedConfig(mergeSources(input), input.cwd);
}

/** The configuration of merged sources. Errors: those of {@link loadConfig}. */
export function validatedConfig(merged: Merged, cwd: string): LoadedConfig {
  const config = merged.problems.length === 0 ? build(merged, cwd) : undefined;
  const problems = [...merged.problems, ...crossValidate(merged, cwd)];
  if (!config || problems.length > 0) throw configError(problems);
  return deepFreeze(config);
}

export function build(merged: Merged, cwd: string): LoadedConfig {
  const value = <K extends KeyName>(key: K) => merged.settings.get(key)?.value as Values[K];
  const path = (key: PathKey) => {
    const given = value(key);
    return given === undefined ? undefined : resolve(cwd, given);
  };
  return {
    nodeName: value("node_name"),
    dataDir: path("data_dir"),
    grpc: hasNoPlaintextPort(merged) ? undefined : listenerAddress(merged, "listen_addr"),
    grpcOverTls: listenerAddress(merged, "tls_listen_addr"),
    socketPath: path("socket_path"),
    http: listenerAddress(merged, "http_addr") as ListenAddress,
    https: listenerAddress(merged, "https_addr"),
    gossip: gossipAddress(merged),
    prometheus: listenerAddress(merged, "prometheus_listen_addr"),
    advertiseHost: value("advertise_host"),
    advertiseHttp: value("advertise_http"),
    advertisePorts: { grpc: value("advertise_grpc_port"), http: value("advertise_http_port"), gossip: value("advertise_gossip_port") },
    storages: storageDirectories(merged, cwd),
    joinAddrs: [...new Map(value("cluster.join_addrs").map((peer) => [`${peer.scheme}://${formatHostPort(peer)}`, peer])).values()],
    readyFile: path("ready_file"),
    processes: value("processes"),
    insecure: value("insecure"),
    auth: { token: value("auth.token"), secondToken: value("auth.second_token"), transitioning: value("auth.transitioning") },
    tls: tlsConfig(value, path),
    cluster: clusterConfig(value),
    objectStorage: {
      url: value("object_storage.url"),
      onOutage: value("object_storage.on_outage"),
      publicUrl: value("object_storage.public_url"),
    },
    storage: {
      retentionMs: value("storage.retention"),
      epochIntervalMs: value("storage.epoch_interval"),
      pendingTimeoutMs: value("storage.pending_timeout"),
      gcIntervalMs: value("storage.gc_interval"),
      fullPassIntervalMs: value("storage.full_pass_interval"),
      readLeases: value("storage.read_leases"),
      compactions: value("storage.compactions"),
      maxRecordFormat: value("storage.max_record_format"),
    },
    database: databaseConfig(value),
    catalog: { reconcileIntervalMs: value("catalog.reconcile_interval") },
    cache: {
      dir: path("cache.dir"),
      maxBytes: value("cache.max_bytes"),
      minFreeBytes: value("cache.min_free_bytes"),
      maxAnswerBytes: value("cache.max_answer_bytes"),
    },
    lfs: { signedUrls: value("lfs.signed_urls"), maxFileBytes: value("lfs.max_file_bytes") },
    httpAccess: httpAccessConfig(value, path("http.password_file")),
    git: gitConfig(value),
    limits: limitsConfig(value),
    audit: { file: path("audit.file"), log: value("audit.log") },
    ...hooksConfig(value, (given) => resolve(cwd, given)),
    routing: { unawareClients: value("routing.unaware_clients"), http: value("routing.http") },
    logging: { level: value("logging.level"), dir: path("logging.dir") },
    tracing: tracingConfig(value),
    backup: backupConfig(value("backup.go_cloud_url")),
    drainLingerMs: value("drain_linger"),
    gracefulRestartTimeoutMs: value("graceful_restart_timeout"),
    ignored: [...merged.ignored, ...(value("logging.format") === "text" ? ["logging.format"] : [])],
  };
}

function backupConfig(goCloudUrl: string | undefined): Config["backup"] {
  return goCloudUrl === undefined ? undefined : { goCloudUrl };
}

function tracingConfig(value: ValueOf): Config["tracing"] {
  const endpoint = value("tracing.endpoint");
  return endpoint === undefined ? undefined : { endpoint, sampleRatio: value("tracing.sample_ratio") };
}

function clusterConfig(value: ValueOf): Config["cluster"] {
  return {
    replicas: value("cluster.replicas"),
    weight: value("cluster.weight"),
    adaptWeight: value("cluster.adapt_weight"),
    zone: value("cluster.zone") ?? "",
    hashSeed: value("cluster.hash_seed"),
    storageName: value("cluster.storage_name"),
    label: value("cluster.label") ?? "",
    encryptionKeys: value("cluster.encryption_keys"),
    encryption: value("cluster.encryption"),
    requireId: value("cluster.require_id"),
    gossipPreset: value("cluster.gossip_preset"),
    suspicionMultiplier: value("cluster.suspicion_multiplier"),
    suspicionMaxMultiplier: value("cluster.suspicion_max_multiplier"),
    probeIntervalMs: value("cluster.probe_interval"),
    probeTimeoutMs: value("cluster.probe_timeout"),
    warmUp: {
      timeoutMs: value("cluster.warm_up_timeout"),
      maxBytes: value("cluster.warm_up_max_bytes"),
      bytesPerSecond: value("cluster.warm_up_rate"),
      maxParallel: value("cluster.warm_up_parallel"),
    },
    heat: { hotReads: value("cluster.hot_reads"), maxReplicas: value("cluster.hot_replicas") },
  };
}

function isExplicit(merged: Merged, key: KeyName): boolean {
  const source = merged.settings.get(key)?.source;
  return source !== undefined && source !== "default";
}

function listenerAddress(merged: Merged, key: KeyName): ListenAddress | undefined {
  const address = merged.settings.get(key)?.value as HostPort | undefined;
  return address && { ...address, explicit: isExplicit(merged, key) };
}

/** If both `gossip_addr` and `gossip_port` are set, the port comes from the source with higher precedence. */
function gossipAddress(merged: Merged): ListenAddress {
  const address = merged.settings.get("cluster.gossip_addr");
  const port = merged.settings.get("cluster.gossip_port");
  const portWins =
    port !== undefined && (!hasPort(address?.raw) || sources.indexOf(port.source) > sources.indexOf(address?.source ?? "default"));
  return {
    ...(address?.value as HostPort),
    ...(portWins ? { port: port.value as number } : {}),
    explicit: portWins || isExplicit(merged, "cluster.gossip_addr"),
  };
}

function hasPort(address: unknown): boolean {
  const parts = parseAddressParts(String(address));
  return typeof parts !== "string" && parts.port !== undefined;
}

/** Finds problems that involve more than one key. */
export function crossValidate(merged: Merged, cwd: string): Problem[] {
  const at = (key: KeyName, message: string) => problemAt(merged, key, message);
  const always = [
    ...checkListeners(merged),
    ...checkSecondToken(merged),
    ...tlsProblems(merged, at),
    ...httpAccessProblems(merged, at),
    ...gitlabProblems(merged, at),
  ];
  if (isStandalone(merged)) return [...always, ...storageProblems(merged, cwd, at)];
  return [...always, ...checkProcesses(merged), ...checkGossip(merged), ...checkDatabase(merged)];
}

export function checkSecondToken(merged: Merged): Problem[] {
  const [first, second] = (["auth.token", "auth.second_token"] as const).map((key) => merged.settings.get(key)?.value);
  if (typeof second !== "string") return [];
  const problem = (message: string) => [problemAt(merged, "auth.second_token", message)];
  if (first === undefined) return problem("needs auth.token, without which nobody is authenticated");
  if (second.trim() === "") return problem("must not be blank");
  return second === first ? problem("equals auth.token; during a rotation one is the old token and the other the new one") : [];
}

/** A redirect must lead to one process, and an advertised URL or port is the same for all of them. */
function checkProcesses(merged: Merged): Problem[] {
  const value = (key: KeyName) => merged.settings.get(key)?.value;
  if (Number(value("processes") ?? 1) === 1) return [];
  const problems = (["advertise_grpc_port", "advertise_http_port", "advertise_gossip_port"] as const)
    .filter((key) => merged.settings.has(key))
    .map((key) => problemAt(merged, key, "cannot name each of several processes; run one process for each set of mapped ports"));
  if (value("advertise_http") === undefined || value("routing.http") === "relay") return problems;
  const message = 'cannot name each of several processes; give advertise_host, or routing.http = "relay" as well';
  return [...problems, problemAt(merged, "advertise_http", message)];
}

function problemAt(merged: Merged, key: KeyName, message: string, code: Problem["code"] = "bad_config"): Problem {
  const setting = merged.settings.get(key);
  const where = { default: "", file: setting?.from ?? "", environment: "environment", flag: "command line" }[setting?.source ?? "default"];
  const name = setting === undefined || setting.source === "default" || setting.source === "file" ? key : setting.from;
  return { code, where, name, message };
}

export function checkListeners(merged: Merged): Problem[] {
  const hasGossip = merged.settings.has("cluster.gossip_addr") && !isStandalone(merged);
  const listeners: [string, KeyName, HostPort | undefined][] = [
    ["gRPC", "listen_addr", hasNoPlaintextPort(merged) ? undefined : listenerAddress(merged, "listen_addr")],
    ["gRPC over TLS", "tls_listen_addr", listenerAddress(merged, "tls_listen_addr")],
    ["HTTP", "http_addr", listenerAddress(merged, "http_addr")],
    ["HTTPS", "https_addr", listenerAddress(merged, "https_addr")],
    ["gossip", "cluster.gossip_addr", hasGossip ? gossipAddress(merged) : undefined],
    ["metrics", "prometheus_listen_addr", listenerAddress(merged, "prometheus_listen_addr")],
  ];
  const problems: Problem[] = [];
  const insecure = merged.settings.get("insecure")?.value === true;
  const taken = new Map<string, string>();
  for (const [listener, key, address] of listeners) {
    if (!address) continue;
    const formatted = formatHostPort(address);
    const auth = listenerAuth[listener];
    if (!insecure && !isLoopback(address.host) && auth && !auth.isEnforced(merged)) {
      const message = `the ${listener} listener on ${formatted} is open beyond loopback without authentication; ${auth.advice(merged)}, listen on loopback, or give --insecure inside a network you trust`;
      problems.push(problemAt(merged, key, message));
    }
    const other = address.port === 0 ? undefined : taken.get(formatted);
    if (other !== undefined) problems.push(problemAt(merged, key, `${listener} and ${other} cannot both listen on ${formatted}`));
    taken.set(formatted, listener);
  }
  return problems;
}

function checkGossip(merged: Merged): Problem[] {
  const problems: Problem[] = [];
  const address = merged.settings.get("cluster.gossip_addr");
  const port = merged.settings.get("cluster.gossip_port");
  if (port && port.source === address?.source && port.value !== (address.value as HostPort).port && hasPort(address.raw)) {
    problems.push(problemAt(merged, "cluster.gossip_port", "contradicts cluster.gossip_addr; give one of them"));
  }
  const keys = merged.settings.get("cluster.encryption_keys")?.value as Values["cluster.encryption_keys"] | undefined;
  if (keys?.length === 0 && merged.settings.get("cluster.encryption")?.value !== "required") {
    problems.push(problemAt(merged, "cluster.encryption", "needs cluster.encryption_keys"));
  }
  const preset =
    gossipPresets[(merged.settings.get("cluster.gossip_preset")?.value as Values["cluster.gossip_preset"] | undefined) ?? "lan"];
  const intervalMs = (merged.settings.get("cluster.probe_interval")?.value as number | undefined) ?? preset.probeIntervalMs;
  const timeoutMs = (merged.settings.get("cluster.probe_timeout")?.value as number | undefined) ?? preset.probeTimeoutMs;
  if (timeoutMs > intervalMs) {
    const key = merged.settings.has("cluster.probe_timeout") ? "cluster.probe_timeout" : "cluster.probe_interval";
    problems.push(
      problemAt(merged, key, `a probe times out after ${timeoutMs} ms, which must not be longer than the ${intervalMs} ms between probes`),
    );
  }
  return problems;
}

function checkDatabase(merged: Merged): Problem[] {
  const replicas = merged.settings.get("database.replicas")?.value as Values["database.replicas"] | undefined;
  if (merged.problems.length > 0) return [];
  const problems: Problem[] = [];
  if (replicas?.length && !merged.settings.has("database.url")) {
    problems.push(problemAt(merged, "database.replicas", "needs database.url, the primary of these replicas"));
  }
  const value = <K extends KeyName>(key: K) => merged.settings.get(key)?.value as Values[K];
  const redisUrl = value("database.sticking.redis_url");
  if (value("database.sticking.store") === "redis" && redisUrl === undefined) {
    problems.push(problemAt(merged, "database.sticking.store", "needs database.sticking.redis_url"));
  }
  if (value("database.sticking.store") !== "redis" && redisUrl !== undefined) {
    problems.push(problemAt(merged, "database.sticking.redis_url", 'needs database.sticking.store = "redis"'));
  }
  if (value("database.sticking.store") !== "token" && value("database.sticking.secret") !== undefined) {
    problems.push(problemAt(merged, "database.sticking.secret", 'needs database.sticking.store = "token"'));
  }
  for (const { key, message } of discoveryProblems(value, (key) => !hasDefault(merged, key)))
    problems.push(problemAt(merged, key, message));
  return problems;
}

/** Whether the value equals the default. `config show` also writes defaults, and its output can be loaded again. */
function hasDefault(merged: Merged, key: KeyName): boolean {
  return JSON.stringify(merged.settings.get(key)?.raw) === JSON.stringify(keys[key].default);
}

export function deepFreeze<T>(value: T): T {
  if (typeof value === "object" && value !== null) {
    Object.values(value).forEach(deepFreeze);
    Object.freeze(value);
  }
  return value;
}
