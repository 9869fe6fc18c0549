import { mkdir } from "node:fs/promises";
import { homedir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { completeConfig, loadConfig, showConfig } from "../../../src/config/index.ts";
import { describeHttpAccess } from "../../../src/server/describe-access.ts";
import { tempDir } from "../../support/base/temp-dir.ts";
import { configInput, problemsOf } from "../../support/config/config-input.ts";

const load = (toml: string, env: Record<string, string> = {}) => loadConfig(configInput({ toml, env: { HOME: "/home/ann", ...env } }));
const joins = (address: string) => `cluster.join_addrs = ["${address}"]`;

test.each<[string, object]>([
  ['cache.max_bytes = "1.5GiB"', { cache: { maxBytes: 1.5 * 2 ** 30 } }],
  ['cgroups.memory_bytes = "2G"', { git: { cgroups: { memoryBytes: 2 ** 31 } } }],
  ['catalog.reconcile_interval = "1d"', { catalog: { reconcileIntervalMs: 86_400_000 } }],
  ["drain_linger = 0", { drainLingerMs: 0 }],
  ['storage.retention = "1d 12h"', { storage: { retentionMs: 129_600_000 } }],
  ['gitlab = { url = "http://h", secret_file = "s", http-settings.read_timeout = "5min" }', { gitlab: { readTimeoutMs: 300_000 } }],
  ['listen_addr = "localhost"', { grpc: { host: "localhost", port: 8075 } }],
  ['listen_addr = "tcp://127.0.0.1:1"', { grpc: { host: "127.0.0.1", port: 1 } }],
  ['http_addr = "::1"', { http: { host: "::1", port: 8076 } }],
  ['insecure = true\nhttp_addr = "*:80"', { http: { host: "0.0.0.0", port: 80 } }],
  ['cluster = { gossip_addr = "localhost", gossip_port = 1 }', { gossip: { host: "localhost", port: 1 } }],
  ['advertise_host = "[fd00::1:2]"', { advertiseHost: "fd00::1:2" }],
  ['advertise_host = "fd00::1:2"', { advertiseHost: "fd00::1:2" }],
  [joins("a"), { joinAddrs: [{ scheme: "grpc", host: "a", port: 8075 }] }],
  [joins("a:80"), { joinAddrs: [{ scheme: "grpc", host: "a", port: 80 }] }],
  [joins("TCP://a:1/"), { joinAddrs: [{ scheme: "grpc", host: "a", port: 1 }] }],
  [joins("tls://[::1]:1"), { joinAddrs: [{ scheme: "grpcs", host: "::1", port: 1 }] }],
  [joins("a:7946"), { joinAddrs: [{ scheme: "gossip", host: "a", port: 7946 }] }],
  ['data_dir = "~/x"\nhooks.custom_hooks_dir = "$HOME/h"', { dataDir: "/home/ann/x", hooks: { customHooksDir: "/home/ann/h" } }],
  ['data_dir = "./~/x"', { dataDir: "/home/u/~/x" }],
  ['socket_path = "unix:~/socket"', { socketPath: "/home/ann/socket" }],
  ['storage = [{ name = "default", path = "~" }]', { storages: [{ path: "/home/ann" }] }],
  [
    'git = { signing_key = "~/a", rotated_signing_keys = ["~/b"] }',
    { git: { signingKey: "/home/ann/a", rotatedSigningKeys: ["/home/ann/b"] } },
  ],
  ['object_storage.url = "/srv/my git#1"', { objectStorage: { url: "file:///srv/my%20git%231" } }],
  ['object_storage.url = "./store"', { objectStorage: { url: "file:///home/u/store" } }],
  ['backup.go_cloud_url = "~/backups"', { backup: { goCloudUrl: "file:///home/ann/backups" } }],
  ["\uFEFFprocesses = 2 \r\n", { processes: 2 }],
])("%j is understood, also as config show prints it", (toml, expected) => {
  expect(load(toml)).toMatchObject(expected);

  expect(load(showConfig(configInput({ toml, env: { HOME: "/home/ann" } })).toml)).toMatchObject(expected);
});

test.each([
  ['listen_addr = "8075"', /a port alone/],
  ['listen_addr = "::1:8075"', /\[ADDRESS\]:PORT/],
  ['prometheus_listen_addr = "localhost"', /no default port/],
  [joins("ann:hunter2@a"), /user or a password$/],
  ["drain_linger = 3", /with its unit/],
  ['cgroups.memory_bytes = "1,5G"', /comma/],
  [`data_dir = '"/srv/x"'`, /quotes are part of the path/],
  ["processes\u00a0= 2", /no-break/],
  ["processes = 2\rinsecure = true", /CR without an LF/],
  ["data_dir = “/x”", /typographic quotes/],
  ['data_dir = "~bob/x"', /~bob is not expanded/],
  ['object_storage.url = "$STATE/x"', /\$STATE is not expanded/],
  ['hooks.update_url = "ci.example.com/hook"', /must start with http/],
  ['hooks.update_url = "http://ann:pa#ss@h/"', /%23$/],
  ['hooks.update_url = "http://ann:pa/ss@h/"', /%2F/],
  ['hooks.update_url = "http://h/?token=***"', /is masked/],
])("%j is refused with the cause", (toml, cause) => {
  expect(problemsOf(() => load(toml))).toEqual([expect.stringMatching(cause)]);
});

test("variables may end in a line break, and a secret keeps its blanks", () => {
  const env = { GITALY_AUTH_TOKEN: "abc\n", GITALY_PROCESSES: "2\r", GITALY_INSECURE: "yes", GITALY_DATA_DIR: "~/x\r" };
  expect(load("", env)).toMatchObject({ auth: { token: "abc" }, processes: 2, insecure: true, dataDir: "/home/ann/x" });
  expect(load("", { GITALY_HOOKS_WEBHOOK_SECRET: "abc " }).hooks.webhookSecret).toBe("abc ");
});

test("a data directory that exists below a literal ~ stays in use", async () => {
  await using dir = await tempDir();
  await mkdir(join(dir.path, "~", "x"), { recursive: true });
  expect(loadConfig({ ...configInput({ toml: 'data_dir = "~/x"' }), cwd: dir.path }).dataDir).toBe(join(dir.path, "~", "x"));
});

test("a program may write the same forms", () => {
  expect(completeConfig({ dataDir: "~/x", joinAddrs: ["a:1"], objectStorage: { url: "/store" } }, "/home/u")).toMatchObject({
    dataDir: join(homedir(), "x"),
    joinAddrs: [{ host: "a", port: 1 }],
    objectStorage: { url: "file:///store" },
  });
});

test.each([
  ["https://ci.test/generic-webhook-trigger/", "https://ci.test/generic-webhook-trigger/"],
  ["https://ann:p@ss@ci.test:8443/job/?key=s3&s3&czM=", "https://***@ci.test:8443/job/?key=***&***&***"],
  ["https://s3@ci.test", "https://***@ci.test"],
  ["https://chat.test/services/T01/aB3dEfGhIjKlMnOpQrStUvWx", "https://chat.test/services/T01/***"],
  ["https://chat.test/api/webhooks/7/aB3dEf-GhIjKl_MnOpQr-StUvWx", "https://chat.test/api/webhooks/7/***"],
  ["https://chat.test/hooks/xkqjzmwbrtnfdphsgcvlyaeiou", "https://chat.test/hooks/***"],
])("the webhook %s stays as written, and is displayed as %s", async (url, displayed) => {
  const toml = `
    hooks = { pre_receive_url = "${url}", update_url = "${url}", post_receive_url = "${url}" }
    http = { auth = "webhook", webhook_url = "${url}" }
    gitlab = { url = "${url}", secret = "shared" }`;
  const config = load(toml);
  const urls = { "pre-receive": url, update: url, "post-receive": url };
  expect(config).toMatchObject({ hooks: { urls }, httpAccess: { auth: { url } }, gitlab: { url } });
  expect(showConfig(configInput({ toml })).settings.filter(({ value }) => value === displayed)).toHaveLength(5);
  expect(await describeHttpAccess(config)).toContain(` the webhook at ${new URL(url).origin} decides`);
});
