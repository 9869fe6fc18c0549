import { expect, test } from "vitest";
import { loadConfig } from "../../../src/config/index.ts";
import { configInput, problemsOf } from "../../support/config/config-input.ts";

const load = (given: Parameters<typeof configInput>[0]) => loadConfig(configInput(given));
const problems = (given: Parameters<typeof configInput>[0]) => problemsOf(() => load(given));

test("keys of Gitaly's without an effect are accepted and listed", () => {
  const toml = `
    bin_dir = "/opt/gitaly"
    [git]
    use_bundled_binaries = true
    [[git.config]]
    key = "a"
    value = "b"
    [prometheus]
    grpc_latency_buckets = [1.0]
    [cgroups]
    metrics_enabled = true
    [logging]
    sentry_dsn = "x"`;
  const { ignored } = load({ toml, env: { GITALY_PID_FILE: "/x", GITALY_NO_SUCH_KEY: "1", HOME: "/h" } });
  expect([...ignored].sort()).toEqual(
    [
      "GITALY_NO_SUCH_KEY",
      "GITALY_PID_FILE",
      "bin_dir",
      "cgroups.metrics_enabled",
      "git.config",
      "git.use_bundled_binaries",
      "logging.sentry_dsn",
      "prometheus",
    ].sort(),
  );
});

test("every bad key is listed, with its line, in the order of the file", () => {
  const toml = [
    'listen_addr = "no where"',
    "drain_linger = 3",
    "[cluster]",
    'replicas = "two"',
    "replicsa = 2",
    'join_addrs = ["http://ok", "ftp://bad", 3]',
    "[nonsense]",
    "[cache]",
    "max_bytes = [",
    "  1 ]",
    "[cluster.deep]",
    '"a b" = { c = 1 }',
    "[database]",
    'url = "mysql://u:geheim@h"',
  ].join("\n");
  const found = problems({ toml, env: { GITALY_CLUSTER_WEIGHT: "-1" }, flags: { "http-addr": "x:y" } });
  expect(found).toEqual([
    'bad_config gitaly.toml:1 listen_addr: must be HOST or HOST:PORT, not "no where"',
    'bad_config gitaly.toml:2 drain_linger: must be a duration with its unit, like "10s" or "1m30s", not 3',
    'bad_config gitaly.toml:4 cluster.replicas: must be a whole number from 1 to 1000, not "two"',
    "bad_config gitaly.toml:5 cluster.replicsa: unknown key; did you mean cluster.replicas?",
    "bad_config gitaly.toml:6 cluster.join_addrs: entry 2 must be HOST[:PORT], or https://HOST[:PORT] for TLS",
    "bad_config gitaly.toml:6 cluster.join_addrs: entry 3 must be a string",
    "bad_config gitaly.toml:7 nonsense: unknown table",
    'bad_config gitaly.toml:9 cache.max_bytes: must be a number of bytes, or text like "10GiB"',
    'bad_config gitaly.toml:12 cluster.deep."a b".c: unknown key',
    "bad_config gitaly.toml:14 database.url: must be postgres://[USER[:PASSWORD]@]HOST[:PORT]/NAME",
    "bad_config environment GITALY_CLUSTER_WEIGHT: must be above 0 and at most 1000000, not -1",
    'bad_config command line --http-addr: must be HOST or HOST:PORT, not "x:y"',
  ]);
});

test("a syntax error names its line and never repeats the text, which may hold a secret", () => {
  expect(problems({ toml: 'a = 1\nb = "geheim' })).toEqual([expect.stringMatching(/^bad_config gitaly\.toml:2 : not valid TOML: /)]);
  expect(problems({ toml: 'a = 1\nb = "geheim' }).join()).not.toContain("geheim");
});

test("a file that cannot be read is one problem", () => {
  expect(problems({ flags: { config: "other.toml" } })).toEqual(["bad_config command line --config: cannot read other.toml: ENOENT"]);
});

const badValues: readonly [toml: string, message: RegExp][] = [
  ['node_name = "a b"', /1 to 128 of/],
  ['node_name = ""', /1 to 128 of/],
  ['data_dir = ""', /must not be empty/],
  ['data_dir = "a\\u0000b"', /control characters/],
  ['listen_addr = "127.0.0.1:65536"', /from 0 to 65535/],
  ['listen_addr = "https://h:1"', /does not serve https:/],
  ['advertise_host = "h:1"', /without a port/],
  ['advertise_http = "http://u@h"', /without a user/],
  ['advertise_http = "ftp://h"', /http:\/\//],
  ["cluster.replicas = 0", /from 1 to 1000/],
  ["cluster.replicas = 1.5", /from 1 to 1000/],
  ["cluster.weight = 0", /above 0/],
  ["cluster.weight = inf", /above 0/],
  ["cluster.weight = nan", /above 0/],
  ["cluster.hash_seed = -1", /18446744073709551615/],
  ['cluster.hash_seed = "x"', /18446744073709551615/],
  ['cluster.gossip_preset = "moon"', /"lan" or "wan" or "local"/],
  ['cluster.probe_interval = "1"', /duration with its unit/],
  ['cluster.probe_interval = "1ms"', /must be from 0\.01s/],
  ['drain_linger = "-1s"', /duration with its unit/],
  ["cluster = 3", /must be a table/],
  ["cluster.replicas = { a = 1 }", /from 1 to 1000/],
  ['cluster.join_addrs = "http://h"', /must be a list/],
  ['cluster.join_addrs = ["http://h:0"]', /from 1 to 65535/],
  ['cluster.join_addrs = ["http://h/path"]', /without a path/],
  ['cluster.join_addrs = ["http://u:p@h"]', /user or a password/],
  ['object_storage.url = "s3:///p"', /s3:\/\/BUCKET/],
  ['object_storage.url = "azblob://account:/key@container"', /write "\/" as %2F/],
  ['object_storage.url = "file://host/d"', /file:\/\/\/DIRECTORY/],
  ['object_storage.url = "d/e"', /file:\/\/\/DIRECTORY/],
  ['cache.max_bytes = "10 apples"', /10GiB/],
  ["cache.max_bytes = -1", /10GiB/],
  ['object_storage.on_outage = "shrug"', /"fail" or "stale"/],
  ["insecure = 1", /true or false/],
  ['cluster.probe_interval = "1s"\ncluster.probe_timeout = "2s"', /probe_timeout.*must not be longer/],
  ['cluster.probe_interval = "400ms"', /probe_interval.*after 500 ms.*must not be longer than the 400 ms/],
  ['cluster.gossip_preset = "wan"\ncluster.probe_interval = "2s"', /probe_interval.*after 3000 ms.*must not be longer/],
  ['database.replicas = ["postgres://r"]', /needs database\.url/],
  ['database.sticking.store = "redis"', /needs database\.sticking\.redis_url/],
  ['database.sticking.redis_url = "redis://h"', /needs database\.sticking\.store = "redis"/],
  ['[database.sticking]\nstore = "redis"\nredis_url = "h:6379"', /must be redis:/],
  ['listen_addr = "127.0.0.1:9"\nhttp_addr = "127.0.0.1:9"', /HTTP and gRPC cannot both/],
];

test.each(badValues)("%s is refused", (toml, message) => {
  expect(problems({ toml })).toEqual([expect.stringMatching(message)]);
});

const guarded: readonly [toml: string, what: string][] = [
  ['listen_addr = "0.0.0.0:1"', "the gRPC listener on 0.0.0.0:1"],
  ['listen_addr = ":1"', "the gRPC listener on 0.0.0.0:1"],
  ['http_addr = "192.0.2.1:1"', "the HTTP listener on 192.0.2.1:1"],
  ['cluster.gossip_addr = "[::]:1"', "the gossip listener on [::]:1"],
];

test.each(guarded)("%s needs --insecure", (toml, what) => {
  expect(problems({ toml })).toEqual([expect.stringContaining(what)]);
  expect(problems({ toml })[0]).toContain("--insecure");
  expect(problems({ toml, flags: { insecure: true } })).toEqual([]);
});

test.each(["localhost:1", "LOCALHOST:1", "127.0.0.1:1", "127.255.0.9:1", "[::1]:1", "[0:0:0:0:0:0:0:1]:1"])("%s is loopback", (addr) => {
  expect(problems({ flags: { "listen-addr": addr } })).toEqual([]);
});

test.each([
  ["database", ["postgres://u:geheim@h/d"]],
  ["database", ["postgres://h/d", "postgres://h/d?user=u&password=geheim"]],
  ["object-storage", "s3://key:geheim@bucket"],
  ["object-storage", "azblob://account:geheim@container"],
  ["object-storage", "azblob://container?sv=2025-01-05&sig=geheim"],
  ["join-addr", ["http://u:geheim@h"]],
  ["advertise-http", "http://u:geheim@h"],
])("a password in --%s is refused with the way out, and not repeated", (flag, value) => {
  const found = problems({ flags: { [flag]: value } }).join("\n");
  expect(found).toMatch(/does not belong on the command line.*use the file or GITALY_/);
  expect(found).not.toContain("geheim");
});
