import { once } from "node:events";
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { filesOfProcesses } from "../support/base/process-files.ts";
import { until } from "../support/base/until.ts";
import { git } from "../support/git/stock-git.ts";
import { listenToGossip } from "../support/gossip/listen-to-gossip.ts";
import { basic } from "../support/policy/http-users.ts";
import { type GitalyProcess, gitaly, type ReadyFacts, removeDataDirs, startGitaly } from "../support/server/gitaly-process.ts";

// Nodes with a token, as an operator runs them, one with a second process. The last test searches all that they and the commands have said.
const secret = "correct-horse-battery-staple";
const next = `${secret}-next`;
const root = mkdtempSync(join(tmpdir(), "token-"));
const tokenFile = join(root, "token");
const env = { GITALY_LOGGING_LEVEL: "debug", GITALY_DATABASE_URL: "postgres://nobody@127.0.0.1:1/none" };
const nodes: GitalyProcess[] = [];
const facts: ReadyFacts[] = [];
/** Everything that somebody else could see, by where it was. */
const seen = new Map<string, string>();

async function run(name: string, args: readonly string[], more: Readonly<Record<string, string>> = {}) {
  const result = await gitaly(args, { env: { ...env, ...more } });
  seen.set(`${name} ${seen.size}`, result.stdout + result.stderr);
  return result;
}

const addr = (i: number) => ["--addr", `http://${facts[i]?.grpc}`];

beforeAll(async () => {
  // As Notepad saves it.
  writeFileSync(tokenFile, `\uFEFF${secret}\r\n`, { mode: 0o600 });
  nodes.push(startGitaly(join(root, "n1"), ["--token-file", tokenFile, "--processes", "2"], { ...env, GITALY_AUTH_SECOND_TOKEN: next }));
  facts.push((await nodes[0]?.ready()) as ReadyFacts);
  // The other one has the token from its environment.
  nodes.push(startGitaly(join(root, "n2"), ["--join-addr", `${facts[0]?.grpc}`], { ...env, GITALY_AUTH_TOKEN: `${secret}\n` }));
  facts.push((await nodes[1]?.ready()) as ReadyFacts);
});

afterAll(async () => {
  for (const node of nodes) await node[Symbol.asyncDispose]();
  await removeDataDirs(root);
  rmSync(root, { recursive: true, force: true });
});

test("commands have the token from a file or from the environment, and ask the other nodes with it too", async () => {
  const members = async (args: readonly string[], more: Readonly<Record<string, string>>) => {
    const { stdout } = await run("members", ["members", "--json", ...addr(0), ...args], more);
    return (JSON.parse(stdout) as { status: string; fingerprint: string | null }[]).filter(
      ({ status, fingerprint }) => status === "ready" && fingerprint !== null,
    ).length;
  };
  await until("the cluster has three members", async () => (await members(["--token-file", tokenFile], {})) === 3);
  expect(await members([], { GITALY_AUTH_TOKEN: secret })).toBe(3);
});

test("the second token works in both processes of the node that has it, and status calls that a rotation", async () => {
  const { stdout } = await run("members", ["members", "--json", ...addr(0)], { GITALY_AUTH_TOKEN: secret });
  const others = (JSON.parse(stdout) as { grpc: string }[]).map(({ grpc }) => grpc).filter((grpc) => grpc !== facts[1]?.grpc);
  expect(others).toHaveLength(2);
  for (const grpc of others) {
    const status = await run("next", ["status", "--addr", grpc], { GITALY_AUTH_TOKEN: next });
    expect(status.stdout).toMatch(/^note +settings.* auth\.token differs .* rotation in progress$/m);
  }
});

test("a token file may be UTF-16 or end in blank lines, and --addr takes what members prints", async () => {
  const file = join(root, "saved");
  for (const content of [Buffer.from(`\uFEFF${secret}\r\n`, "utf16le"), `${secret} \n\n`, `\uFEFF${secret}`]) {
    writeFileSync(file, content);
    const { code, stderr } = await run("saved", ["members", "--addr", `${facts[1]?.grpc}`, "--token-file=~/saved"], { HOME: root });
    expect([code, stderr]).toEqual([0, ""]);
  }
  rmSync(file);
});

test("without the token, or with another one, a command fails and says what is missing", async () => {
  const without = await run("without", ["status", ...addr(0)]);
  expect([without.code, without.stderr]).toEqual([1, expect.stringMatching(/authentication required.*\nhint: .*--token-file FILE/)]);
  const wrong = await run("wrong", ["status", ...addr(0)], { GITALY_AUTH_TOKEN: `${secret}r` });
  expect([wrong.code, wrong.stderr]).toEqual([1, expect.stringMatching(/permission denied: wrong hmac signature.*\nhint: .*clock/)]);
});

test("a node with another token ends with exit code 1 and says why", async () => {
  const args = ["--join-addr", `http://${facts[0]?.grpc}`];
  await using stranger = startGitaly(join(root, "n3"), args, { ...env, GITALY_AUTH_TOKEN: `${secret}r` });
  expect(await once(stranger.child, "close")).toEqual([1, null]);
  expect(stranger.output.stderr).toContain("gitaly: the cluster refuses this node's auth.token");
  seen.set("a stranger", stranger.output.stdout + stranger.output.stderr);
});

test("the token is in no log, metric, error, command line, file or gossip message", async () => {
  const created = await run("create", ["repo", "create", "a.git", "--token-file", tokenFile, ...addr(1)]);
  expect(created.code).toBe(0);
  await git("ls-remote", `http://any:${secret}@${facts[0]?.http}/a.git`);
  for (const command of [["config", "show"], ["config", "show", "--json"], ["check"]]) {
    await run(command.join(" "), [...command, "--data-dir", join(root, "n4"), "--token-file", tokenFile]);
  }
  seen.set(
    "gossip",
    await listenToGossip(
      facts[0]?.gossip ?? "",
      facts.map(({ node }) => node),
    ),
  );
  for (const [i, { output }] of nodes.entries()) {
    seen.set(
      `metrics ${i}`,
      await (await fetch(`http://${facts[i]?.http}/metrics`, { headers: { authorization: basic("any", secret) } })).text(),
    );
    seen.set(`output ${i}`, output.stdout + output.stderr);
  }
  if (process.platform === "linux") {
    seen.set("command lines", filesOfProcesses("cmdline"));
    expect(seen.get("command lines")).toContain(tokenFile);
  }
  for (const entry of readdirSync(root, { withFileTypes: true, recursive: true })) {
    const path = join(entry.parentPath, entry.name);
    if (entry.isFile() && path !== tokenFile) seen.set(path, readFileSync(path, "latin1"));
  }
  // The search looks where there is something to find.
  expect(seen.get("gossip")).toContain(facts[1]?.node);
  expect(seen.get("metrics 0")).toContain('gitaly_authentications_total{enforced="true",status="denied"}');
  expect(seen.get("output 0")).toContain("permission denied");
  const forms = [secret, Buffer.from(secret).toString("hex"), Buffer.from(secret).toString("base64").slice(0, -4)];
  expect([...seen].filter(([, text]) => forms.some((form) => text.includes(form))).map(([where]) => where)).toEqual([]);
});
