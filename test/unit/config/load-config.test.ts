import { expect, test } from "vitest";
import { loadConfig } from "../../../src/config/index.ts";
import { envName, keys } from "../../../src/config/keys.ts";
import { configInput, problemsOf } from "../../support/config/config-input.ts";

const load = (given: Parameters<typeof configInput>[0]) => loadConfig(configInput(given));
const problems = (given: Parameters<typeof configInput>[0]) => problemsOf(() => load(given));

test("nothing given, the defaults are a node on loopback", () => {
  expect(load({})).toEqual({
    nodeName: undefined,
    dataDir: undefined,
    advertisePorts: {},
    grpc: { host: "127.0.0.1", port: 8075, explicit: false },
    socketPath: undefined,
    http: { host: "127.0.0.1", port: 8076, explicit: false },
    ...{ grpcOverTls: undefined, https: undefined, tls: { minVersion: "TLSv1.2" } },
    gossip: { host: "127.0.0.1", port: 7946, explicit: false },
    prometheus: undefined,
    ...{ advertiseHost: undefined, advertiseHttp: undefined },
    ...{ storages: [], joinAddrs: [] },
    readyFile: undefined,
    processes: 1,
    insecure: false,
    auth: { token: undefined, transitioning: false },
    cluster: {
      replicas: undefined,
      weight: 1,
      adaptWeight: true,
      zone: "",
      hashSeed: undefined,
      label: "",
      encryptionKeys: [],
      encryption: "required",
      requireId: false,
      storageName: "default",
      gossipPreset: "lan",
      suspicionMultiplier: undefined,
      suspicionMaxMultiplier: undefined,
      probeIntervalMs: undefined,
      probeTimeoutMs: undefined,
      warmUp: { timeoutMs: 300_000, maxBytes: undefined, bytesPerSecond: 100 * 1024 ** 2, maxParallel: 4 },
      heat: { hotReads: 8, maxReplicas: 8 },
    },
    objectStorage: { url: undefined, onOutage: "fail" },
    database: {
      url: undefined,
      replicas: [],
      discovery: undefined,
      balancer: expect.any(Object),
      sticking: { store: "memory", redisUrl: undefined, secrets: undefined },
      fleetWide: false,
      roleEndpoints: { maxCheckAgeMs: 10_000, maxDiscoveryAgeMs: Number.POSITIVE_INFINITY },
    },
    storage: {
      retentionMs: 604_800_000,
      epochIntervalMs: 86_400_000,
      pendingTimeoutMs: 3_600_000,
      readLeases: true,
      fullPassIntervalMs: 30 * 86_400_000,
      gcIntervalMs: 86_400_000,
      compactions: undefined,
    },
    catalog: { reconcileIntervalMs: 3_600_000 },
    cache: { dir: undefined, maxBytes: 10 * 2 ** 30, minFreeBytes: 512 * 2 ** 20, maxAnswerBytes: 2 * 2 ** 30 },
    ...{ lfs: { signedUrls: true, maxFileBytes: undefined }, limits: expect.any(Object), audit: { file: undefined, log: false } },
    ...{ hooks: expect.any(Object), gitlab: undefined },
    httpAccess: { auth: undefined, passwordFile: undefined, tokenKeys: [], names: [] },
    ...{ git: expect.objectContaining({ binPath: "git" }), routing: { unawareClients: "serve", http: "redirect" } },
    logging: { level: "info", dir: undefined },
    drainLingerMs: 3000,
    gracefulRestartTimeoutMs: 60_000,
    ignored: [],
  });
});

test("the configuration is frozen to its leaves", () => {
  const config = load({ flags: { "join-addr": ["http://a"] } });
  expect([config, config.cluster, config.grpc, config.joinAddrs, config.joinAddrs[0]].every(Object.isFrozen)).toBe(true);
});

const key16 = Buffer.alloc(16, 1).toString("base64");
const key32 = Buffer.alloc(32, 2).toString("base64");

// Each key, once in the file and once in the environment, with the place in the configuration that it sets.
const settings: readonly [key: string, toml: string, env: string, path: string, value: unknown][] = [
  ["node_name", '"n:1"', "n:1", "nodeName", "n:1"],
  ["data_dir", '"/d"', "/d", "dataDir", "/d"],
  ["data_dir", '"sub/d"', "sub/d", "dataDir", "/home/u/sub/d"],
  ["listen_addr", '"127.0.0.2:1"', "127.0.0.2:1", "grpc", { host: "127.0.0.2", port: 1, explicit: true }],
  ["listen_addr", '"[::1]:0"', "[::1]:0", "grpc", { host: "::1", port: 0, explicit: true }],
  ["socket_path", '"run/gitaly.socket"', "run/gitaly.socket", "socketPath", "/home/u/run/gitaly.socket"],
  ["http_addr", '"localhost:2"', "localhost:2", "http", { host: "localhost", port: 2, explicit: true }],
  ["prometheus_listen_addr", '"127.0.0.1:3"', "127.0.0.1:3", "prometheus", { host: "127.0.0.1", port: 3, explicit: true }],
  ["advertise_host", '"node-1.example"', "node-1.example", "advertiseHost", "node-1.example"],
  ["advertise_grpc_port", "18075", "18075", "advertisePorts.grpc", 18075],
  ["advertise_http_port", "18076", "18076", "advertisePorts.http", 18076],
  ["advertise_gossip_port", "17946", "17946", "advertisePorts.gossip", 17946],
  ["advertise_http", '"https://git.example/x/"', "https://git.example/x/", "advertiseHttp", "https://git.example/x"],
  ["ready_file", '"r.json"', "r.json", "readyFile", "/home/u/r.json"],
  ["processes", "4", "4", "processes", 4],
  ["insecure", "true", "1", "insecure", true],
  ["auth.token", '"a secret, with a comma"', "a secret, with a comma", "auth.token", "a secret, with a comma"],
  ["auth.second_token", '"another"', "another", "auth.secondToken", "another"],
  ["auth.transitioning", "true", "true", "auth.transitioning", true],
  ["drain_linger", '"1m30s"', "1m30s", "drainLingerMs", 90_000],
  ["graceful_restart_timeout", '"500ms"', "500ms", "gracefulRestartTimeoutMs", 500],
  ["cluster.join_addrs", '["gossip://h"]', "gossip://h", "joinAddrs", [{ scheme: "gossip", host: "h", port: 7946, text: "gossip://h" }]],
  ["cluster.gossip_addr", '"127.0.0.1:4"', "127.0.0.1:4", "gossip", { host: "127.0.0.1", port: 4, explicit: true }],
  ["cluster.gossip_port", "5", "5", "gossip", { host: "127.0.0.1", port: 5, explicit: true }],
  ["cluster.replicas", "3", "3", "cluster.replicas", 3],
  ["cluster.weight", "0.5", "0.5", "cluster.weight", 0.5],
  ["cluster.adapt_weight", "false", "false", "cluster.adaptWeight", false],
  ["cluster.zone", '"eu-1"', "eu-1", "cluster.zone", "eu-1"],
  ["cluster.hash_seed", "42", "42", "cluster.hashSeed", 42n],
  ["cluster.hash_seed", "18446744073709551615", "18446744073709551615", "cluster.hashSeed", 2n ** 64n - 1n],
  ["cluster.storage_name", '"gossip"', "gossip", "cluster.storageName", "gossip"],
  ["cluster.label", '"blue"', "blue", "cluster.label", "blue"],
  ["cluster.encryption_keys", `["${key32}", "${key16}"]`, `${key32}, ${key16}`, "cluster.encryptionKeys", [key32, key16]],
  ["cluster.encryption", '"preferred"', "preferred", "cluster.encryption", "preferred"],
  ["cluster.require_id", "true", "true", "cluster.requireId", true],
  ["cluster.gossip_preset", '"wan"', "wan", "cluster.gossipPreset", "wan"],
  ["cluster.suspicion_multiplier", "5", "5", "cluster.suspicionMultiplier", 5],
  ["cluster.suspicion_max_multiplier", "7", "7", "cluster.suspicionMaxMultiplier", 7],
  ["cluster.probe_interval", '"2s"', "2s", "cluster.probeIntervalMs", 2000],
  ["cluster.probe_timeout", '"250ms"', "250ms", "cluster.probeTimeoutMs", 250],
  ["cluster.warm_up_timeout", '"30s"', "30s", "cluster.warmUp.timeoutMs", 30_000],
  ["cluster.warm_up_max_bytes", '"1GiB"', "1GiB", "cluster.warmUp.maxBytes", 1024 ** 3],
  ["cluster.warm_up_rate", "1000", "1000", "cluster.warmUp.bytesPerSecond", 1000],
  ["cluster.warm_up_parallel", "2", "2", "cluster.warmUp.maxParallel", 2],
  ["cluster.hot_reads", "0", "0", "cluster.heat.hotReads", 0],
  ["cluster.hot_replicas", "3", "3", "cluster.heat.maxReplicas", 3],
  ["object_storage.url", '"s3://b/p?region=x"', "s3://b/p?region=x", "objectStorage.url", "s3://b/p?region=x"],
  ["object_storage.url", '"file:///d"', "file:///d", "objectStorage.url", "file:///d"],
  ["database.url", '"postgres://u:p@h/d"', "postgres://u:p@h/d", "database.url", "postgres://u:p@h/d"],
  [
    "database.replicas",
    '["postgres://a", "postgres://b"]',
    "postgres://a, postgres://b",
    "database.replicas",
    ["postgres://a", "postgres://b"],
  ],
  ["catalog.reconcile_interval", '"0s"', "0s", "catalog.reconcileIntervalMs", 0],
  ["storage.retention", '"2w"', "2w", "storage.retentionMs", 14 * 86_400_000],
  ["storage.epoch_interval", '"12h"', "12h", "storage.epochIntervalMs", 43_200_000],
  ["storage.read_leases", "false", "false", "storage.readLeases", false],
  ["storage.pending_timeout", '"1m"', "1m", "storage.pendingTimeoutMs", 60_000],
  ["storage.full_pass_interval", '"1w"', "1w", "storage.fullPassIntervalMs", 7 * 86_400_000],
  ["storage.gc_interval", '"1d"', "1d", "storage.gcIntervalMs", 86_400_000],
  ["cache.dir", '"/c"', "/c", "cache.dir", "/c"],
  ["cache.max_bytes", "1000", "1000", "cache.maxBytes", 1000],
  ["cache.max_bytes", '"2GiB"', "2GiB", "cache.maxBytes", 2 ** 31],
  ["cache.min_free_bytes", '"5 MB"', "5 MB", "cache.minFreeBytes", 5_000_000],
  ["cache.max_answer_bytes", '"0"', "0", "cache.maxAnswerBytes", 0],
  [
    "object_storage.public_url",
    '"https://s3.example.com/"',
    "https://s3.example.com/",
    "objectStorage.publicUrl",
    "https://s3.example.com",
  ],
  ["object_storage.on_outage", '"stale"', "stale", "objectStorage.onOutage", "stale"],
  ["storage.compactions", "0", "0", "storage.compactions", 0],
  ["storage.max_record_format", "1", "1", "storage.maxRecordFormat", 1],
  ["lfs.signed_urls", "false", "false", "lfs.signedUrls", false],
  ["lfs.max_file_bytes", '"2GB"', "2GB", "lfs.maxFileBytes", 2_000_000_000],
  ["git.bin_path", '"/usr/bin/git"', "/usr/bin/git", "git.binPath", "/usr/bin/git"],
  ["routing.unaware_clients", '"refuse"', "refuse", "routing.unawareClients", "refuse"],
  ["routing.http", '"relay"', "relay", "routing.http", "relay"],
  ["logging.level", '"debug"', "debug", "logging.level", "debug"],
  ["logging.level", '"Warning"', "warning", "logging.level", "warn"],
  ["logging.level", '"fatal"', "panic", "logging.level", "error"],
  ["logging.dir", '"/l"', "/l", "logging.dir", "/l"],
  ["logging.format", '"text"', "text", "ignored", ["logging.format"]],
  // Only their harmless value is built.
  ["cluster.enabled", "true", "true", "ignored", []],
];

function at(value: unknown, path: string): unknown {
  return path.split(".").reduce((inner, name) => (inner as Record<string, unknown>)[name], value);
}

test.each(settings)("%s = %s is read from the file and from the environment", (key, toml, env, path, value) => {
  // Some keys need another one.
  const others: Record<string, Record<string, string>> = {
    "database.replicas": { GITALY_DATABASE_URL: "postgres://p" },
    "auth.second_token": { GITALY_AUTH_TOKEN: "first" },
    "cluster.encryption": { GITALY_CLUSTER_ENCRYPTION_KEYS: key16 },
  };
  const beside = { env: others[key] ?? {} };
  expect(at(load({ ...beside, toml: `${key} = ${toml}` }), path)).toEqual(value);
  expect(at(load({ env: { ...beside.env, [envName(key)]: env } }), path)).toEqual(value);
});

test("the table above names every key but tables and those of the parts that have tests of their own", () => {
  const others =
    /^(audit|backup|cgroups|database|gitlab|hooks|http|https_addr|pack_objects_limiting|tls|tls_listen_addr|tracing)(\.(?!url$|replicas$)|$)|^auth\..*token_file|^gitlab|^hooks|^git\.(?!bin)/;
  const named = Object.entries(keys).flatMap(([key, { kind }]) => (kind === "tables" || others.test(key) ? [] : [key]));
  expect(new Set(settings.map(([key]) => key))).toEqual(new Set(named));
});

const flags: readonly [flag: string, value: string | boolean | string[], path: string, expected: unknown][] = [
  ["node-name", "n", "nodeName", "n"],
  ["data-dir", "d", "dataDir", "/home/u/d"],
  ["listen-addr", "127.0.0.1:1", "grpc.port", 1],
  ["http-addr", "127.0.0.1:2", "http.port", 2],
  ["gossip-addr", "127.0.0.1:3", "gossip.port", 3],
  ["advertise-host", "h", "advertiseHost", "h"],
  ["advertise-http", "http://h:1", "advertiseHttp", "http://h:1"],
  ["object-storage", "s3://b", "objectStorage.url", "s3://b"],
  ["database", ["postgres://p", "postgres://r"], "database.url", "postgres://p"],
  ["database", ["postgres://p", "postgres://r"], "database.replicas", ["postgres://r"]],
  ["ready-file", "/r", "readyFile", "/r"],
  ["processes", "4", "processes", 4],
  ["insecure", true, "insecure", true],
  [
    "join-addr",
    ["http://a:80", "grpc://b", "http://b"],
    "joinAddrs",
    [
      { scheme: "grpc", host: "a", port: 80, text: "http://a:80" },
      { scheme: "grpc", host: "b", port: 8075, text: "http://b" },
    ],
  ],
];

test.each(flags)("--%s is read", (flag, value, path, expected) => {
  expect(at(load({ flags: { [flag]: value } }), path)).toEqual(expected);
});

test("the flags above are all there are but those of the token and of TLS, which have tests of their own", () => {
  const known = Object.values(keys).flatMap((spec) => ("flag" in spec ? [spec.flag] : []));
  expect(new Set([...flags.map(([flag]) => flag), "token-file", "tls-listen-addr", "https-addr", "ca-file"])).toEqual(new Set(known));
});

test("flags beat the environment, which beats the file", () => {
  const toml = 'listen_addr = "127.0.0.1:1"\nhttp_addr = "127.0.0.1:11"\nnode_name = "file"';
  const env = { GITALY_LISTEN_ADDR: "127.0.0.1:2", GITALY_HTTP_ADDR: "127.0.0.1:12" };
  const config = load({ toml, env, flags: { "listen-addr": "127.0.0.1:3" } });
  expect([config.grpc?.port, config.http.port, config.nodeName]).toEqual([3, 12, "file"]);
});

test("an empty environment variable counts as not set", () => {
  expect(load({ env: { GITALY_NODE_NAME: "", GITALY_CLUSTER_JOIN_ADDRS: "" } }).nodeName).toBeUndefined();
});

test("--database replaces the file's primary and its replicas together", () => {
  const config = load({ toml: '[database]\nurl = "postgres://a"\nreplicas = ["postgres://b"]', flags: { database: ["postgres://c"] } });
  expect(config.database).toMatchObject({ url: "postgres://c", replicas: [] });
});

test("the stronger of gossip_addr and gossip_port says the port, and the same source must not contradict itself", () => {
  const toml = '[cluster]\ngossip_addr = "127.0.0.2:1"';
  expect(load({ toml, env: { GITALY_CLUSTER_GOSSIP_PORT: "2" } }).gossip).toEqual({ host: "127.0.0.2", port: 2, explicit: true });
  expect(load({ toml: "cluster.gossip_port = 2", flags: { "gossip-addr": "127.0.0.2:1" } }).gossip.port).toBe(1);
  expect(problems({ toml: `${toml}\ngossip_port = 2` })).toEqual([
    "bad_config gitaly.toml:3 cluster.gossip_port: contradicts cluster.gossip_addr; give one of them",
  ]);
});
