import { mkdirSync, mkdtempSync, writeFileSync } from "node:fs";
import type { IncomingMessage } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { json } from "node:stream/consumers";
import { afterAll, beforeAll, expect, test } from "vitest";
import { packageRoot } from "../../src/base/index.ts";
import { makeHistory } from "../support/git/history.ts";
import { git, runGit } from "../support/git/stock-git.ts";
import { listenHttp } from "../support/http/stub-http.ts";
import { hasSshd, type SshServer, startSshServer } from "../support/network/ssh-server.ts";
import { type GitalyProcess, gitaly, removeDataDirs, startServe } from "../support/server/gitaly-process.ts";

// Stock git over a real OpenSSH server, whose keys run `gitaly ssh-shell`. A webhook decides, as over HTTP.
if (!hasSshd) process.stdout.write("ssh-shell: skipped: OpenSSH's server is not installed\n");

const root = mkdtempSync(join(tmpdir(), "ssh-shell-"));
const source = join(root, "source");
const questions: Record<string, unknown>[] = [];
let node: GitalyProcess;
let server: SshServer;
let webhook: Awaited<ReturnType<typeof listenHttp>>;

beforeAll(async () => {
  if (!hasSshd) return;
  makeHistory(source, 100);
  mkdirSync(join(root, "storage"));
  const decide = async (request: IncomingMessage) => {
    const question = (await json(request)) as Record<string, unknown>;
    questions.push(question);
    const isAllowed = question["user"] === "ada" || (question["user"] === "bob" && question["access"] === "read");
    const refusal = { result: "refuse", message: `${question["user"]} may not ${question["access"]}` };
    return JSON.stringify({ version: 1, ...(isAllowed ? { result: "allow" } : refusal) });
  };
  webhook = await listenHttp((request, response) => void decide(request).then((answer) => response.end(answer)));
  const config = `[[storage]]\nname = "default"\npath = "${root}/storage"\n[auth]\ntoken = "a secret"\n[http]\nauth = "webhook"\nwebhook_url = "${webhook.url}"\n`;
  writeFileSync(join(root, "config.toml"), config);
  writeFileSync(join(root, "token"), "a secret\n");
  node = startServe(join(root, "node"), [join(root, "config.toml"), "--listen-addr", "127.0.0.1:0", "--http-addr", "127.0.0.1:0"]);
  const at = `--addr http://${(await node.ready()).grpc} --token-file ${join(root, "token")}`;
  expect(await gitaly(["repo", "create", "group/app.git", ...at.split(" ")])).toMatchObject({ code: 0 });
  const shell = (user: string) =>
    `'${process.execPath}' '${join(packageRoot, "cmd", "gitaly", "gitaly.js")}' ssh-shell --user ${user} ${at}`;
  server = await startSshServer(root, { ada: shell("ada"), bob: shell("bob"), eve: shell("eve") });
});
afterAll(async () => {
  if (!hasSshd) return;
  await server[Symbol.asyncDispose]();
  await node[Symbol.asyncDispose]();
  await webhook[Symbol.asyncDispose]();
  await removeDataDirs(root);
});

test.runIf(hasSshd)("each key stands for a user, who may do what the webhook lets them do", async () => {
  const url = `${server.url}/group/app.git`;
  const as = (user: string, ...args: string[]) => runGit(args, { env: server.env(user) });
  expect(await as("ada", "-C", source, "push", url, "main")).toMatchObject({ code: 0 });
  for (const version of [0, 2]) {
    const clone = join(root, `clone-${version}`);
    expect(await as("bob", "-c", `protocol.version=${version}`, "clone", url, clone)).toMatchObject({ code: 0 });
    expect(await git("-C", clone, "rev-parse", "HEAD")).toBe(await git("-C", source, "rev-parse", "main"));
  }
  const push = await as("bob", "-C", source, "push", url, "main:other");
  expect(push).toMatchObject({ code: 128, stderr: expect.stringContaining("bob may not write") });
  expect(await as("eve", "ls-remote", url)).toMatchObject({ code: 128, stderr: expect.stringContaining("eve may not read") });
  expect(await as("ada", "archive", `--remote=${url}`, "main")).toMatchObject({ code: 0 });
  expect(questions[0]).toEqual({
    ...{ version: 1, access: "write", storage: "default", repository: "group/app.git" },
    ...{ user: "ada", protocol: "ssh", address: "127.0.0.1" },
  });
});
