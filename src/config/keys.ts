import { listenerSyntax } from "./addresses.ts";
import { advertiseKeys, proxyKeys } from "./advertise-keys.ts";
import { clusterKeys } from "./cluster-keys.ts";
import { databaseKeys } from "./database-keys.ts";
import { gitKeys } from "./git-keys.ts";
import { hookKeys } from "./hook-keys.ts";
import { hourMs, type KeySpec, key } from "./key-spec.ts";
import { auditKeys, limitKeys } from "./limit-keys.ts";
import { tlsKeys } from "./tls-keys.ts";
import {
  duration,
  flag,
  host,
  httpUrl,
  integer,
  lifetime,
  list,
  listenAddress,
  logLevel,
  nodeName,
  numberFrom,
  objectStorageUrl,
  oneOf,
  sharedSecret,
  signingSecret,
  size,
  storages,
  text,
  webhookUrl,
} from "./values.ts";

/** Every key that has an effect now, by its name in the file. The reference page, the environment names and `config show` come from it. */
export const keys = {
  node_name: key(
    "string",
    nodeName,
    "Name of the node in the cluster and in the ring; chosen once and persisted in the data directory.",
    undefined,
    {
      flag: "node-name",
      unset: "hostname, `:` and the gRPC port",
    },
  ),
  data_dir: key(
    "path",
    text(),
    "Data directory: cache, embedded object store, embedded database and node identity. It is an error if an explicitly set directory is in use.",
    undefined,
    {
      flag: "data-dir",
      unset:
        "`$XDG_DATA_HOME/gitaly`, else `~/.local/share/gitaly`; with `join_addrs` the first free one of `…-2`, `…-3`, …; with `[[storage]]`: `+gitaly/node` in the first storage",
    },
  ),
  listen_addr: key(
    "address",
    listenAddress(listenerSyntax.grpc),
    "gRPC listen address. Port 0: any free port. Empty host: all interfaces.",
    "127.0.0.1:8075",
    {
      flag: "listen-addr",
    },
  ),
  tls_listen_addr: key(
    "address",
    listenAddress(listenerSyntax.grpcOverTls),
    "gRPC listen address with TLS, in addition to `listen_addr`; in a file with `[[storage]]` and without `listen_addr`: instead of it. Other nodes and clients are directed here.",
    undefined,
    { flag: "tls-listen-addr", unset: "nowhere" },
  ),
  socket_path: key(
    "path",
    text(),
    "Unix socket on which gRPC listens as well; clients address it as `unix:PATH`. In a file with `[[storage]]` and without `listen_addr`: instead of a TCP port.",
    undefined,
    { unset: "none" },
  ),
  http_addr: key(
    "address",
    listenAddress(listenerSyntax.http),
    "HTTP listen address, for git, the health endpoints and `/metrics`.",
    "127.0.0.1:8076",
    {
      flag: "http-addr",
    },
  ),
  https_addr: key(
    "address",
    listenAddress(listenerSyntax.https),
    "HTTPS listen address. Serves the same as `http_addr`, with the certificate in `[tls]`. Other nodes and clients are directed here.",
    undefined,
    { flag: "https-addr", unset: "nowhere" },
  ),
  prometheus_listen_addr: key("address", listenAddress(listenerSyntax.metrics), "Separate listen address for `/metrics`.", undefined, {
    unset: "`/metrics` is on the HTTP listener",
  }),
  ...advertiseKeys,
  ready_file: key(
    "path",
    text(),
    "File that is written once the node is ready: a JSON object with its name, process id and addresses.",
    undefined,
    {
      flag: "ready-file",
      unset: "none",
    },
  ),
  processes: key(
    "integer",
    integer(1, 64),
    "Number of processes on this machine, to use more CPU cores. Each is a cluster node; the first starts the others and stops them when it exits.",
    1,
    { flag: "processes" },
  ),
  insecure: key("boolean", flag, "Allows unauthenticated listeners on non-loopback addresses.", false, { flag: "insecure" }),
  drain_linger: key(
    "duration",
    duration(0, hourMs),
    "How long a draining node keeps accepting requests, so that peers notice; 0 if it has no peers.",
    "3s",
  ),
  graceful_restart_timeout: key("duration", duration(0, 24 * hourMs), "How long in-flight requests may take to finish at shutdown.", "60s"),

  "auth.token": key(
    "secret",
    sharedSecret,
    "Shared secret for gRPC authentication, as in Gitaly; the same for all nodes and clients. The flag names a file that contains it.",
    undefined,
    { flag: "token-file", unset: "gRPC is unauthenticated" },
  ),
  "auth.token_file": key("path", text(), "File that contains `auth.token`.", undefined, { unset: "none" }),
  "auth.second_token": key(
    "secret",
    sharedSecret,
    "Accepted wherever `auth.token` is, but never sent. It holds the new token, then the old one, during a rotation.",
    undefined,
    { unset: "none" },
  ),
  "auth.second_token_file": key("path", text(), "File that contains `auth.second_token`.", undefined, { unset: "none" }),
  "auth.transitioning": key("boolean", flag, "Requests that fail authentication are counted but allowed.", false),

  ...tlsKeys,

  storage: key(
    "tables",
    storages,
    "Directories of bare repositories to serve in standalone mode: each a table with `name` and `path`, the default storage first. Only in the file.",
    [],
  ),

  "storage.retention": key(
    "duration",
    lifetime,
    "How long a superseded generation can be read and restored, and a removed repository recreated. Its files stay in the store for that long.",
    "7d",
  ),
  "storage.epoch_interval": key(
    "duration",
    lifetime,
    "Minimum time that a push may take before garbage collection fences it off. Garbage that a push could still use is retained for twice as long.",
    "24h",
  ),
  "storage.pending_timeout": key(
    "duration",
    lifetime,
    "Garbage collection abandons an unfinished repository creation after this time.",
    "1h",
  ),
  "storage.gc_interval": key(
    "duration",
    lifetime,
    "Interval between garbage collection sweeps, which the nodes share. A sweep costs about ten requests per repository that has changed or has garbage waiting.",
    "24h",
  ),
  "storage.full_pass_interval": key(
    "duration",
    lifetime,
    "Interval at which garbage collection and catalog reconciliation also visit unchanged repositories, for about ten requests each.",
    "30d",
  ),
  "storage.max_record_format": key(
    "integer",
    integer(1, 1000),
    "The newest record format that any member writes while this node is live. Set it to the format of the release that you may roll back to. Features that need a newer format fail.",
    undefined,
    { unset: "the newest format that every member reads" },
  ),
  "storage.read_leases": key(
    "boolean",
    flag,
    "Whether an owner serves reads under a lease, without a request to the object store. With false, the node takes no lease, but still recalls those of others. A directory store needs none.",
    true,
  ),
  "storage.compactions": key(
    "integer",
    integer(0, 64),
    "Concurrent compactions on this node; 0 leaves compaction to other nodes. Each uses one CPU core, at lower priority than requests, and disk space for a second copy.",
    undefined,
    { unset: "a quarter of the CPU cores, at most one per 4 GiB of a memory limit, and at least 1" },
  ),

  ...clusterKeys,

  "object_storage.url": key(
    "url",
    objectStorageUrl,
    "Where repositories live: a directory's path, `file:///DIRECTORY`, `s3://BUCKET/PREFIX?endpoint=…&region=…&forcePathStyle=true`, `gs://BUCKET/PREFIX` or `azblob://CONTAINER/PREFIX?storage_account=…`.",
    undefined,
    { flag: "object-storage", unset: "embedded, in `<data dir>/objects`; a joining node takes the cluster's" },
  ),
  "object_storage.public_url": key(
    "url",
    httpUrl,
    "Public URL of the bucket's endpoint, or of the nodes' HTTP listener if the store is a directory. Clones that opt in download packs from there. The same on every node.",
    undefined,
    { unset: "the node serves all clones; signed LFS URLs use the endpoint in `object_storage.url`" },
  ),
  "object_storage.on_outage": key(
    "string",
    oneOf("fail", "stale"),
    "Read behaviour during an object store outage. `stale`: serve the last version that the node knows, marked as stale. Pushes always fail.",
    "fail",
  ),

  ...databaseKeys,
  ...hookKeys,

  "catalog.reconcile_interval": key(
    "duration",
    duration(0, 30 * 24 * hourMs),
    "Interval at which one node reconciles the catalog with the repositories that have changed in the object store; `0s`: never.",
    "1h",
  ),

  "cache.dir": key("path", text(), "Directory of the repository cache.", undefined, { unset: "`<data dir>/cache`" }),
  "cache.max_bytes": key("size", size, "Maximum cache size, not counting repositories that alone exceed it.", "10GiB"),
  "cache.min_free_bytes": key(
    "size",
    size,
    "Free space that the cache leaves on its disk; a tenth of the disk where this is more than the whole disk.",
    "512MiB",
  ),
  "cache.max_answer_bytes": key(
    "size",
    size,
    "Disk space for cached clone and fetch responses, in addition to the repository cache. Identical requests share one response; `0`: disabled.",
    "2GiB",
  ),

  "lfs.signed_urls": key(
    "boolean",
    flag,
    "Whether git-lfs clients transfer LFS objects directly to and from the bucket, through signed URLs. If false, or if the object store is a directory, transfers go through the node.",
    true,
  ),
  "lfs.max_file_bytes": key("size", size, "Maximum size of an uploaded LFS object.", undefined, { unset: "no limit" }),

  ...gitKeys,

  "http.auth": key(
    "string",
    oneOf("token", "basic", "webhook", "none"),
    "HTTP authentication, in addition to repository tokens. `token`: `auth.token` is the password. `basic`: the users in `http.password_file`. `webhook`: `http.webhook_url` decides. `none`: no authentication.",
    undefined,
    { unset: "`token` if `auth.token` is set and enforced, else `none`" },
  ),
  "http.password_file": key(
    "path",
    text(),
    "The users and their passwords, as `htpasswd -B` writes them. Changes apply within a second.",
    undefined,
    { unset: "none" },
  ),
  "http.webhook_url": key("url", webhookUrl, "URL of the webhook that authorizes reads and pushes.", undefined, { unset: "none" }),
  "http.webhook_secret": key(
    "secret",
    sharedSecret,
    "Secret that signs requests to the webhook, so that it can authenticate them.",
    undefined,
    { unset: "requests are not signed" },
  ),
  "http.webhook_timeout": key("duration", duration(100, 60_000), "Webhook timeout. On timeout the client's request is rejected.", "5s"),
  "http.webhook_grace": key(
    "duration",
    duration(0, 30 * 24 * hourMs),
    "While the webhook is unavailable, read access that it granted within this time stays valid. Pushes are always rejected.",
    "0s",
  ),
  "http.token_keys": key(
    "secrets",
    list(signingSecret),
    "Signing keys for `gitaly token create`, as `gitaly keygen` generates them; the same on every node. The first signs, all verify. Removing a key revokes its tokens.",
    [],
  ),
  "http.names": key(
    "list",
    list(host),
    "Additional allowed host names, such as a proxy's. Without `http.auth`, the HTTP listener accepts only these, the advertised names, the machine's own, `localhost` and IP addresses, which prevents DNS rebinding.",
    [],
  ),
  ...proxyKeys,

  ...limitKeys,

  "routing.unaware_clients": key(
    "string",
    oneOf("serve", "refuse", "relay"),
    "How a node that is not an owner handles a gRPC client that cannot follow redirects. `relay`: it streams the call through an owner, so that only owners cache the repository. With `gitlab.url`, the default is `relay`.",
    "serve",
  ),
  "routing.http": key(
    "string",
    oneOf("redirect", "relay"),
    "How HTTP requests reach an owner of the repository. `redirect`: the client is redirected, unless it must authenticate. `relay`: the receiving node proxies the request.",
    "redirect",
  ),

  ...auditKeys,

  "tracing.endpoint": key("url", httpUrl, "OTLP/HTTP endpoint for traces, such as `http://localhost:4318`.", undefined, {
    unset: "no traces",
  }),
  "tracing.sample_ratio": key(
    "number",
    numberFrom(0, 1),
    "Share of traces that are sampled, unless the caller's `traceparent` decides.",
    1,
  ),

  // Any string is accepted, as it was when the key was ignored. An unusable URL fails only the backups.
  "backup.go_cloud_url": key(
    "url",
    text(),
    "Where GitLab's server-side backups are kept: `file:///DIRECTORY`, `s3://BUCKET?region=…&endpoint=…`, `gs://BUCKET` or `azblob://CONTAINER`. A bucket also takes `prefix`.",
    undefined,
    { unset: "no server-side backups" },
  ),

  "logging.level": key(
    "string",
    logLevel,
    'Minimum log level: `"debug"`, `"info"`, `"warn"` or `"error"`. Gitaly\'s other names map to the nearest of these.',
    "info",
  ),
  "logging.format": key("string", oneOf("json", "text"), "Accepted for compatibility with Gitaly; logs are always JSON.", "json"),
  "logging.dir": key("path", text(), "Directory of the log file.", undefined, { unset: "logs go to stderr" }),
} as const;

/** The name of a key in the file, tables joined by dots. */
export type KeyName = keyof typeof keys;

/** The environment variable for a key. */
export function envName(keyName: string): string {
  return `GITALY_${keyName.toUpperCase().replaceAll(/[^A-Z0-9]/g, "_")}`;
}

type ValueType<S> = S extends KeySpec<infer T, infer D> ? (D extends undefined ? T | undefined : T) : never;

/** The validated value of every key. */
export type Values = { readonly [K in KeyName]: ValueType<(typeof keys)[K]> };

/** Looks up the value of a key. */
export type ValueOf = <K extends KeyName>(key: K) => Values[K];
