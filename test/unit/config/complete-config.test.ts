import { expect, test } from "vitest";
import { completeConfig, loadConfig, type ServerConfig } from "../../../src/config/index.ts";
import { type KeyName, keys } from "../../../src/config/keys.ts";
import { fieldOf } from "../../../src/config/program/fields.ts";
import { StaticSource } from "../../../src/db/index.ts";
import { configInput, problemsOf } from "../../support/config/config-input.ts";

const complete = (config: unknown) => completeConfig(config as ServerConfig, "/home/u");
const problems = (config: unknown) => problemsOf(() => complete(config)).map((line) => line.replace("bad_config  ", ""));

function ofCommand(toml = "") {
  const { ignored: _ignored, ...config } = loadConfig(configInput({ toml }));
  return config;
}

const database = (discovery: string) => `[database]\nurl = "postgres://db/app"\n[database.discovery]\ninterval = "5s"\n${discovery}`;
const secret = "0123456789abcdef0123";

/** Between them, these files make every optional part of the configuration appear. */
const files = [
  "",
  database('record = "db.example"'),
  database('source = "pg_auto_failover"\nmonitor_url = "postgres://monitor/m"'),
  database('source = "patroni"\npatroni_endpoints = ["http://p:8008"]'),
  database('source = "rds"\nrds_instance = "a"\nrds_region = "r"\nrds_endpoint = "http://rds"'),
  database('source = "rds"\nrds_cluster = "a"'),
  `[gitlab]\nurl = "http://gitlab"\nsecret = "${secret}"\n[tracing]\nendpoint = "http://traces:4318"\n[backup]\ngo_cloud_url = "file:///backups"`,
  `[http]\nauth = "webhook"\nwebhook_url = "http://who"\nwebhook_secret = "${secret}"`,
  '[http]\nauth = "basic"\npassword_file = "users"',
  `[auth]\ntoken = "${secret}"`,
  `[auth]\ntoken = "${secret}"\n[http]\nauth = "none"`,
  'socket_path = "s"\n[[storage]]\nname = "default"\npath = "repos"',
  '[[concurrency]]\nrpc = "/gitaly.A/B"\nmax_per_repo = 2\n[[git.config]]\nkey = "receive.fsck.badDate"\nvalue = "ignore"',
];

test("an empty configuration has the command's defaults", () => {
  expect(complete({})).toEqual(ofCommand());
});

test.each(files)("what the command has loaded passes unchanged: %j", (toml) => {
  expect(complete(ofCommand(toml))).toEqual(ofCommand(toml));
});

test("every key's field exists, so that a program's value gets the key's validation", () => {
  const configs = files.map((toml) => ofCommand(toml));
  const has = (value: unknown, [name, ...rest]: string[]): boolean =>
    name === undefined || (typeof value === "object" && value !== null && name in value && has(Reflect.get(value, name), rest));
  const lost = (Object.keys(keys) as KeyName[]).filter((key) => {
    const field = fieldOf(key);
    return field !== undefined && !configs.some((config) => has(config, field.split(".")));
  });
  expect(lost, "name the field of these keys in src/config/program/fields.ts").toEqual([]);
});

test.each<[ServerConfig, string]>([
  [{ dataDir: "data", cache: { maxBytes: 1024 } }, 'data_dir = "data"\n[cache]\nmax_bytes = 1024'],
  [{ grpc: "127.0.0.2:0", http: { port: 9 } }, 'listen_addr = "127.0.0.2:0"\nhttp_addr = "127.0.0.1:9"'],
  [{ joinAddrs: ["http://a"], nodeName: undefined }, '[cluster]\njoin_addrs = ["http://a"]'],
  [{ auth: { token: secret }, http: "0.0.0.0:80" }, `http_addr = "0.0.0.0:80"\n[auth]\ntoken = "${secret}"`],
  [{ auth: { token: secret }, httpAccess: { auth: undefined } }, `[auth]\ntoken = "${secret}"`],
  [{ auth: { token: secret }, httpAccess: { auth: { method: "token", secret } } }, `[auth]\ntoken = "${secret}"`],
  [{ auth: { token: secret }, httpAccess: { auth: { method: "none" } } }, `[auth]\ntoken = "${secret}"\n[http]\nauth = "none"`],
  [{ storage: { gcIntervalMs: 3_600_000_000 }, gitlab: {} }, '[storage]\ngc_interval = "1000h"'],
  [{ database: { url: "postgres://db/app", discovery: { record: "db.example", intervalMs: 5000 } } }, database('record = "db.example"')],
  [{ socketPath: "s", storages: [{ name: "default", path: "repos" }] }, 'socket_path = "s"\n[[storage]]\nname = "default"\npath = "repos"'],
])("a partial configuration means what the file means: %j", (config, toml) => {
  expect(complete(config)).toEqual(ofCommand(toml));
});

test("options that only a program can give are kept, and its objects are not frozen", () => {
  const source = new StaticSource([]);
  const balancer = { pureFunctions: ["f"], ssl: {} };
  const config = complete({ database: { url: "postgres://db/app", discovery: { source, intervalMs: 5 }, balancer } });
  expect(config.database.discovery).toEqual({ source, intervalMs: 5 });
  expect(config.database.balancer).toMatchObject({ ...balancer, poolSize: 10 });
  expect([source, balancer, balancer.pureFunctions].filter((given) => Object.isFrozen(given))).toEqual([]);
});

test.each<[unknown, string]>([
  [null, "config: must be an object"],
  [{ datadir: "x" }, "datadir: is not a setting"],
  [{ cluster: { warmUp: { speed: 1 } } }, "cluster.warmUp.speed: is not a setting"],
  [{ cluster: null }, "cluster: must be an object"],
  [{ dataDir: 7 }, "dataDir: must be a string"],
  [{ dataDir: "" }, "dataDir: must not be empty"],
  [{ processes: 0 }, "processes: must be a whole number from 1 to 64"],
  [{ drainLingerMs: "3s" }, "drainLingerMs: must be milliseconds"],
  [{ drainLingerMs: -1 }, "drainLingerMs: must be milliseconds"],
  [{ hooks: { timeoutMs: 1 } }, "hooks.timeoutMs: must be from 0.1s to 86400s"],
  [{ grpc: { port: 70_000 } }, "grpc: the port must be from 0 to 65535"],
  [{ limits: { rates: 3 } }, "limits.rates: must be a list"],
  [{ database: { replicas: ["postgres://r/app"] } }, "database.replicas: needs database.url"],
  [{ http: "0.0.0.0:80" }, "http: the HTTP listener on 0.0.0.0:80 is open beyond loopback"],
])("%j is refused", (config, expected) => {
  expect(problems(config)).toEqual([expect.stringContaining(expected)]);
  expect(() => complete(config)).toThrow(expected);
});

test("a complete configuration keeps values outside the command's bounds, as in 0.1.0", () => {
  const whole = ofCommand();
  const config = { ...whole, storage: { ...whole.storage, gcIntervalMs: 500 }, drainLingerMs: 1e8 };
  expect(complete(config)).toEqual(config);
});

test("a complete configuration may not open an unguarded listener, nor hold nonsense", () => {
  const open = { ...ofCommand(), grpc: { host: "0.0.0.0", port: 1, explicit: true } };
  expect(problems(open)).toEqual([expect.stringContaining("grpc: the gRPC listener on 0.0.0.0:1 is open beyond loopback")]);
  expect(problems({ ...open, insecure: true })).toEqual([]);
  expect(problems({ ...ofCommand(), drainLingerMs: Number.NaN })).toEqual(["drainLingerMs: must be milliseconds"]);
});
