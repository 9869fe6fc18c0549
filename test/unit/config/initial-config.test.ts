import { statfsSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { systemRandom } from "../../../src/base/index.ts";
import { initialConfig, loadClientConfig, loadConfig } from "../../../src/config/index.ts";
import { runFakeCli } from "../../support/cli/fake-cli.ts";
import { fakeConnect } from "../../support/cli/fake-cluster.ts";
import { configInput, problemsOf } from "../../support/config/config-input.ts";

const flags = { "object-storage": "s3://bucket/git?region=eu-1", database: ["postgres://db/git", "postgres://replica/git"] };
const named = { GITALY_CONFIG_FILE: "gitaly.toml" };
const throughVariable = (toml: string) => ({ ...configInput({ toml, env: named }), flags: {} });

test("the initial file opens every listener without --insecure, and has new secrets each time", () => {
  const load = () => loadConfig(configInput({ toml: initialConfig(configInput({ flags, env: named }), systemRandom) }));
  const [config, other] = [load(), load()];
  expect(config).toMatchObject({
    insecure: false,
    ignored: [],
    cluster: { replicas: 2 },
    grpc: { host: "::" },
    http: { host: "::" },
    gossip: { host: "::" },
    objectStorage: { url: flags["object-storage"] },
    database: { url: "postgres://db/git", replicas: ["postgres://replica/git"] },
  });
  const secrets = [config, other].flatMap(({ auth, cluster, httpAccess }) => [
    auth.token,
    ...cluster.encryptionKeys,
    ...httpAccess.tokenKeys,
  ]);
  expect(new Set(secrets).size).toBe(6);
});

test.each([
  [{ XDG_DATA_HOME: "/home" }, "/home/gitaly", 101 * 2 ** 30, 50 * 2 ** 30],
  [{ GITALY_DATA_DIR: "/data" }, "/data", 3 * 2 ** 30, 1.5 * 2 ** 30],
  [{ GITALY_DATA_DIR: "/data", GITALY_CACHE_DIR: "/ssd" }, "/ssd", 0, 2 ** 20],
])("with %j, the cache gets half of the free space of %s", (env, dir, freeBytes, maxBytes) => {
  const toml = initialConfig(configInput({ flags, env }), systemRandom, (asked) => (asked === dir ? freeBytes : 2 ** 50));
  expect(loadConfig(configInput({ toml })).cache.maxBytes).toBe(maxBytes);
});

test("a cache directory that does not exist yet is measured on its parent's disk", () => {
  const toml = initialConfig(configInput({ flags, env: { GITALY_CACHE_DIR: join(tmpdir(), "no", "such") } }), systemRandom);
  const { blocks, bsize } = statfsSync(tmpdir());
  expect(loadConfig(configInput({ toml })).cache.maxBytes).toSatisfy((bytes: number) => bytes > 2 ** 20 && bytes <= (blocks * bsize) / 2);
});

test("a URL with a password comes from the environment, and stays text in the file", () => {
  const url = 'postgres://git:a"b\\c@db/git';
  const env = { GITALY_DATABASE_URL: url, GITALY_OBJECT_STORAGE_URL: "file:///srv/git" };
  expect(loadConfig(configInput({ toml: initialConfig(configInput({ env }), systemRandom) })).database.url).toBe(url);
  expect(problemsOf(() => initialConfig(configInput({ flags: { ...flags, database: url } }), systemRandom))).toEqual([
    expect.stringContaining("GITALY_DATABASE_URL"),
  ]);
});

test("the initial file needs both URLs", () => {
  expect(problemsOf(() => initialConfig(configInput(), systemRandom))).toEqual([
    expect.stringContaining("--object-storage: is required"),
    expect.stringContaining("--database: is required"),
  ]);
});

test("GITALY_CONFIG_FILE names the file unless a flag does, and is named if the file is missing", () => {
  expect(loadConfig(throughVariable('node_name = "a"'))).toMatchObject({ nodeName: "a", ignored: [] });
  const env = { GITALY_CONFIG_FILE: "gone.toml" };
  expect(loadConfig(configInput({ toml: 'node_name = "b"', env })).nodeName).toBe("b");
  expect(problemsOf(() => loadConfig(configInput({ env })))).toEqual([
    "bad_config environment GITALY_CONFIG_FILE: cannot read gone.toml: ENOENT",
  ]);
});

test.each([
  ['listen_addr = "[::]:9000"', "http://127.0.0.1:9000"],
  ['listen_addr = "10.0.0.1:9000"', "http://10.0.0.1:9000"],
  ['socket_path = "/run/g.sock"\n[[storage]]\nname = "a"\npath = "/a"', "unix:/run/g.sock"],
])("commands find the node of the file %j", (toml, addr) => {
  expect(loadClientConfig(throughVariable(toml)).addr).toBe(addr);
});

test("commands use the node's certificate only if the node demands one from clients", () => {
  const toml = '[tls]\ncertificate_path = "/node.crt"\nkey_path = "/node.key"\n';
  const keyPathOf = (more: string) => loadClientConfig(throughVariable(`tls_listen_addr = "127.0.0.1:9999"\n${toml}${more}`)).keyPath;
  expect([keyPathOf(""), keyPathOf('client_ca_path = "/ca.crt"')]).toEqual([undefined, "/node.key"]);
});

test("advertised ports cannot be shared by several processes", () => {
  expect(problemsOf(() => loadConfig(configInput({ toml: "processes = 2\nadvertise_grpc_port = 9000" })))).toEqual([
    expect.stringContaining("advertise_grpc_port: cannot name each of several processes"),
  ]);
});

test.each([
  ["members", {}, ["grpc://127.0.0.1:9000", "of-file"]],
  ["members --addr http://other", {}, ["grpc://other:8075", "of-file"]],
  ["members", { GITALY_AUTH_TOKEN: "of-env" }, ["grpc://127.0.0.1:9000", "of-env"]],
  ["members --addr http://other", { GITALY_AUTH_TOKEN: "of-env", GITALY_CONFIG_FILE: "gone.toml" }, ["grpc://other:8075", "of-env"]],
  ["members", { GITALY_AUTH_TOKEN: "of-env", GITALY_CONFIG_FILE: "gone.toml" }, []],
  ["members", { GITALY_CONFIG_FILE: "gone.toml" }, []],
])("%s with %j connects to %j", async (line, env, expected) => {
  const connected: unknown[] = [];
  const open = fakeConnect({ cluster: { listMembers: async () => ({ members: [], ringFingerprint: "" }) } });
  const { code } = await runFakeCli(line, {
    env: { ...named, ...env },
    files: { "gitaly.toml": 'listen_addr = "127.0.0.1:9000"\n[auth]\ntoken = "of-file"' },
    deps: {
      loadClientConfig,
      connect: (address, token, tls) => {
        connected.push(address, token);
        return open(address, token, tls);
      },
    },
  });
  expect([code, connected]).toEqual([expected.length === 0 ? 2 : 0, expected]);
});
