import { connect } from "node:net";
import { text } from "node:stream/consumers";
import { expect, test } from "vitest";
import { CodedError, systemClock } from "../../../src/base/index.ts";
import type { GatewayDeps, GatewayOptions } from "../../../src/http/server/index.ts";
import type { WebRequest, WebSite } from "../../../src/http/site/index.ts";
import { noMetrics } from "../../../src/observability/index.ts";
import { Pipeline, unlimitedRead } from "../../../src/policy/admission/index.ts";
import { HttpAccess, type HttpPost } from "../../../src/policy/auth/index.ts";
import { CallLimits, noCallLimits } from "../../../src/policy/limits/index.ts";
import type { MemberView } from "../../../src/routing/index.ts";
import { until } from "../../support/base/until.ts";
import { memberInfo } from "../../support/cluster/member-view.ts";
import { ask } from "../../support/http/http-ask.ts";
import { startGateway } from "../../support/http/start-gateway.ts";
import { accessDeps, basic, openAccess } from "../../support/policy/http-users.ts";
import { EchoSmartHttp } from "../../support/repository/echo-smart-http.ts";

const keys = ["a secret of all nodes"];

/** Tells each client what it has asked for. Addresses that begin with `write` are for writes, and `all` is open to everybody. */
class EchoSite implements WebSite {
  readonly seen: WebRequest[] = [];

  find(method: string, path: string, ofRepository: boolean) {
    if (!ofRepository && !/^(write|read|all)?$/.test(path)) return undefined;
    const access = path.startsWith("write") ? ("write" as const) : path === "all" ? ("anything" as const) : ("read" as const);
    return {
      policy: { ...unlimitedRead, access },
      serve: async (request: WebRequest) => {
        this.seen.push(request);
        if (path === "fail") throw new CodedError("not_found", "there is no such file");
        const may = access === "anything" && (await request.may("read", { storageName: "default", relativePath: "a.git" }));
        const body = await text(request.body());
        const { caller, repository, query } = request;
        const answer = { method, path, repository: repository?.relativePath, user: caller.user, q: query.get("q"), body, may };
        return { status: 201, headers: { "Content-Type": "application/json", ETag: '"1"' }, body: JSON.stringify(answer) };
      },
    };
  }

  async errorResponse({ status, message }: { readonly status: number; readonly message: string }) {
    return { body: `${status}: ${message}` };
  }
}

async function node(name: string, owners: readonly string[] = [], deps: Partial<GatewayDeps> = {}, options: Partial<GatewayOptions> = {}) {
  const site = new EchoSite();
  const members = owners.map((httpUrl, i) => memberInfo(`owner-${i}`, { httpUrl }));
  const ring = { fingerprint: "", replicas: members.length, zones: new Set(), owners: () => members } as unknown as MemberView["ring"];
  const view = members.length === 0 ? {} : { view: () => ({ self: name, members, ring }) };
  const access = await openAccess([], keys);
  return Object.assign(
    await startGateway(new EchoSmartHttp(), { nodeName: name, ...options }, { access, sites: [site], ...view, ...deps }),
    { site },
  );
}

/** Asks for a password, and lets `ada` read and write but `bob` only read `a.git`. */
async function guarded(): Promise<HttpAccess> {
  const auth = { method: "webhook", url: "http://127.0.0.1:1/", secret: "", timeoutMs: 1000, graceMs: 0 } as const;
  const post: HttpPost = async (_url, body) => {
    const { user, access, repository } = JSON.parse(String(body)) as { user?: string; access: string; repository?: string };
    const result =
      user === undefined ? "authenticate" : user === "ada" || (access === "read" && repository === "a.git") ? "allow" : "refuse";
    return { status: 200, body: JSON.stringify({ version: 1, result, message: "no" }) };
  };
  return HttpAccess.open({ names: [], auth, relayKeys: keys }, { ...accessDeps(), post });
}

test("a site answers what belongs to it, and git and the node what belongs to them", async () => {
  await using one = await node("one");
  const answer = await ask(one.port, "/demo/a%20b.git/-/tree/x?q=1");
  expect(answer).toMatchObject({ status: 201, headers: { "x-content-type-options": "nosniff", etag: '"1"', "gitaly-node": "one" } });
  expect(answer.headers["content-security-policy"]).toContain("default-src 'none'");
  expect(JSON.parse(answer.body)).toMatchObject({ method: "GET", path: "tree/x", repository: "demo/a b.git", q: "1" });
  expect(await ask(one.port, "/a.git/-/x", { method: "HEAD" })).toMatchObject({ status: 201, body: "" });
  expect(await ask(one.port, "/")).toMatchObject({ status: 201 });
  expect(await ask(one.port, "/a.git/-/fail")).toMatchObject({ status: 404, body: "404: there is no such file" });
  expect(await ask(one.port, "/a.git/info/refs?service=git-upload-pack")).toMatchObject({ status: 200, body: "refs" });
  expect(await ask(one.port, "/-/health")).toMatchObject({ status: 200, body: "ok\n" });
  expect(await ask(one.port, "/-/unknown")).toMatchObject({ status: 404, body: "not found\n" });
});

test("an owner answers reads after a redirect, and gets writes from the node that was asked", async () => {
  await using far = await node("owner-0");
  await using near = await node("near", [far.url]);
  expect(await ask(near.port, "/a.git/-/tree/x%2Fy?q=1")).toMatchObject({
    status: 307,
    headers: { location: `${far.url}/-/hop/1/a.git/-/tree/x%2Fy?q=1` },
  });
  for (const method of ["POST", "PUT", "DELETE"]) {
    const body = "{}".repeat(50_000);
    // Node sends the body of a DELETE without a length otherwise.
    const headers = { authorization: basic("ada", "x"), "Content-Length": String(body.length) };
    const written = await ask(near.port, "/a.git/-/write/z", { method, headers, body });
    expect(written).toMatchObject({ status: 201, headers: { "gitaly-node": "owner-0", etag: '"1"' } });
    expect(JSON.parse(written.body)).toMatchObject({ method, path: "write/z", user: "ada", body });
    // The client may not reach the owner.
    expect(far.site.seen.at(-1)?.baseUrl).toBe(`http://127.0.0.1:${near.port}`);
  }
  expect(near.site.seen).toEqual([]);
});

test("a name that the relaying node cannot look up is unavailable, not missing", async () => {
  const smartHttp = new EchoSmartHttp();
  await using far = await node("owner-0", [], { smartHttp });
  const limits = new CallLimits(noCallLimits, { clock: systemClock, metrics: noMetrics });
  const pipeline = new Pipeline({ limits, exists: () => Promise.reject(new CodedError("store_unavailable", "down")) });
  await using near = await node("near", [far.url], { pipeline }, { http: "relay" });
  const statusOf = async (name: string) => (await ask(near.port, `/${name}/info/refs?service=git-upload-pack`)).status;
  expect(await statusOf("a")).toBe(200);
  smartHttp.refuse = new CodedError("repository_not_found", "repository not found");
  expect([await statusOf("a"), await statusOf("a.git")]).toEqual([503, 404]);
});

test("an owner hears which part of a file the client wants, and of which version", async () => {
  await using far = await node("owner-0");
  await using near = await node("near", [far.url]);
  const headers = { authorization: basic("ada", "x"), Range: "bytes=5-", "If-Range": '"1"' };
  expect(await ask(near.port, "/a.git/-/raw/x", { headers })).toMatchObject({ headers: { "gitaly-node": "owner-0" } });
  expect(far.site.seen[0]?.headers).toMatchObject({ range: "bytes=5-", "if-range": '"1"' });
});

test("a site's addresses are guarded as git is", async () => {
  await using one = await node("one", [], { access: await guarded() });
  const as = (user: string) => ({ headers: { authorization: basic(user, "x") } });
  expect(await ask(one.port, "/a.git/-/read")).toMatchObject({ status: 401, headers: { "www-authenticate": expect.any(String) } });
  expect(await ask(one.port, "/a.git/-/read", as("bob"))).toMatchObject({ status: 201 });
  expect(await ask(one.port, "/a.git/-/write", { ...as("bob"), method: "POST" })).toMatchObject({ status: 403 });
  expect(await ask(one.port, "/b.git/-/read", as("bob"))).toMatchObject({ status: 403 });
  expect(await ask(one.port, "/-/read", as("bob"))).toMatchObject({ status: 403 });
  expect(await ask(one.port, "/-/read", as("ada"))).toMatchObject({ status: 201 });
  for (const [headers, may] of [
    [{}, false],
    [as("bob").headers, true],
  ] as const) {
    expect(JSON.parse((await ask(one.port, "/-/all", { headers })).body)).toMatchObject({ may });
  }
});

test("a stranger who sends slowly keeps nobody else waiting", async () => {
  await using one = await node("one", [], { access: await guarded() }, { maxRequests: 1 });
  const slow = connect(one.port, "127.0.0.1");
  slow.write("POST /-/all HTTP/1.1\r\nHost: x\r\nContent-Length: 10\r\n\r\n");
  await until("the site has seen the request", () => one.site.seen.length > 0);
  const headers = { authorization: basic("ada", "x") };
  expect(await ask(one.port, "/a.git/info/refs?service=git-upload-pack", { headers })).toMatchObject({ status: 200 });
  expect(await ask(one.port, "/a.git/-/read", { headers })).toMatchObject({ status: 201 });
  slow.destroy();
});

test("a page of another site cannot ask", async () => {
  await using one = await node("one");
  expect(await ask(one.port, "/a.git/-/write", { method: "POST", headers: { origin: "http://evil.example" } })).toMatchObject({
    status: 403,
  });
  expect(await ask(one.port, "/", { headers: { host: "evil.example" } })).toMatchObject({ status: 403 });
  expect(one.site.seen).toEqual([]);
});
