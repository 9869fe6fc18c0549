import { execFileSync } from "node:child_process";
import { existsSync, mkdirSync, readFileSync, renameSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { beforeEach, expect, test } from "vitest";
import { CodedError, neverAborted, systemClock, systemRandom } from "../../../src/base/index.ts";
import { openClient } from "../../../src/cli/open-client.ts";
import { GitalyClient } from "../../../src/client/index.ts";
import { openObjectStore } from "../../../src/objectstore/index.ts";
import { noMetrics, silentLogger } from "../../../src/observability/index.ts";
import { expectedTlsHosts } from "../../../src/server/checks/check-tls.ts";
import { runChecks } from "../../../src/server/index.ts";
import { writeMoveMark } from "../../../src/storage/records/recorded-id.ts";
import { until } from "../../support/base/until.ts";
import { runFakeCli } from "../../support/cli/fake-cli.ts";
import { TempRepo } from "../../support/git/temp-repo.ts";
import { TlsFiles } from "../../support/network/tls-files.ts";
import { basic } from "../../support/policy/http-users.ts";
import { ServerFixture, type ServerNode } from "../../support/server/server-fixture.ts";
import { MemoryObjectStore } from "../../support/storage/memory-object-store.ts";

let nodes: ServerFixture;
beforeEach(async () => {
  nodes = await ServerFixture.open();
  return () => nodes[Symbol.asyncDispose]();
});

const at = (path: string) => join(nodes.root, path);
const script = (path: string, text: string) => writeFileSync(at(path), `#!/bin/sh\n${text}\n`, { mode: 0o755 });
const fails = (message: RegExp) => ({ ok: false, message: expect.stringMatching(message) });
const repository = { storageName: "default", relativePath: "a.git" };

async function checksOf({ server }: ServerNode, refresh = true) {
  await using client = new GitalyClient({ addresses: server.info.grpc });
  return Object.fromEntries((await client.cluster.status({ refresh })).checks.map((check) => [check.name, check]));
}

function storage(): string {
  mkdirSync(at("storage"), { recursive: true });
  return `[[storage]]\nname = "default"\npath = "${at("storage")}"\n`;
}

/** Starts a node that uses every kind of file. */
async function startEquipped(mode: string) {
  const files = await TlsFiles.create(nodes.root);
  for (const dir of ["hooks", "audit"]) mkdirSync(at(dir));
  writeFileSync(at("users"), `ada:$2y$10$${"a".repeat(53)}\n`);
  script("git", `exec ${execFileSync("sh", ["-c", "command -v git"]).toString().trim()} "$@"`);
  execFileSync("ssh-keygen", ["-q", "-t", "ed25519", "-N", "", "-f", at("key")]);
  const env = {
    ...files.settings,
    ...{ GITALY_HTTP_AUTH: "basic", GITALY_HTTP_PASSWORD_FILE: at("users"), GITALY_AUDIT_FILE: at("audit/log") },
    ...{ GITALY_HOOKS_CUSTOM_HOOKS_DIR: at("hooks"), GITALY_GIT_BIN_PATH: at("git"), GITALY_GIT_SIGNING_KEY: at("key") },
  };
  const toml = mode === "standalone" ? storage() : undefined;
  const node = await nodes.start("a", {}, { env, ...(toml && { toml }) });
  await node.server.whenReady(neverAborted);
  return { node, files, config: nodes.config("checked", {}, env, toml) };
}

/** These lines of `gitaly check` restate the configuration, and cannot fail. */
const descriptions = ["grpc_access", "https_access", "gossip_access", "metrics_access"];

test.each(["clustered", "standalone"])("status of a %s node has a counterpart for each check of gitaly check", async (mode) => {
  const { node, config } = await startEquipped(mode);
  const names: string[] = [];
  for await (const { name } of runChecks(config)) if (!descriptions.includes(name)) names.push(name);
  expect(names).toEqual(expect.arrayContaining(["git", "tls", "hooks", "http_access", "audit_log"]));
  const running = await checksOf(node);
  expect(names.filter((name) => !(name in running))).toEqual([]);
});

test("status fails while a program or file of the node is unusable, and recovers with it", async () => {
  const { node, files } = await startEquipped("standalone");
  const failing = async () => Object.values(await checksOf(node)).filter(({ ok, name }) => !ok && name !== "background_tasks");
  expect(await failing()).toEqual([]);
  const nothing = () => {};
  const faults: readonly [name: string, path: string, replace: () => void, message: RegExp][] = [
    ["git", "git", nothing, /no git program/],
    ["git", "git", () => script("git", "echo git version 2.20.1"), /too old/],
    ["git", "git", () => script("git", "exit 127"), /does not run/],
    ["http_access", "users", nothing, /cannot be read.*users, ENOENT/],
    ["http_access", "users", () => writeFileSync(at("users"), "ada:plain\n"), /line 1 lets nobody in/],
    ["signing_key", "key", nothing, /cannot be read: ENOENT/],
    ["audit_log", "audit", nothing, /cannot be written/],
    ["storage default", "storage", () => mkdirSync(at("storage")), /cannot be read/],
    ["tls", "node.crt", () => writeFileSync(at("node.crt"), files.issue().certificate), /does not start with these files.*mismatch/],
  ];
  for (const [name, path, replace, message] of faults) {
    renameSync(at(path), at("intact"));
    replace();
    expect(await failing()).toContainEqual({ name, ...fails(message) });
    rmSync(at(path), { recursive: true, force: true });
    renameSync(at("intact"), at(path));
    expect(await failing()).toEqual([]);
  }

  await files.replace(files.issue({ hosts: ["elsewhere"] }));
  await node.runTask("local_checks");
  expect((await checksOf(node, false))["tls"]).toMatchObject(fails(/clients are sent to 127.0.0.1/));
  await using client = new GitalyClient({ addresses: node.server.info.grpc });
  expect(await client.server.readinessCheck({})).toMatchObject({ Result: "okResponse" });
});

test.each([
  ["clustered", false],
  ["standalone", true],
])("a %s node whose gRPC certificate has only the name that clients use passes the check: %s", async (mode, ok) => {
  const files = await TlsFiles.create(nodes.root);
  await files.replace(files.issue({ hosts: ["gitaly.example.com"] }));
  const { GITALY_HTTPS_ADDR: _https, ...env } = files.settings;
  const toml = mode === "standalone" ? storage() : undefined;
  const node = await nodes.start("a", {}, { env, ...(toml && { toml }) });
  await node.server.whenReady(neverAborted);
  expect((await checksOf(node))["tls"]).toMatchObject({ ok });
  expect(expectedTlsHosts(nodes.config("checked", {}, env, toml))).toEqual(ok ? [] : ["127.0.0.1"]);
});

test("status fails while audit lines are lost, and no log shows a token that was sent as a user name", async () => {
  symlinkSync("/dev/full", at("audit.log"));
  const [token, second] = ["the-first-token", "the-second-token"];
  const env = { GITALY_AUTH_TOKEN: token, GITALY_AUTH_SECOND_TOKEN: second, GITALY_AUDIT_FILE: at("audit.log") };
  const node = await nodes.start("a", {}, { env, toml: storage() });
  await node.server.whenReady(neverAborted);
  await using client = new GitalyClient({ addresses: node.server.info.grpc, token: second });
  const check = async () => (await client.cluster.status({ refresh: true })).checks.find(({ name }) => name === "audit_log");
  const attempt = async () => {
    for (const user of [token, second]) {
      const url = `http://${node.server.info.http}/a.git/info/refs?service=git-receive-pack`;
      await (await fetch(url, { headers: { authorization: basic(user, "wrong") } })).text();
    }
  };
  await attempt();
  expect(await check()).toMatchObject(fails(/went to the node's log.*ENOSPC/));
  rmSync(at("audit.log"));
  await until("the file is reopened", () => attempt().then(() => existsSync(at("audit.log"))));
  await attempt();
  expect(await check()).toMatchObject({ ok: true });
  for (const text of [node.log.join(), readFileSync(at("audit.log"), "utf8")]) {
    expect(text).toContain('"user":"***"');
    expect(text).not.toMatch(/the-(first|second)-token/);
  }
});

test("status finds a store that refuses only writes, or whose clock differs", async () => {
  let skewMs = 0;
  let isDenied = false;
  const objectStore = new MemoryObjectStore({ now: () => Date.now() + skewMs });
  const put = objectStore.put.bind(objectStore);
  objectStore.put = (...args) =>
    isDenied ? Promise.reject(new CodedError("store_unavailable", "denied", { refused: true })) : put(...args);
  const node = await nodes.start("a", {}, { objectStore });
  await node.idle();
  const line = async (refresh: boolean) => (await checksOf(node, refresh))["object_storage"];
  skewMs = 3_600_000;
  expect(await line(true)).toMatchObject({ ok: true, note: true, message: expect.stringContaining("60 minutes behind") });
  [skewMs, isDenied] = [0, true];
  expect(await line(true)).toMatchObject(fails(/denied/));
  isDenied = false;
  expect(await line(true)).toEqual({ name: "object_storage", ok: true, message: "" });

  isDenied = true;
  await using client = new GitalyClient({ addresses: node.server.info.grpc });
  await expect(client.repository.createRepository({ repository })).rejects.toThrow();
  await until("the refusal outlasts a read that succeeds", async () => {
    await node.runTask("write_fence");
    return (await line(false))?.ok === false;
  });
});

test.each(["clustered", "standalone"])("a %s node refuses writes once its hooks have vanished, and keeps notifications", async (mode) => {
  const start = async () => {
    const env = { GITALY_HOOKS_CUSTOM_HOOKS_DIR: at("hooks") };
    const started = await nodes.start("a", {}, { env, ...(mode === "standalone" && { toml: storage() }) });
    await started.server.whenReady(neverAborted);
    return started;
  };
  let node = await start();
  await using client = new GitalyClient({ addresses: node.server.info.grpc });
  await using work = await TempRepo.create();
  await client.repository.createRepository({ repository });
  await work.commit("a.txt", "one\n");
  const push = (branch: string) => work.git("push", "-q", `http://${node.server.info.http}/a.git`, `main:refs/heads/${branch}`);
  await push("main");
  expect((await checksOf(node))["hooks"]).toMatchObject(fails(/does not exist/));

  for (const dir of ["pre-receive.d", "post-receive.d"]) mkdirSync(at(`hooks/${dir}`), { recursive: true });
  script("hooks/pre-receive.d/vanish", `mv ${at("hooks")} ${at("volume")}`);
  script("hooks/post-receive.d/record", `cat >> ${at("notified")}`);
  expect((await checksOf(node))["hooks"]).toMatchObject({ ok: true });
  await push("during");
  await expect(push("after")).rejects.toThrow(/remote rejected.*the server cannot read its hooks/);
  const user = { glId: "user-1", name: Buffer.from("Ada"), email: Buffer.from("ada@example.com") };
  const branch = { repository, user, branchName: Buffer.from("after"), startPoint: Buffer.from("main") };
  await expect(client.operation.userCreateBranch(branch)).rejects.toThrow(/cannot read its hooks/);
  expect((await checksOf(node))["hooks"]).toMatchObject(fails(/pushes are refused.*vanished/));

  await node.idle();
  await node.server.destroy();
  node = await start();
  await until("the notification waits", async () => (await checksOf(node, false))["hook_outbox"] !== undefined);
  await node.server.destroy();
  expect(existsSync(at("notified"))).toBe(false);
  renameSync(at("volume"), at("hooks"));
  node = await start();
  await until("it is delivered", () => existsSync(at("notified")) && readFileSync(at("notified"), "utf8").includes("refs/heads/during"));
});

test("a node whose store was moved is fenced in status, members, health checks and on its page", async () => {
  const [from, to] = [pathToFileURL(at("old")).href, pathToFileURL(at("new")).href];
  const node = await nodes.start("a", { "object-storage": from });
  await node.idle();
  await using store = await openObjectStore(from, { clock: systemClock, random: systemRandom, logger: silentLogger, metrics: noMetrics });
  await writeMoveMark(store, node.server.info.clusterId, { clusterId: "1".repeat(32), description: to }, neverAborted);
  await node.runTask("write_fence");
  const addr = node.server.info.grpc;
  const cli = (command: string) => runFakeCli([command, "--json", "--addr", addr], { deps: { clock: systemClock, connect: openClient } });
  const status = await cli("status");
  expect([status.code, JSON.parse(status.stdout).state]).toEqual([1, "fenced"]);
  expect(JSON.parse((await cli("members")).stdout)).toMatchObject([{ status: "fenced" }]);
  await using client = new GitalyClient({ addresses: addr });
  expect((await client.cluster.listMembers({})).members).toMatchObject([{ status: "fenced" }]);
  expect(await client.health.check({ service: "" })).toMatchObject({ status: "NOT_SERVING" });
  const page = await (await fetch(`http://${node.server.info.http}/-/cluster`)).text();
  expect(page).toMatch(/class="warn">[^<]*fail[^<]*storages.*class="state fenced"/s);
});

test("status waits for a database that is starting, instead of failing", async () => {
  const node = await nodes.start("a", {}, { env: { GITALY_DATABASE_URL: "" } });
  await node.server.whenReady(neverAborted);
  expect((await checksOf(node))["database"]).toMatchObject({ ok: true });
});
