import { afterAll, beforeAll, expect, test } from "vitest";
import { ApiClient } from "../../support/http/api-scene.ts";
import { ask } from "../../support/http/http-ask.ts";
import { type GuardedNodes, startGuardedNodes } from "../../support/policy/guarded-nodes.ts";
import { basic } from "../../support/policy/http-users.ts";

// A node that does not own the repository gets the requests, and lets the owner answer them.
const secret = "the secret of gRPC";
const author = { name: "Ada", email: "ada@example.com" };
const commit = { branch: "main", message: "First", author, changes: [{ action: "write", path: "a", content: "1\n" }] };
let nodes: GuardedNodes;
let api: ApiClient;
let path = "";
let otherPath = "";

beforeAll(async () => {
  nodes = await startGuardedNodes(async () => ({
    ...{ GITALY_HTTP_AUTH: "token", GITALY_AUTH_TOKEN: secret, GITALY_HTTP_TOKEN_KEYS: "the key that signs tokens" },
  }));
  const [owner, other] = nodes.members;
  path = await nodes.create(owner);
  otherPath = await nodes.create(other);
  api = new ApiClient(`http://${other.server.info.http}/${path}`);
});
afterAll(() => nodes?.[Symbol.asyncDispose]());

test("whoever may read can read, and whoever may write can write", async () => {
  const as = (password: string) => ({ Authorization: basic("ada", password) });
  const [reader, writer] = [as(await nodes.token(path, false)), as(await nodes.token(path, true))];
  expect(await api.ask("GET", "/branches")).toMatchObject({ status: 401, json: { error: { code: "unauthenticated" } } });
  expect(await api.ask("POST", "/commits", commit)).toMatchObject({ status: 401 });
  expect(await api.ask("POST", "/commits", commit, reader)).toMatchObject({ status: 403, json: { error: { code: "permission_denied" } } });
  const made = await api.ask("POST", "/commits", commit, writer);
  expect(made).toMatchObject({ status: 201, json: { branch: "main" } });
  expect(made.headers.get("gitaly-node")).toBe(nodes.members[0].server.info.node);
  expect((await api.ask("GET", "/raw/main/a", undefined, reader)).bytes.toString()).toBe("1\n");
  await api.ask("POST", "/branches", { name: "b", target: "main" }, writer);
  expect(await api.ask("DELETE", "/branches/b", undefined, reader)).toMatchObject({ status: 403 });
  expect(await api.ask("DELETE", "/branches/b", undefined, writer)).toMatchObject({ status: 200 });
  const foreign = as(await nodes.token(otherPath, true));
  expect(await api.ask("GET", "/branches", undefined, foreign)).toMatchObject({ status: 403 });
});

test("a token opens no page of another repository", async () => {
  const own = { Authorization: basic("ada", await nodes.token(path, false)) };
  const foreign = { Authorization: basic("ada", await nodes.token(otherPath, true)) };
  const pages = ["", "tree/main", "blob/main/a", "raw/main/a", "archive/main.tar", "commits", "branches", "changes", "owners"];
  for (const page of pages) {
    const statusFor = async (headers: Record<string, string>) =>
      (await ask(Number(new URL(api.url).port), `/${path}/-/${page}`, { headers })).status;
    expect([page, await statusFor(own), await statusFor(foreign)]).toEqual([page, 200, 403]);
  }
});

test("the description is open to everybody", async () => {
  const { http } = nodes.members[0].server.info;
  expect(await (await fetch(`http://${http}/-/api/openapi.json`)).json()).toMatchObject({ openapi: "3.1.0" });
  expect((await fetch(`http://${http}/-/api`)).status).toBe(404);
});

test("a page of another site cannot write, also with a user's password", async () => {
  const port = Number(new URL(api.url).port);
  const headers = { Authorization: basic("ada", secret), "Content-Type": "application/json" };
  const send = (more: Record<string, string>) => {
    const all = { ...headers, ...more };
    return ask(port, `/${path}/-/api/branches`, { headers: all, body: JSON.stringify({ name: "evil", target: "main" }) });
  };
  expect(await send({ Origin: "http://evil.example" })).toMatchObject({ status: 403 });
  // A form can have these types, and a browser sends it without asking the node.
  for (const type of ["text/plain", "application/x-www-form-urlencoded"]) {
    expect(await send({ "Content-Type": type })).toMatchObject({ status: 415 });
  }
  expect(await send({})).toMatchObject({ status: 201 });
});
