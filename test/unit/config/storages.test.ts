import { parse } from "smol-toml";
import { expect, test } from "vitest";
import { loadConfig, showConfig } from "../../../src/config/index.ts";
import { configInput, problemsOf } from "../../support/config/config-input.ts";

const load = (given: Parameters<typeof configInput>[0]) => loadConfig(configInput(given));
const problems = (given: Parameters<typeof configInput>[0]) => problemsOf(() => load(given));

const storage = (name: string, path: string) => `[[storage]]\nname = "${name}"\npath = "${path}"\n`;

/** As an installation of Gitaly has it, with the keys that it sets to nothing. */
const gitalyFile = `
socket_path = "/home/git/gitlab/tmp/sockets/private/gitaly.socket"
bin_dir = "/home/git/gitaly/_build/bin"
runtime_dir = "/home/git/gitaly/run"
listen_addr = ""
tls_listen_addr = ""
prometheus_listen_addr = "localhost:9236"
graceful_restart_timeout = "1m0s"

[auth]
token = ""

[tls]

[git]
bin_path = ""
catfile_cache_size = 100

[[storage]]
name = "default"
path = "/home/git/repositories"

[[storage]]
name = "fast"
path = "../../mnt/fast/"

[logging]
level = "warning"
format = "json"

[transactions]
enabled = false

[gitlab-shell]
dir = "/home/git/gitlab-shell"
`;

test("a configuration file of Gitaly's gives a node with its storages, its socket and no TCP port for gRPC", () => {
  const config = load({ toml: gitalyFile });
  expect(config).toMatchObject({
    storages: [
      { name: "default", path: "/home/git/repositories" },
      { name: "fast", path: "/mnt/fast" },
    ],
    socketPath: "/home/git/gitlab/tmp/sockets/private/gitaly.socket",
    grpc: undefined,
    http: { host: "127.0.0.1", port: 8076 },
    prometheus: { host: "localhost", port: 9236 },
    git: { binPath: "git" },
    logging: { level: "warn" },
  });
  expect([...config.ignored].sort()).toEqual(["bin_dir", "git.catfile_cache_size", "runtime_dir", "transactions.enabled"]);
});

test("gRPC listens on TCP beside the socket where listen_addr is given, and in a cluster always", () => {
  const socket = 'socket_path = "/run/gitaly.socket"\n';
  expect(load({ toml: `${socket}listen_addr = "localhost:9999"\n${storage("a", "/a")}` }).grpc).toMatchObject({ port: 9999 });
  expect(load({ toml: socket })).toMatchObject({ grpc: { port: 8075 }, socketPath: "/run/gitaly.socket" });
});

test("two names for one directory are allowed, and so are directories whose names begin alike", () => {
  expect(problems({ toml: storage("a", "/srv/git") + storage("b", "/srv/git/") + storage("c", "/srv/git2") })).toEqual([]);
});

test.each([
  [storage("a", "/a") + storage("a", "/b"), ['bad_config gitaly.toml:4 storage[1]: two storages have the name "a"']],
  [
    storage("a", "/srv/git/x") + storage("b", "/srv/git"),
    ['bad_config gitaly.toml:4 storage[1]: the directories of "a" and "b" must not be one inside the other: /srv/git/x, /srv/git'],
  ],
  [
    `${storage("a", "/a")}[[storage]]\nname = "b"\nnope = 1\n`,
    [
      "bad_config gitaly.toml:4 storage[1].path: must be a string",
      "bad_config gitaly.toml:4 storage[1]: has a name and a path, and no nope",
    ],
  ],
  [storage("a/b", "/a"), ['bad_config gitaly.toml:2 storage[0].name: must not contain "/" nor be "." or ".."']],
  [storage("", "/a"), ["bad_config gitaly.toml:2 storage[0].name: must not be empty"]],
  ["storage = 3", ["bad_config gitaly.toml:1 storage: must be [[storage]] tables in the file, each with a name and a path, not 3"]],
  ["cluster.enabled = false", [expect.stringMatching(/^bad_config gitaly.toml:1 cluster.enabled: .*needs a \[\[storage\]\]/)]],
  [`cluster.enabled = true\n${storage("a", "/a")}`, [expect.stringMatching(/gitaly.toml:1 cluster.enabled: must not be true beside/)]],
])("%j is refused", (toml, expected) => {
  expect(problems({ toml })).toEqual(expected);
});

test("what belongs to a cluster is refused beside a storage, with a sentence for each key", () => {
  const toml = `object_storage.url = "s3://b"\ncluster.replicas = 2\ncache.dir = "/c"\n${storage("a", "/a")}`;
  const given = { toml, env: { GITALY_DATABASE_URL: "postgres://h/d" }, flags: { "join-addr": ["http://h"], processes: "2" } };
  expect(problems(given)).toEqual([
    expect.stringMatching(/^bad_config gitaly.toml:1 object_storage.url: .* has no object store$/),
    expect.stringMatching(/^bad_config gitaly.toml:2 cluster.replicas: .* is not part of a cluster$/),
    expect.stringMatching(/^bad_config gitaly.toml:3 cache.dir: .* has no cache$/),
    expect.stringMatching(/^bad_config command line --processes: only one process/),
    expect.stringMatching(/^bad_config command line --join-addr: .* joins no cluster$/),
    expect.stringMatching(/^bad_config environment GITALY_DATABASE_URL: .* has no database$/),
  ]);
});

test("settings for git that guard something are refused, and those about speed are named as ignored", () => {
  const entry = (key: string) => `[[git.config]]\nkey = "${key}"\nvalue = "1"\n`;
  expect(load({ toml: entry("pack.threads") + entry("receive.fsckObjects") }).ignored).toEqual(["git.config"]);
  expect(problems({ toml: entry("pack.threads") + entry("transfer.hideRefs") })).toEqual([
    expect.stringMatching(/^not_built_yet gitaly.toml:4 git.config\[1\]: transfer.hideRefs: .* not built yet/),
  ]);
});

test("a storage cannot come from the environment", () => {
  expect(problems({ env: { GITALY_STORAGE: "/srv/git" } })).toEqual([
    expect.stringMatching(/GITALY_STORAGE: must be \[\[storage\]\] tables/),
  ]);
});

test("config show leaves out what means nothing without a cluster, and what it prints can be loaded again", () => {
  const input = configInput({ toml: gitalyFile });
  const { toml, settings } = showConfig(input);
  expect(settings.map(({ key }) => key).filter((key) => /^(cluster\.[^e]|cache|database|object_storage|listen_addr)/.test(key))).toEqual(
    [],
  );
  expect(() => parse(toml)).not.toThrow();
  const { ignored: _, ...again } = load({ toml });
  const { ignored: __, ...before } = loadConfig(input);
  const explicit = (config: object) =>
    JSON.stringify(config, (key, value) => (key === "explicit" ? true : typeof value === "bigint" ? String(value) : value));
  expect(explicit(again)).toEqual(explicit(before));
});
