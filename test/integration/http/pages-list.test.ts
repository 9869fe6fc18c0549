import { cp } from "node:fs/promises";
import { join } from "node:path";
import { json } from "node:stream/consumers";
import { beforeAll, expect, test } from "vitest";
import { git } from "../../support/git/stock-git.ts";
import { type PagesNode, startPagesNode } from "../../support/http/pages-node.ts";
import { listenHttp } from "../../support/http/stub-http.ts";
import { basic } from "../../support/policy/http-users.ts";

const open = Array.from({ length: 101 }, (_, i) => `r${String(i).padStart(3, "0")}.git`);
/** It stands between the last repository of the first page and the first one of the second. */
const secret = "r099x-secret.git";
let node: PagesNode;

beforeAll(async () => {
  const webhook = await listenHttp((request, response) => {
    void json(request).then((question) => {
      const { repository, user } = question as { repository: string; user?: string };
      const refusal = user === "eve" ? "authenticate" : "refuse";
      response.end(JSON.stringify({ version: 1, result: repository !== secret || user === "ada" ? "allow" : refusal }));
    });
  });
  const env = { GITALY_HTTP_AUTH: "webhook", GITALY_HTTP_WEBHOOK_URL: webhook.url, GITALY_HTTP_WEBHOOK_SECRET: "a secret of the webhook" };
  node = await startPagesNode("plain disk", env);
  await git("init", "-q", "--bare", "--template=", join(node.storageDir, secret));
  for (const path of open) await cp(join(node.storageDir, secret), join(node.storageDir, path), { recursive: true });
  return async () => {
    for (const part of [node, webhook]) await part[Symbol.asyncDispose]();
  };
});

async function list(path: string, user?: string) {
  const html = await (await fetch(node.url + path, { headers: user ? { authorization: basic(user, "password") } : {} })).text();
  const names = Array.from(html.matchAll(/<bdi>(.*?)<\/bdi>/g), ([, name]) => name);
  return { html, names, next: /rel="next" href="(.*?)"/.exec(html)?.[1]?.replaceAll("&amp;", "&") };
}

test.each([undefined, "bob", "eve"])("the pages of the list name no repository that the user %s may not read", async (user) => {
  const first = await list("/", user);
  const second = await list(first.next ?? "", user);
  expect([...first.names, ...second.names]).toEqual(open);
  expect(second.next).toBeUndefined();
  expect(first.html + second.html).not.toContain("secret");
});

test("a search finds a hidden repository only for a user who may read it", async () => {
  expect((await list("/?search=r099", "ada")).names).toEqual(["r099.git", secret]);
  const [hit, miss] = [await list("/?search=r099x"), await list("/?search=r099y")];
  expect(hit.html.replaceAll("r099x", "r099y")).toBe(miss.html);
  expect(hit.html).toContain("Sign in to see more");
});
