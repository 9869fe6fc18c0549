import { once } from "node:events";
import { type IncomingMessage, request } from "node:http";
import { type AddressInfo, createServer, type Socket } from "node:net";
import { text } from "node:stream/consumers";
import { expect, test, vi } from "vitest";
import { CodedError, systemClock, systemRandom } from "../../../src/base/index.ts";
import { createApi } from "../../../src/http/api/index.ts";
import type { GatewayDeps } from "../../../src/http/server/index.ts";
import type { LfsService, NodeLinks } from "../../../src/lfs/index.ts";
import { type ClientTls, NodeTls } from "../../../src/network/index.ts";
import { noMetrics, silentLogger } from "../../../src/observability/index.ts";
import { Ring } from "../../../src/ring/index.ts";
import type { MemberView } from "../../../src/routing/index.ts";
import { deferred } from "../../support/base/deferred.ts";
import { SimClock } from "../../support/base/sim-clock.ts";
import { tempDir } from "../../support/base/temp-dir.ts";
import { memberInfo } from "../../support/cluster/member-view.ts";
import { ask } from "../../support/http/http-ask.ts";
import { startGateway } from "../../support/http/start-gateway.ts";
import { listenHttp } from "../../support/http/stub-http.ts";
import { createCertificate } from "../../support/network/certificates.ts";
import { TlsFiles } from "../../support/network/tls-files.ts";
import { basic, openAccess } from "../../support/policy/http-users.ts";
import { EchoSmartHttp } from "../../support/repository/echo-smart-http.ts";

const keys = ["a secret of all nodes"];
const refs = "/g/a%20b.git/info/refs?service=git-upload-pack";
const authorization = basic("ada", "x");
const pack = { authorization, "Content-Type": "application/x-git-receive-pack-request" };

/** A node that owns nothing, beside owners at `urls`, in their order. `owners` may change. */
async function entry(urls: readonly string[], options: Partial<GatewayDeps> = {}, relayKeys = keys) {
  const smartHttp = new EchoSmartHttp();
  const owners = urls.map((httpUrl, i) => memberInfo(`owner-${i}`, { httpUrl }));
  // A real ring would choose the order.
  const ring = { fingerprint: "", replicas: owners.length, zones: new Set(), owners: () => owners } as unknown as MemberView["ring"];
  const view = () => ({ self: "entry", members: owners, ring });
  const deps = { view, access: await openAccess([], relayKeys), ...options };
  return Object.assign(await startGateway(smartHttp, { nodeName: "entry" }, deps), { smartHttp, owners, deps });
}

/** A node that owns everything. */
async function owner(relayKeys = keys) {
  const smartHttp = new EchoSmartHttp();
  const gateway = await startGateway(smartHttp, { nodeName: "owner" }, { access: await openAccess([], relayKeys) });
  return Object.assign(gateway, { smartHttp });
}

test("a request with credentials is answered by the owner, which sees the person and not the password", async () => {
  await using far = await owner();
  await using near = await entry([far.url]);
  far.smartHttp.answer = ({ request }, body) => {
    request.onOpen?.({ staleMs: 1500 });
    return body;
  };
  expect(await ask(near.port, refs, { headers: { authorization, "Git-Protocol": "version=2" } })).toMatchObject({
    status: 200,
    body: "refs",
    headers: { "content-type": "application/x-git-upload-pack-advertisement", "gitaly-node": "owner", "gitaly-stale": "2" },
  });
  const body = "0123456789".repeat(100_000);
  expect(await ask(near.port, "/g/a%20b.git/git-receive-pack", { headers: pack, body })).toMatchObject({ status: 200, body });
  expect(near.smartHttp.calls).toEqual([]);
  expect(far.smartHttp.calls.map(({ service }) => service)).toEqual(["info/refs git-upload-pack", "receive-pack"]);
  for (const { request } of far.smartHttp.calls) {
    expect(request).toMatchObject({ name: { relativePath: "g/a b.git" }, caller: { user: "ada", address: "127.0.0.1" } });
  }
});

test.each<[string, Record<string, string>, "redirect" | "relay"]>([
  ["says that it follows no redirect", { "Gitaly-Redirect": "never" }, "redirect"],
  ["meets a node that may not redirect", {}, "relay"],
])("an anonymous client that %s gets the owner's answer as well", async (_what, headers, http) => {
  await using far = await owner();
  await using near = await entry([far.url]);
  await using relaying = await startGateway(near.smartHttp, { http, nodeName: "entry" }, near.deps);
  expect(await ask(relaying.port, refs, { headers })).toMatchObject({ status: 200, headers: { "gitaly-node": "owner" } });
});

test("nodes that share no secret serve what they are asked for", async () => {
  await using far = await owner([]);
  await using near = await entry([far.url], {}, []);
  expect(await ask(near.port, refs, { headers: { authorization } })).toMatchObject({ status: 200, headers: { "gitaly-node": "entry" } });
  expect(far.smartHttp.calls).toEqual([]);
});

test("an owner gets requests over TLS, unless the node does not trust it any more", async () => {
  await using dir = await tempDir();
  const files = await TlsFiles.create(dir.path);
  const tls = await NodeTls.open(files.options, { clock: systemClock, random: systemRandom, logger: silentLogger, metrics: noMetrics });
  await using far = await owner();
  const { port } = await far.listenForTls({ host: "127.0.0.1", port: 0 }, tls);
  let trusted: ClientTls = tls.forCalls();
  await using near = await entry([`https://127.0.0.1:${port}`], { tls: () => trusted });
  const push = { headers: pack, body: "x" };
  for (const node of ["owner", "owner", "entry"]) {
    expect(await ask(near.port, "/a/git-receive-pack", push)).toMatchObject({ status: 200, headers: { "gitaly-node": node } });
    if (far.smartHttp.calls.length === 2) trusted = { ca: createCertificate().certificate };
  }
});

test("two nodes that take each other for the owner relay a request once", async () => {
  await using first = await entry([""]);
  await using second = await entry([first.url]);
  first.owners[0] = memberInfo("owner-0", { httpUrl: second.url });
  expect(await ask(first.port, refs, { headers: { authorization } })).toMatchObject({ status: 200, body: "refs" });
  expect([first.smartHttp.calls.length, second.smartHttp.calls.length]).toEqual([0, 1]);
});

test("an owner that is down, has another secret or says nothing is passed over, and the body of a push is not lost", async () => {
  const clock = new SimClock();
  const silent = createServer().listen(0, "127.0.0.1");
  await once(silent, "listening");
  const silentUrl = `http://127.0.0.1:${(silent.address() as AddressInfo).port}`;
  await using stranger = await owner(["another secret"]);
  await using near = await entry(["http://127.0.0.1:1", stranger.url, silentUrl], { clock });
  const push = { headers: pack, body: "0123456789".repeat(20_000) };
  const pushing = ask(near.port, "/a/git-receive-pack", push);
  const [socket] = (await once(silent, "connection")) as [Socket];
  await clock.advance(3000);
  expect(await pushing).toMatchObject({ status: 200, body: push.body, headers: { "gitaly-node": "entry" } });
  expect(stranger.smartHttp.calls).toEqual([]);
  socket.destroy();
  silent.close();
});

test("an owner that dies costs a fetch of refs nothing, and a push an error that says what to do", async () => {
  await using dying = await listenHttp((request) => request.socket.destroy());
  await using near = await entry([dying.url]);
  expect(await ask(near.port, refs, { headers: { authorization } })).toMatchObject({ status: 200, headers: { "gitaly-node": "entry" } });
  expect(await ask(near.port, "/a/git-receive-pack", { headers: pack, body: "x" })).toMatchObject({
    status: 200,
    body: expect.stringContaining("\x03outcome unknown: the connection to the serving node was lost"),
  });
});

test.each([
  ["POST", "-/api/commits", "write"],
  ["PATCH", "-/api/branches/git-upload-pack", "write"],
  ["DELETE", "-/api/tags/v1", "write"],
  ["POST", "info/lfs/locks", "write"],
  ["POST", "info/lfs/locks/1/unlock", "write"],
  ["PUT", `info/lfs/uploads/${"a".repeat(64)}/2`, "write"],
  ["POST", "info/lfs/objects/batch", "read"],
  ["POST", "info/lfs/objects/verify", "read"],
  ["POST", "info/lfs/locks/verify", "read"],
  ["POST", "git-upload-pack", "read"],
])("if the owner dies during %s %s, the client is told to retry only a read", async (method, tail, kind) => {
  await using dying = await listenHttp((request) => request.socket.destroy());
  const owners = [memberInfo("owner", { httpUrl: dying.url })];
  const ring = { fingerprint: "", replicas: 1, zones: new Set(), owners: () => owners } as unknown as MemberView["ring"];
  // Only a withdrawn node relays LFS requests, and uploads only behind a proxy.
  const view = () => ({ self: "entry", members: [...owners, memberInfo("entry", { weight: 0 })], ring });
  const deps = { view, access: await openAccess([], keys), sites: [createApi({ storageNames: ["default"] } as never)] };
  await using near = await startGateway(new EchoSmartHttp(), { nodeName: "entry", trustedProxies: ["127.0.0.1/32"] }, deps);
  const type = tail === "git-upload-pack" ? "application/x-git-upload-pack-request" : "application/json";
  const sent = { authorization, "Content-Type": type, "Content-Length": "2", "X-Forwarded-For": "192.0.2.1" };
  const { status, headers, body } = await ask(near.port, `/a.git/${tail}`, { method, headers: sent, body: "{}" });
  expect([status, headers["retry-after"]]).toEqual([503, kind === "read" ? "1" : undefined]);
  expect(body).toContain(kind === "read" ? "try again" : "outcome unknown");
  if (tail.startsWith("-/")) expect(JSON.parse(body).error.precise_code).toBe("outcome_unknown");
});

test("an owner may answer before it has read everything", async () => {
  await using far = await owner();
  await using near = await entry([far.url]);
  far.smartHttp.refuse = new CodedError("limit_exceeded", "this push is too large");
  const body = Buffer.alloc(20_000_000);
  for (let i = 0; i < 2; i++) {
    const answer = await ask(near.port, "/a/git-receive-pack", { headers: pack, body });
    expect(answer).toMatchObject({ status: 200, body: expect.stringContaining("this push is too large") });
  }
});

test("an answer that the owner does not finish is cut off", async () => {
  await using dying = await listenHttp((request, response) => {
    response.write("half");
    request.on("end", () => request.socket.destroy()).resume();
  });
  await using near = await entry([dying.url]);
  await expect(ask(near.port, "/a/git-receive-pack", { headers: pack, body: "x" })).rejects.toMatchObject({ code: "ECONNRESET" });
});

test("a transfer ends if nothing moves and the cluster takes the owner for dead", async () => {
  const clock = new SimClock();
  const asked = deferred<void>();
  await using stalled = await listenHttp((request) => request.on("end", asked.resolve).resume());
  await using near = await entry([stalled.url], { clock });
  const pushing = ask(near.port, "/a/git-receive-pack", { headers: pack, body: "x" });
  await asked.promise;
  await clock.advance(60_000);
  near.owners[0] = memberInfo("owner-0", { status: "failed" });
  await clock.advance(10_000);
  expect(await pushing).toMatchObject({ status: 200, body: expect.stringContaining("outcome unknown") });
});

test("a client that sends nothing more is cut off, and one that waits for the owner is not", async () => {
  const clock = new SimClock();
  const begun = deferred();
  let requests = 0;
  await using silent = await listenHttp((request) => {
    request.on("data", () => {
      if (++requests === 2) begun.resolve();
    });
  });
  await using near = await entry([silent.url], { clock });
  const waiting = ask(near.port, "/a/git-receive-pack", { headers: pack, body: "x" });
  const idle = request({ port: near.port, method: "POST", path: "/a/git-receive-pack", headers: pack });
  idle.write("x");
  const cut = once(idle, "error");
  await begun.promise;
  await clock.advance(200_000);
  expect(await cut).toMatchObject([{ code: "ECONNRESET" }]);
  near.owners[0] = memberInfo("owner-0", { status: "failed" });
  await clock.advance(10_000);
  expect(await waiting).toMatchObject({ status: 200, body: expect.stringContaining("outcome unknown") });
});

test("a client that leaves ends the owner's work", async () => {
  await using far = await owner();
  await using near = await entry([far.url]);
  const aborted = new Promise<void>((resolve) => {
    far.smartHttp.answer = async function* ({ request }) {
      yield Buffer.from("begun");
      await new Promise<void>((done) => request.signal.addEventListener("abort", () => done()));
      resolve();
    };
  });
  const leaving = request({ port: near.port, path: refs, headers: { authorization } }).end();
  leaving.on("error", () => {});
  await once(leaving, "response");
  leaving.destroy();
  await aborted;
});

test("the owner never gets the body of a request for refs, which it would take for a request of its own", async () => {
  await using far = await owner();
  await using near = await entry([far.url]);
  const body = "GET /evil/info/refs?service=git-upload-pack HTTP/1.1\r\nHost: localhost\r\n\r\n";
  for (const framing of [{ "Transfer-Encoding": "chunked" }, { "Content-Length": String(body.length) }]) {
    const headers = { authorization, ...framing };
    expect(await ask(near.port, refs, { method: "GET", headers, body })).toMatchObject({ status: 200, body: "refs" });
    expect(await ask(near.port, refs, { headers: { authorization } })).toMatchObject({ status: 200, body: "refs" });
  }
  expect(new Set(far.smartHttp.calls.map(({ request }) => request.name.relativePath))).toEqual(new Set(["g/a b.git"]));
});

test("a credential of a node counts for its request only, and nobody else can make one", async () => {
  const seen: IncomingMessage["headers"][] = [];
  await using listening = await listenHttp((request, response) => {
    seen.push(request.headers);
    response.end();
  });
  const clock = new SimClock();
  await using near = await entry([listening.url], { access: await openAccess([], keys, clock) });
  await ask(near.port, refs, { headers: { authorization, "Gitaly-Relay": "x" } }).then(({ status }) => expect(status).toBe(403));
  await ask(near.port, refs, { headers: { authorization, cookie: "a=b" } });
  expect(seen).toHaveLength(1);
  expect(Object.keys(seen[0] ?? {}).sort()).toEqual(["connection", "expect", "gitaly-client-url", "gitaly-relay", "host"]);
  const relay = String(seen[0]?.["gitaly-relay"]);
  await using far = await startGateway(new EchoSmartHttp(), {}, { access: await openAccess([], keys, clock) });
  const status = async (path: string, credential: string, body?: string) =>
    (await ask(far.port, path, { headers: { ...pack, "Gitaly-Relay": credential }, ...(body === undefined ? {} : { body }) })).status;
  expect(await status(refs, relay)).toBe(200);
  expect(await status(refs.replace("a%20b", "c"), relay)).toBe(403);
  expect(await status(refs.replace("upload", "receive"), relay)).toBe(403);
  expect(await status("/g/a%20b.git/git-upload-pack", relay, "x")).toBe(403);
  for (const forged of ["", "x", `x${relay}`, `${relay}x`, relay.replace(/^.{9}/, "AAAAAAAAA"), `${relay.split(".")[0]}.`]) {
    expect(await status(refs, forged)).toBe(403);
  }
  await clock.advance(61_000);
  expect(await status(refs, relay)).toBe(403);
});

test("a withdrawn node behind a proxy relays LFS requests with the client's URL and address, uploads included", async () => {
  const oid = "a".repeat(64);
  const lfs = () =>
    ({
      batch: async (_name: unknown, _body: unknown, links: NodeLinks) => ({ upload: links.upload({ oid, size: 5 }) }),
      receivedBytes: async () => 2,
      receive: async (_name: unknown, _pointer: unknown, offset: number, body: AsyncIterable<Uint8Array>) =>
        offset + (await text(body)).length,
    }) as unknown as LfsService;
  const access = await openAccess(["x"], keys);
  const admit = vi.spyOn(access, "admit");
  await using far = await startGateway(new EchoSmartHttp(), { nodeName: "owner" }, { access, lfs });
  const owners = [memberInfo("owner", { httpUrl: far.url })];
  const ring = { fingerprint: "", replicas: 1, zones: new Set(), owners: () => owners } as unknown as MemberView["ring"];
  const view = () => ({ self: "entry", members: [...owners, memberInfo("entry", { weight: 0 })], ring });
  const options = { nodeName: "entry", trustedProxies: ["127.0.0.1/32"] };
  await using near = await startGateway(new EchoSmartHttp(), options, { view, access: await openAccess(["x"], keys) });
  const headers = { authorization, "X-Forwarded-Host": "localhost:81", "X-Forwarded-Prefix": "/git", "X-Forwarded-For": "192.0.2.1" };
  const upload = `/a.git/info/lfs/uploads/${oid}/5`;

  const body = JSON.stringify({ operation: "upload" });
  const batch = await ask(near.port, "/a.git/info/lfs/objects/batch", { headers, body });
  expect(JSON.parse(batch.body)).toEqual({ upload: `http://localhost:81/git${upload}` });
  // Only the body says that the batch needs write access, so the owner checks the client's credentials.
  const [request, operation] = admit.mock.lastCall ?? [];
  expect([request?.socket.remoteAddress, request?.headers.authorization, operation?.access]).toEqual(["192.0.2.1", authorization, "write"]);

  expect(await ask(near.port, upload, { method: "HEAD", headers })).toMatchObject({ status: 200, headers: { "upload-offset": "2" } });
  const resumed = await ask(near.port, upload, { method: "PATCH", headers: { ...headers, "Upload-Offset": "2" }, body: "abc" });
  expect(resumed).toMatchObject({ status: 204, headers: { "upload-offset": "5", "gitaly-node": "owner" } });
});

test("a client that claims to be a relaying node does not choose the target of a redirect", async () => {
  await using node = await owner();
  const headers = { "Gitaly-Relay": "forged", "Gitaly-Client-Url": "https://other.example" };
  expect((await ask(node.port, `/${refs}`, { headers })).headers.location).toBeUndefined();
});

test("a request is relayed to the owner in the zone that it names", async () => {
  await using first = await owner();
  await using second = await owner();
  const members = [memberInfo("first", { httpUrl: first.url, zone: "a" }), memberInfo("second", { httpUrl: second.url, zone: "b" })];
  await using near = await entry([], { view: () => ({ self: "entry", members, ring: new Ring(members) }) });
  for (const zone of ["a", "b", "b"]) await ask(near.port, refs, { headers: { authorization, "Gitaly-Zone": zone } });
  expect([first, second, near].map(({ smartHttp }) => smartHttp.calls.length)).toEqual([1, 2, 0]);
});
