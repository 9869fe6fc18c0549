import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { hash } from "bcrypt";
import { afterAll, beforeAll, expect, test } from "vitest";
import { systemClock } from "../../../src/base/index.ts";
import { git, runGit } from "../../support/git/stock-git.ts";
import { type GuardedNodes, startGuardedNodes } from "../../support/policy/guarded-nodes.ts";
import { basic } from "../../support/policy/http-users.ts";
import { repositoryTokens } from "../../support/policy/repository-tokens.ts";
import type { ServerNode } from "../../support/server/server-fixture.ts";

const key = "the key that signs tokens now";
const oldKey = "a key that still verifies them";
const password = "correct horse: battery/staple";
const repository = (relativePath: string) => ({ storageName: "default", relativePath });

let nodes: GuardedNodes;
/** The password, or undefined for an anonymous client, by the state that the guard knows. */
const passwords: Record<string, string | undefined> = {};

beforeAll(async () => {
  nodes = await startGuardedNodes(async (root) => {
    const passwordFile = join(root, "users");
    await writeFile(passwordFile, `# people\nada:${(await hash(password, 4)).replace("$2b$", "$2y$")}\n`);
    return { GITALY_HTTP_AUTH: "basic", GITALY_HTTP_PASSWORD_FILE: passwordFile, GITALY_HTTP_TOKEN_KEYS: `${key},${oldKey}` };
  });
  const { client } = nodes;
  for (const path of ["a.git", "other.git"]) await client.repository.createRepository({ repository: repository(path) });
  const earlier = await nodes.token("a.git", true);
  await client.repository.removeRepository({ repository: repository("a.git") });
  await client.repository.createRepository({ repository: repository("a.git") });
  const repositoryId = (await client.cluster.getRepository({ repository: repository("a.git") })).repository?.id ?? "";
  const grant = { repositoryId, write: true, expiresAtMs: systemClock.now() + 3_600_000 };
  const signedWith = (...keys: string[]) => repositoryTokens(keys, systemClock);
  Object.assign(passwords, {
    nothing: undefined,
    "a wrong password": "wrong",
    "the right password": password,
    "a token to write": await nodes.token("a.git", true),
    "a token to read": await nodes.token("a.git", false),
    "a token of another repository": await nodes.token("other.git", true),
    "a token of an earlier repository": earlier,
    "an expired token": signedWith(key).create({ ...grant, expiresAtMs: systemClock.now() - 61_000 }),
    "a token that has just expired": signedWith(key).create({ ...grant, expiresAtMs: systemClock.now() - 5000 }),
    "a token of an older key": signedWith(oldKey).create(grant),
    "a token of a dropped key": signedWith("a key that no node has any more").create(grant),
  });
});
afterAll(async () => {
  await nodes?.[Symbol.asyncDispose]();
});

const ok = "";
const matrix: readonly [given: string, read: [number, string], write: [number, string]][] = [
  ["nothing", [401, "could not read Username"], [401, "could not read Username"]],
  ["a wrong password", [401, "remote: wrong user or password"], [401, "remote: wrong user or password"]],
  ["the right password", [200, ok], [200, ok]],
  ["a token to write", [200, ok], [200, ok]],
  ["a token to read", [200, ok], [403, "remote: this token is read-only"]],
  ["a token of another repository", [403, "remote: this token is for another repository"], [403, "remote: this token is for another"]],
  ["a token of an earlier repository", [403, "earlier one of the same name"], [403, "earlier one of the same name"]],
  ["an expired token", [401, "remote: this token has expired"], [401, "remote: this token has expired"]],
  ["a token that has just expired", [200, ok], [200, ok]],
  ["a token of an older key", [200, ok], [200, ok]],
  ["a token of a dropped key", [401, "remote: this token is not valid, or was revoked"], [401, "remote: this token is not valid"]],
];

const urlOf = ({ server }: ServerNode, secret: string | undefined) =>
  `http://${secret === undefined ? "" : `ada:${encodeURIComponent(secret)}@`}${server.info.http}`;

test.each(matrix)("with %s, stock git reads and pushes at every node, or says why not", async (given, read, write) => {
  const secret = passwords[given];
  for (const [index, member] of nodes.members.entries()) {
    const url = `${urlOf(member, secret)}/a.git`;
    const listed = await runGit(["ls-remote", url]);
    expect([listed.code === 0, listed.stderr]).toEqual([read[0] === 200, expect.stringContaining(read[1])]);
    const work = join(nodes.root, `${given.replaceAll(" ", "-")}-${index}`);
    await git("init", "-q", "-b", "main", work);
    await git("-C", work, "commit", "-q", "--allow-empty", "-m", `${given} ${index}`);
    const pushed = await runGit(["-C", work, "push", "-q", url, `main:refs/heads/${given.replaceAll(" ", "-")}-${index}`]);
    expect([pushed.code === 0, pushed.stderr]).toEqual([write[0] === 200, expect.stringContaining(write[1])]);
    if (pushed.code === 0) await git("clone", "-q", url, `${work}-clone`);
  }
});

test.each(matrix)("with %s, every kind of request gets its status", async (given, [read], [write]) => {
  const [member] = nodes.members;
  const secret = passwords[given];
  const ask = async (method: string, path: string, type = "", body?: string) => {
    const headers = { ...(secret === undefined ? {} : { authorization: basic("ada", secret) }), ...(type ? { "content-type": type } : {}) };
    const response = await fetch(`http://${member.server.info.http}${path}`, { method, headers, ...(body === undefined ? {} : { body }) });
    await response.arrayBuffer();
    expect(response.headers.has("www-authenticate")).toBe(response.status === 401);
    return response.status;
  };
  expect(await ask("GET", "/a.git/info/refs?service=git-upload-pack")).toBe(read);
  expect(await ask("GET", "/a.git/info/refs?service=git-receive-pack")).toBe(write);
  expect(await ask("POST", "/a.git/git-upload-pack", "application/x-git-upload-pack-request", "0000")).toBe(read);
  expect(await ask("POST", "/a.git/git-receive-pack", "application/x-git-receive-pack-request", "0000")).toBe(write);
  const batch = (operation: string) => JSON.stringify({ operation, objects: [] });
  expect(await ask("POST", "/a.git/info/lfs/objects/batch", "", batch("download"))).toBe(read);
  expect(await ask("POST", "/a.git/info/lfs/objects/batch", "", batch("upload"))).toBe(write);
  expect(await ask("GET", "/a.git/info/lfs/locks")).toBe(read);
  // Git-lfs asks for a.git if a URL has no suffix.
  expect(await ask("POST", "/a.git/info/lfs/locks/verify", "", "{}")).toBe(write);
  // A token does not show which other repositories exist.
  const isToken = secret?.startsWith("gitaly-token") === true;
  expect(await ask("GET", "/none.git/info/refs?service=git-upload-pack")).toBe(read === 401 ? 401 : isToken ? 403 : 404);
  const aboutNode = read === 401 ? 401 : isToken ? 403 : 200;
  expect(await ask("GET", "/metrics")).toBe(aboutNode);
  expect(await ask("GET", "/-/health")).toBe(200);
  expect(await ask("GET", "/-/ready")).toBe(200);
});

test("clients that keep their credentials elsewhere, or follow no redirect, are served by every node", async () => {
  const helper = `!f() { echo username=ada; echo 'password=${password}'; }; f`;
  for (const member of nodes.members) {
    const url = `${urlOf(member, undefined)}/a.git`;
    await git("-c", "http.followRedirects=false", "-c", `credential.helper=${helper}`, "ls-remote", url);
    await git("-c", `http.extraHeader=Authorization: ${basic("ada", password)}`, "ls-remote", url);
  }
});

test("no log and no metric contains a secret", async () => {
  const secrets = Object.values(passwords).filter((secret) => secret !== undefined && secret !== "wrong") as string[];
  for (const { log, metrics } of nodes.members) {
    const written = `${log.join("\n")}\n${await metrics()}`;
    for (const secret of [...secrets, key, oldKey, "$2y$"]) {
      expect(written.includes(secret) || written.includes(basic("ada", secret).slice(6))).toBe(false);
    }
  }
});
