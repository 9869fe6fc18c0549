import { randomBytes } from "node:crypto";
import { text } from "node:stream/consumers";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { systemClock } from "../../../src/base/index.ts";
import { git, runGit } from "../../support/git/stock-git.ts";
import { listenHttp } from "../../support/http/stub-http.ts";
import { type GuardedNodes, startGuardedNodes } from "../../support/policy/guarded-nodes.ts";
import { repositoryTokens } from "../../support/policy/repository-tokens.ts";

// People use stock git with a credential helper, at a node that does not own the repository.
const secret = "the secret of gRPC";
const tokenKey = "the key that signs tokens";
const ok = "";

type Row = readonly [given: string, user: string, password: string | undefined, read: string, write: string];
/** What is the same under every guard. "%name" stands for a token that the test makes. */
const tokenRows: readonly Row[] = [
  ["a token to read", "ci", "%read", ok, "remote: this token is read-only"],
  ["a token to write", "ci", "%write", ok, ok],
  ["an expired token", "ci", "%expired", "remote: this token has expired", "remote: this token has expired"],
];
const guards: Record<string, readonly Row[]> = {
  token: [
    ["nothing", "", undefined, "could not read Username", "could not read Username"],
    ["a wrong secret", "ada", "x", "remote: wrong token", "remote: wrong token"],
    ["the secret", "ada", secret, ok, ok],
    ...tokenRows,
  ],
  webhook: [
    ["nothing", "", undefined, "could not read Username", "could not read Username"],
    ["a wrong password", "ada", "x", "remote: wrong user or password", "remote: wrong user or password"],
    ["the right password", "ada", "ada's", ok, ok],
    ["the right password of a reader", "eve", "eve's", ok, "remote: eve may only read; ask the team"],
    ["the right password of a guest", "bob", "bob's", ok, "pack exceeds maximum allowed size"],
    ...tokenRows,
  ],
};

/** Decides as the table of `webhook` says. */
function decide(question: string): object {
  const { user, password, access } = JSON.parse(question) as Record<string, string>;
  if (password !== `${user}'s`) return { result: "authenticate" };
  if (user === "eve" && access === "write") return { result: "refuse", message: "eve may only read; ask the team" };
  return { result: "allow", ...(user === "bob" && { max_push_bytes: 1000 }) };
}
const hook = await listenHttp((request, response) => {
  void text(request).then((question) => response.end(JSON.stringify({ version: 1, ...decide(question) })));
});
afterAll(() => hook[Symbol.asyncDispose]());

describe.each(Object.entries(guards))('http.auth = "%s"', (auth, rows) => {
  let nodes: GuardedNodes;
  let url = "";
  const tokens: Record<string, string> = {};

  beforeAll(async () => {
    const webhook = auth === "webhook" ? { GITALY_HTTP_WEBHOOK_URL: hook.url } : {};
    nodes = await startGuardedNodes(async () => ({
      ...{ GITALY_HTTP_AUTH: auth, GITALY_AUTH_TOKEN: secret, GITALY_HTTP_TOKEN_KEYS: tokenKey },
      ...webhook,
    }));
    const [owner, other] = nodes.members;
    const path = await nodes.create(owner);
    url = `http://${other.server.info.http}/${path}`;
    const { repository } = await nodes.client.cluster.getRepository({ repository: { storageName: "default", relativePath: path } });
    const expired = { repositoryId: repository?.id ?? "", write: true, expiresAtMs: systemClock.now() - 61_000 };
    Object.assign(tokens, {
      "%read": await nodes.token(path, false),
      "%write": await nodes.token(path, true),
      "%expired": repositoryTokens([tokenKey], systemClock).create(expired),
    });
  });
  afterAll(() => nodes?.[Symbol.asyncDispose]());

  test.each(rows)(
    "with %s, git reads and pushes through a node that owns nothing, or says why not",
    async (given, user, password, ...says) => {
      const helper = `!f() { echo 'username=${user}'; echo "password=${tokens[password ?? ""] ?? password}"; }; f`;
      const asUser = password === undefined ? [] : ["-c", `credential.helper=${helper}`];
      const branch = given.replaceAll(" ", "-").replaceAll("'", "");
      const work = `${nodes.root}/${branch}`;
      await git("init", "-q", "-b", branch, work);
      await git("-C", work, "commit", "-q", "--allow-empty", "-m", randomBytes(1500).toString("hex"));
      const listed = await runGit([...asUser, "ls-remote", url]);
      const pushed = await runGit([...asUser, "-C", work, "push", "-q", url, branch]);
      for (const [i, { code, stderr }] of [listed, pushed].entries()) {
        expect([code === 0, stderr]).toEqual([says[i] === ok, expect.stringContaining(says[i] ?? "")]);
      }
      if (pushed.code === 0) await git(...asUser, "clone", "-q", "--branch", branch, url, `${work}-clone`);
    },
  );

  test("the owner did the work", async () => {
    const [owner, other] = nodes.members;
    expect(await other.metrics()).toMatch(/^gitaly_cluster_http_relays_total{result="answered"} [1-9]/m);
    expect(await owner.metrics()).not.toContain("gitaly_cluster_http_relays_total{");
  });
});
