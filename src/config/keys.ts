import { advertiseKeys } from "./advertise-keys.ts";
import { databaseKeys } from "./database-keys.ts";
import { gitKeys } from "./git-keys.ts";
import { heatKeys } from "./heat-keys.ts";
import { hookKeys } from "./hook-keys.ts";
import { hourMs, type KeySpec, key } from "./key-spec.ts";
import { auditKeys, limitKeys } from "./limit-keys.ts";
import { tlsKeys } from "./tls-keys.ts";
import { tracingKeys } from "./tracing-keys.ts";
import {
  duration,
  encryptionKey,
  flag,
  host,
  httpUrl,
  integer,
  lifetime,
  list,
  listenAddress,
  logLevel,
  nodeName,
  objectStorageUrl,
  oneOf,
  peerAddress,
  sharedSecret,
  signingSecret,
  size,
  storages,
  text,
  uint64,
  weight,
} from "./values.ts";
import { warmUpKeys } from "./warm-up-keys.ts";

/** Every key that has an effect now, by its name in the file. The reference page, the environment names and `config show` come from it. */
export const keys = {
  node_name: key(
    "string",
    nodeName,
    "Name of the node in the cluster and in the ring; chosen once and kept in the data directory.",
    undefined,
    {
      flag: "node-name",
      unset: "hostname, `:` and the gRPC port",
    },
  ),
  data_dir: key(
    "string",
    text(),
    "Directory of all that the node keeps: cache, embedded object store, embedded database, identity. A given one that is in use is an error.",
    undefined,
    {
      flag: "data-dir",
      unset:
        "`$XDG_DATA_HOME/gitaly`, else `~/.local/share/gitaly`; with `join_addrs` the first free one of `…-2`, `…-3`, …; with `[[storage]]`: `+gitaly/node` in the first storage",
    },
  ),
  listen_addr: key(
    "address",
    listenAddress,
    "Where gRPC listens. Port 0: any free one. An empty host: every interface.",
    "127.0.0.1:8075",
    {
      flag: "listen-addr",
    },
  ),
  tls_listen_addr: key(
    "address",
    listenAddress,
    "Where gRPC listens over TLS, beside `listen_addr`; in a file with `[[storage]]` and without `listen_addr`: instead of it. Other nodes and clients are sent here.",
    undefined,
    { flag: "tls-listen-addr", unset: "nowhere" },
  ),
  socket_path: key(
    "string",
    text(),
    "Unix socket on which gRPC listens as well; clients address it as `unix:PATH`. In a file with `[[storage]]` and without `listen_addr`: instead of a TCP port.",
    undefined,
    { unset: "none" },
  ),
  http_addr: key("address", listenAddress, "Where plain git over HTTP, the health endpoints and `/metrics` listen.", "127.0.0.1:8076", {
    flag: "http-addr",
  }),
  https_addr: key(
    "address",
    listenAddress,
    "Where the same as on `http_addr` is served over TLS, with the certificate in `[tls]`. Other nodes and clients are sent here.",
    undefined,
    { flag: "https-addr", unset: "nowhere" },
  ),
  prometheus_listen_addr: key("address", listenAddress, "A port of its own for `/metrics`.", undefined, {
    unset: "`/metrics` is on the HTTP listener",
  }),
  ...advertiseKeys,
  ready_file: key(
    "string",
    text(),
    "File that is written once the node can serve: a JSON object with its name, process id and addresses.",
    undefined,
    {
      flag: "ready-file",
      unset: "none",
    },
  ),
  processes: key(
    "integer",
    integer(1, 64),
    "How many processes serve on this machine, for one with many cores. Each is a node of the cluster; the first one starts the others and takes them along when it ends.",
    1,
    { flag: "processes" },
  ),
  insecure: key("boolean", flag, "Allows listeners beyond loopback that nothing guards.", false, { flag: "insecure" }),
  drain_linger: key(
    "duration",
    duration(0, hourMs),
    "How long a stopping node still accepts calls, so that others notice; 0 when it is alone.",
    "3s",
  ),
  graceful_restart_timeout: key(
    "duration",
    duration(0, 24 * hourMs),
    "How long running calls may take to finish when the node stops.",
    "60s",
  ),

  "auth.token": key(
    "secret",
    sharedSecret,
    "Secret that gRPC callers must know, as in Gitaly; the same for all nodes and clients. The flag names a file that contains it.",
    undefined,
    { flag: "token-file", unset: "everyone who reaches the gRPC port may call" },
  ),
  "auth.transitioning": key("boolean", flag, "Callers without the right token are let in and only counted.", false),

  ...tlsKeys,

  storage: key(
    "tables",
    storages,
    "Directories of bare repositories that the node serves on its own, without a cluster: each a table with `name` and `path`, the default storage first. Only in the file.",
    [],
  ),

  "storage.retention": key(
    "duration",
    lifetime,
    "How long a replaced state of a repository can still be read and restored, and a removed repository recreated. What it needs stays in the store for so long.",
    "7d",
  ),
  "storage.epoch_interval": key(
    "duration",
    lifetime,
    "How long a push may take, at least, before garbage collection shuts it out. Garbage that a push could still use stays for twice as long.",
    "24h",
  ),
  "storage.pending_timeout": key(
    "duration",
    lifetime,
    "After this time, garbage collection gives up a repository whose creation was begun and never finished.",
    "1h",
  ),
  "storage.gc_interval": key(
    "duration",
    lifetime,
    "How often the nodes look together for garbage in the whole store. Costs about ten requests for each repository.",
    "24h",
  ),
  "storage.max_record_format": key(
    "integer",
    integer(1, 1000),
    "The newest record format that the node writes. Set it on every node to the format of the release that you may roll back to. Features that need a newer format fail.",
    undefined,
    { unset: "the newest format that every member reads" },
  ),
  "storage.compactions": key(
    "integer",
    integer(0, 64),
    "How many repositories the node compacts at once; 0 leaves that to other nodes. Each takes one processor, when calls leave some, and disk for a second copy.",
    undefined,
    { unset: "a quarter of the processors, at least 1" },
  ),

  "cluster.enabled": key("boolean", flag, "Whether the node is part of a cluster; false beside `[[storage]]`, whatever the default.", true),
  "cluster.join_addrs": key(
    "list",
    list(peerAddress),
    "Members to join through: `http://HOST[:PORT]` or `grpc://HOST[:PORT]` (default port 8075), or `gossip://HOST[:PORT]` (default port 7946).",
    [],
    { flag: "join-addr" },
  ),
  "cluster.gossip_addr": key("address", listenAddress, "Where gossip listens, on UDP and TCP.", "127.0.0.1:7946", { flag: "gossip-addr" }),
  "cluster.gossip_port": key("integer", integer(0, 65535), "The port of `cluster.gossip_addr` alone.", undefined, {
    unset: "the port of `cluster.gossip_addr`",
  }),
  "cluster.replicas": key("integer", integer(1, 1000), "How many nodes serve one repository.", undefined, {
    unset: "what the cluster uses, 1 for a first node",
  }),
  "cluster.weight": key("number", weight, "Share of repositories relative to the other nodes.", 1),
  "cluster.adapt_weight": key(
    "boolean",
    flag,
    "Whether the node takes fewer repositories, at least a quarter of its share, while it has too much to do and others have room.",
    true,
  ),
  "cluster.zone": key(
    "string",
    text(64),
    "Name of the failure zone. The owners of a repository are spread over the zones, and clients prefer to read in their own.",
    undefined,
    { unset: "none" },
  ),
  "cluster.hash_seed": key("integer", uint64, "Seed of the ring's hash; the same on every node.", undefined, {
    unset: "what the cluster uses, 0 for a first node",
  }),
  "cluster.label": key("string", text(255), "Label that gossip packets of this cluster carry; the same on every node.", undefined, {
    unset: "none",
  }),
  "cluster.encryption_keys": key(
    "secrets",
    list(encryptionKey),
    "Keys that encrypt gossip, as `gitaly keygen` makes them; the same on every node. The first encrypts, all decrypt.",
    [],
  ),
  "cluster.encryption": key(
    "string",
    oneOf("required", "preferred", "accepted"),
    "What the keys are for. `preferred`: plaintext is taken as well. `accepted`: plaintext is sent, and taken as well. Both are there to turn encryption on node by node.",
    "required",
  ),
  "cluster.require_id": key("boolean", flag, "Refuses gossip members that do not send a cluster id.", false),
  "cluster.gossip_preset": key("string", oneOf("lan", "wan", "local"), "Timing of the failure detector.", "lan"),
  "cluster.suspicion_multiplier": key("integer", integer(1, 100), "Stretches the time before a suspect counts as failed.", undefined, {
    unset: "the preset's, 4 for `lan`",
  }),
  "cluster.suspicion_max_multiplier": key("integer", integer(1, 100), "Upper bound of that time, as a multiple of it.", undefined, {
    unset: "the preset's, 6 for `lan`",
  }),
  "cluster.probe_interval": key("duration", duration(10, hourMs), "Time between probes.", undefined, {
    unset: "the preset's, 1s for `lan`",
  }),
  "cluster.probe_timeout": key("duration", duration(1, hourMs), "How long a probe waits for its answer.", undefined, {
    unset: "the preset's, 500ms for `lan`",
  }),

  ...warmUpKeys,
  ...heatKeys,

  "object_storage.url": key(
    "url",
    objectStorageUrl,
    "Where repositories live: `file:///DIRECTORY` or `s3://BUCKET/PREFIX?endpoint=…&region=…&forcePathStyle=true`.",
    undefined,
    { flag: "object-storage", unset: "embedded, in `<data dir>/objects`; a joining node takes the cluster's" },
  ),
  "object_storage.public_url": key(
    "url",
    httpUrl,
    "Where clients reach the bucket's endpoint, or the nodes' HTTP if the store is a directory. With it, clones that ask for it get packs from there; the same on every node.",
    undefined,
    { unset: "all clones come from the node; signed URLs of git-lfs have the endpoint in `object_storage.url`" },
  ),
  "object_storage.on_outage": key(
    "string",
    oneOf("fail", "stale"),
    "What reads do while the object store does not answer. `stale`: they get the last version that the node knows, marked as such. Pushes fail in any case.",
    "fail",
  ),

  ...databaseKeys,
  ...hookKeys,

  "catalog.reconcile_interval": key(
    "duration",
    duration(0, 30 * 24 * hourMs),
    "How long after the last time the catalog is compared with the object store, by one node of the cluster; `0s`: never.",
    "1h",
  ),

  "cache.dir": key("string", text(), "Directory of the repository cache.", undefined, { unset: "`<data dir>/cache`" }),
  "cache.max_bytes": key("size", size, "How large the cache may grow; it evicts what was not used for the longest time.", "10GiB"),
  "cache.min_free_bytes": key(
    "size",
    size,
    "Free space that the cache leaves on its disk; a tenth of the disk where this is more than the whole disk.",
    "512MiB",
  ),
  "cache.max_answer_bytes": key(
    "size",
    size,
    "Disk space for answers to clones and fetches, beside the cache, so that git works once for all clients that ask for the same; `0`: for each client.",
    "2GiB",
  ),

  "lfs.signed_urls": key(
    "boolean",
    flag,
    "Whether clients of git-lfs up- and download large files directly from and to the bucket, through signed URLs. With false, or if the object store is a directory, the files go through the node.",
    true,
  ),
  "lfs.max_file_bytes": key("size", size, "The largest file that git-lfs may upload.", undefined, { unset: "any size" }),

  ...gitKeys,

  "http.auth": key(
    "string",
    oneOf("token", "basic", "webhook", "none"),
    "Who may use git over HTTP, besides whoever has a token for a repository. `token`: whoever knows `auth.token`. `basic`: the users in `http.password_file`. `webhook`: whom `http.webhook_url` lets in. `none`: everybody who reaches the listener.",
    undefined,
    { unset: "`token` if `auth.token` is set and asked for, else `none`" },
  ),
  "http.password_file": key(
    "string",
    text(),
    "The users and their passwords, as `htpasswd -B` writes them. Changes count after a second.",
    undefined,
    { unset: "none" },
  ),
  "http.webhook_url": key("url", httpUrl, "Where the node asks who may read or push.", undefined, { unset: "none" }),
  "http.webhook_secret": key(
    "secret",
    sharedSecret,
    "Signs the questions to the webhook, so that it can tell the nodes from others.",
    undefined,
    { unset: "they are not signed" },
  ),
  "http.webhook_timeout": key(
    "duration",
    duration(100, 60_000),
    "The webhook has to answer within this time; if it does not, the request is refused.",
    "5s",
  ),
  "http.webhook_grace": key(
    "duration",
    duration(0, 30 * 24 * hourMs),
    "While the webhook does not answer, people may go on fetching what it let them fetch within this time. Pushes are refused in any case.",
    "0s",
  ),
  "http.token_keys": key(
    "secrets",
    list(signingSecret),
    "Secrets behind `gitaly token create`, as `gitaly keygen` makes them; the same on every node. The first one signs, all verify: without its key, a token is revoked.",
    [],
  ),
  "http.names": key(
    "list",
    list(host),
    "Further host names in the URLs of clients, such as that of a proxy. Without `http.auth`, the HTTP listener answers only to these, to the advertised names and the machine's own, to `localhost` and to IP addresses, so that no web page can use it through a visitor's browser.",
    [],
  ),

  ...limitKeys,

  "routing.unaware_clients": key(
    "string",
    oneOf("serve", "refuse"),
    "What a gRPC client gets that asks the wrong node and cannot follow redirects.",
    "serve",
  ),
  "routing.http": key(
    "string",
    oneOf("redirect", "relay"),
    "How git over HTTP gets to a node that owns the repository. `redirect`: the client is sent there, unless it has to show credentials. `relay`: the node that was asked passes everything on.",
    "redirect",
  ),

  ...auditKeys,
  ...tracingKeys,

  "logging.level": key(
    "string",
    logLevel,
    'The least level that is logged: `"debug"`, `"info"`, `"warn"` or `"error"`. Gitaly\'s other names count as the nearest of these.',
    "info",
  ),
  "logging.format": key("string", oneOf("json", "text"), "Accepted for Gitaly's sake; log lines are JSON.", "json"),
  "logging.dir": key("string", text(), "Directory of the log file.", undefined, { unset: "logs go to stderr" }),
} as const;

/** The name of a key in the file, tables joined by dots. */
export type KeyName = keyof typeof keys;

/** The name that the environment has for a key of the file. */
export function envName(keyName: string): string {
  return `GITALY_${keyName.toUpperCase().replaceAll(/[^A-Z0-9]/g, "_")}`;
}

type ValueOf<S> = S extends KeySpec<infer T, infer D> ? (D extends undefined ? T | undefined : T) : never;

/** The value of every key, checked. */
export type Values = { readonly [K in KeyName]: ValueOf<(typeof keys)[K]> };
