import { once } from "node:events";
import { readFileSync } from "node:fs";
import type { IncomingMessage, RequestListener } from "node:http";
import { join } from "node:path";
import { afterEach, describe, expect, test, vi } from "vitest";
import { neverAborted, packageRoot, systemClock, systemRandom } from "../../../src/base/index.ts";
import { verifyStore } from "../../../src/cluster/joining/verify-store.ts";
import { openAzureStore } from "../../../src/objectstore/azure/azure-store.ts";
import { parseAzureUrl } from "../../../src/objectstore/azure/url.ts";
import { importPeer } from "../../../src/objectstore/common/import-peer.ts";
import { openGcsStore } from "../../../src/objectstore/gcs/gcs-store.ts";
import { parseGcsUrl } from "../../../src/objectstore/gcs/url.ts";
import { redactStoreUrl } from "../../../src/objectstore/index.ts";
import { silentLogger } from "../../../src/observability/index.ts";
import type { RepositoryStorage } from "../../../src/storage/index.ts";
import { failureOf } from "../../support/base/failure-of.ts";
import { readAll } from "../../support/base/read-all.ts";
import { listenHttp } from "../../support/http/stub-http.ts";

const deps = { clock: systemClock, random: systemRandom };
const body = Buffer.from("x");
const azureAt = (url: string) => `azblob://account:a2V5@container/p?protocol=http&domain=${new URL(url).host}`;

const drivers = [
  {
    name: "Azure",
    open: (url: string) => openAzureStore(parseAzureUrl(new URL(azureAt(url)), {}), deps),
    codes: { absent: "BlobNotFound", noBucket: "ContainerNotFound", forbidden: "AuthorizationPermissionMismatch" },
    unauthenticated: [403, "AuthenticationFailed"],
  },
  {
    name: "Google",
    open: (url: string) => openGcsStore(parseGcsUrl(new URL(`gs://bucket/p?anonymous=true&endpoint=${url}`)), deps),
    codes: { absent: "NoSuchKey", noBucket: "NoSuchBucket", forbidden: "AccessDenied" },
    unauthenticated: [401, "AuthenticationRequired"],
  },
] as const;

function failing(status: number, code: string, headers = {}): RequestListener {
  return (_, response) => {
    response.writeHead(status, { "content-type": "application/xml", "x-ms-error-code": code, ...headers });
    response.end(`<?xml version="1.0"?><Error><Code>${code}</Code><Message>geheim</Message></Error>`);
  };
}

afterEach(() => vi.unstubAllEnvs());

describe.each(drivers)("$name", ({ open, codes, unauthenticated }) => {
  const storeOn = async (respond: RequestListener) => {
    const requests: IncomingMessage[] = [];
    const server = await listenHttp((request, response) => {
      requests.push(request);
      respond(request, response);
    });
    return { ...server, requests, store: await open(server.url) };
  };

  test("a closed port is explained", async () => {
    const server = await listenHttp(failing(500, "InternalError"));
    await server[Symbol.asyncDispose]();
    await using store = await open(server.url);
    await expect(store.get("a", 1, neverAborted)).rejects.toThrow("refuses connections; check that it runs");
  });

  test("only the store's own error means that an object is absent", async () => {
    await using absent = await storeOn(failing(404, codes.absent));
    expect(await absent.store.get("a", 1, neverAborted)).toBeUndefined();
    await absent.store.delete("a", neverAborted);
    expect(absent.requests).toHaveLength(2);
    for (const respond of [failing(404, codes.noBucket), ((_, response) => response.writeHead(404).end("Not Found")) as RequestListener]) {
      await using other = await storeOn(respond);
      expect((await failureOf(other.store.get("a", 1, neverAborted))).code).toBe("store_unavailable");
      expect((await failureOf(other.store.delete("a", neverAborted))).code).toBe("store_unavailable");
    }
  });

  test.each(["", "<html><body>Sign in</body></html>"])("a proxy's page %j is neither an empty list nor a stored object", async (page) => {
    await using proxy = await storeOn((_, response) => response.setHeader("content-type", "text/html").end(page));
    expect((await failureOf(proxy.store.list({ prefix: "" }, neverAborted))).code).toBe("store_unavailable");
    expect((await failureOf(proxy.store.put("a", body, neverAborted))).code).toBe("store_unavailable");
    expect(await proxy.store.createIfAbsent("a", body, neverAborted)).toMatchObject({ outcome: "unknown" });
  });

  test.each<[string, RequestListener, object]>([
    ["500", failing(500, "InternalError"), { detail: "500 InternalError", refused: false }],
    ["a broken connection", (request) => request.socket.destroy(), { detail: "ECONNRESET", refused: false }],
    ["503", failing(503, "ServerBusy", { "retry-after": "3" }), { refused: false, pauseMs: 3000 }],
    ["429", failing(429, "TooManyRequests"), { refused: false, pauseMs: 500 }],
    ["407", failing(407, "Error"), { refused: false, detail: expect.stringContaining("the proxy requires authentication") }],
    ["403", failing(403, codes.forbidden), { refused: true, detail: expect.stringMatching(/lacks a permission; give .* role/) }],
    ["a missing bucket", failing(404, codes.noBucket), { refused: false, detail: expect.stringContaining("does not exist; create it") }],
  ])("after %s, a create-only write is unknown and is not retried", async (_, respond, expected) => {
    await using scene = await storeOn(respond);
    expect(await scene.store.createIfAbsent("a", body, neverAborted)).toMatchObject({ outcome: "unknown", ...expected });
    expect(scene.requests).toHaveLength(1);
  });

  test("throttling and refusals are marked, and the store's message is not repeated", async () => {
    await using busy = await storeOn(failing(503, "ServerBusy", { "retry-after": "2" }));
    expect((await failureOf(busy.store.get("a", 1, neverAborted))).fields).toMatchObject({
      transient: true,
      overloaded: true,
      pauseMs: 2000,
    });
    await using denied = await storeOn(failing(403, codes.forbidden));
    const { message, fields, cause } = await failureOf(denied.store.list({ prefix: "" }, neverAborted));
    expect(fields).toMatchObject({ transient: false, answer: `403 ${codes.forbidden}` });
    expect(JSON.stringify([message, fields, cause])).not.toContain("geheim");
  });

  test("clock skew is told from wrong credentials", async () => {
    const [status, code] = unauthenticated;
    await using skewed = await storeOn(failing(status, code, { date: new Date(Date.now() + 3_600_000).toUTCString() }));
    expect((await failureOf(skewed.store.get("a", 1, neverAborted))).message).toMatch(/clock is 60 minutes behind/);
    await using wrong = await storeOn(failing(status, code));
    const { message, fields } = await failureOf(wrong.store.get("a", 1, neverAborted));
    expect(message).toMatch(/does not accept this node's credentials/);
    expect(fields).toMatchObject({ unauthenticated: true, transient: true });
  });

  test("a joining node stops if its credentials are refused", async () => {
    await using scene = await storeOn(failing(unauthenticated[0], unauthenticated[1]));
    const storage = { selfTest: async () => ({ state: "unproven", message: "" }) } as unknown as RepositoryStorage;
    const onWaiting = () => expect.unreachable("it waits");
    const joiner = { ...deps, store: scene.store, storage, logger: silentLogger, onWaiting, namedByMember: true };
    expect((await failureOf(verifyStore(joiner, neverAborted))).message).toMatch(/refuses this node's credentials/);
  });

  test("an abort ends a request and closes its connection", async () => {
    const controller = new AbortController();
    let closed: Promise<unknown> | undefined;
    await using scene = await storeOn(({ socket }) => {
      closed = new Promise((resolve) => socket.once("close", resolve));
      controller.abort(new Error("gone"));
    });
    expect(await scene.store.createIfAbsent("a", body, controller.signal)).toMatchObject({ outcome: "unknown", detail: "timed out" });
    await closed;
  });

  test.each(["abort", "dispose", "break"])("%s ends a download that stalls and closes its connection", async (how) => {
    await using scene = await storeOn((_, response) => response.writeHead(200, { "content-length": 10, etag: '"1"' }).write("12345"));
    const controller = new AbortController();
    const stream = await scene.store.open("a", controller.signal);
    const [{ socket }] = scene.requests as [IncomingMessage];
    const closed = once(socket, "close").catch(() => {});
    if (how === "dispose") {
      await stream?.[Symbol.asyncDispose]();
    } else {
      const reading = readAll(stream?.body as AsyncIterable<Uint8Array>);
      if (how === "abort") controller.abort(new Error("gone"));
      else socket.destroy();
      await expect(reading).rejects.toThrow(how === "abort" ? "gone" : "unavailable");
    }
    await closed;
  });

  test("a range is cut from a response that ignores it", async () => {
    await using scene = await storeOn((_, response) => response.setHeader("etag", '"1"').end("0123456789"));
    await using stream = await scene.store.open("a", neverAborted, { from: 2, to: 5 });
    expect(stream).toMatchObject({ sizeBytes: 10, ignoredRange: true });
    expect(`${await readAll(stream?.body as AsyncIterable<Uint8Array>)}`).toBe("234");
  });
});

describe("Google's credentials", () => {
  test("the metadata server's token authenticates, and IAM signs URLs without a private key", async () => {
    const seen: string[] = [];
    let maySign = true;
    let lookups = 0;
    await using google = await listenHttp((request, response) => {
      const { url = "", headers } = request;
      response.setHeader("metadata-flavor", "Google").setHeader("content-type", "application/json");
      if (!url.startsWith("/computeMetadata/")) seen.push(`${url} ${headers.authorization}`);
      if (url.endsWith("/email")) lookups++;
      if (url.includes("/token")) response.end(JSON.stringify({ access_token: "token", expires_in: 3600 }));
      else if (url.endsWith("/email")) response.end('"node@example.test"');
      else if (url.endsWith(":signBlob")) response.writeHead(maySign ? 200 : 403).end(JSON.stringify({ signedBlob: "q80=" }));
      else failing(404, "NoSuchKey")(request, response);
    });
    const env = { GCE_METADATA_HOST: new URL(google.url).host, METADATA_SERVER_DETECTION: "assume-present", HOME: "/nonexistent" };
    for (const [name, value] of Object.entries({ ...env, GOOGLE_APPLICATION_CREDENTIALS: undefined })) vi.stubEnv(name, value);
    const location = parseGcsUrl(new URL(`gs://bucket?endpoint=${google.url}`));
    await using store = await openGcsStore(
      { ...location, signingEndpoint: `${google.url}/iam/`, publicEndpoint: "https://cdn.example.test" },
      deps,
    );
    expect(await store.get("a", 1, neverAborted)).toBeUndefined();
    const signed = await store.direct?.signUpload("a", { sizeBytes: 5 }, 7 * 24 * 3_600_000);
    expect(signed?.url).toMatch(
      /^https:\/\/cdn\.example\.test\/bucket\/a\?.*length-range%3Bx-goog-if-generation-match&X-Goog-Signature=abcd$/,
    );
    expect(signed?.expiresInMs).toBe(12 * 3_600_000);
    expect(seen).toEqual(["/bucket/a Bearer token", "/iam/node@example.test:signBlob Bearer token"]);
    maySign = false;
    await expect(store.direct?.signDownload("a", 60_000)).rejects.toThrow("roles/iam.serviceAccountTokenCreator");
    expect(lookups).toBe(1);
  });

  test("a missing credentials file is explained", async () => {
    vi.stubEnv("METADATA_SERVER_DETECTION", "none").stubEnv("GOOGLE_APPLICATION_CREDENTIALS", "/nonexistent");
    await using server = await listenHttp(failing(500, "InternalError"));
    await using store = await openGcsStore(parseGcsUrl(new URL(`gs://bucket?endpoint=${server.url}`)), deps);
    await expect(store.createIfAbsent("a", body, neverAborted)).rejects.toThrow("GOOGLE_APPLICATION_CREDENTIALS");
  });
});

test("requests to Google go through HTTP_PROXY", async () => {
  await using target = await listenHttp(failing(500, "InternalError"));
  await using proxy = await listenHttp(failing(404, "NoSuchKey"));
  vi.stubEnv("http_proxy", proxy.url).stubEnv("no_proxy", "other.test");
  // Loopback addresses bypass the proxy. This one also means this machine.
  await using store = await drivers[1].open(target.url.replace("127.0.0.1", "0.0.0.0"));
  expect(await store.get("a", 1, neverAborted)).toBeUndefined();
});

describe("URLs", () => {
  const endpoint = "https://account.blob.core.windows.net";
  const connectionString = "DefaultEndpointsProtocol=https;AccountName=account;AccountKey=a2V5;EndpointSuffix=core.windows.net";

  test.each([
    ["azblob://box?storage_account=account", {}, { kind: "identity", endpoint }],
    ["azblob://box", { AZURE_STORAGE_ACCOUNT: "account", AZURE_STORAGE_KEY: "a2V5" }, { kind: "key", endpoint, key: "a2V5" }],
    ["azblob://account:a%2Fb+c%3D=@box", { AZURE_STORAGE_KEY: "a2V5" }, { kind: "key", endpoint, key: "a/b+c==" }],
    [
      "azblob://box?storage_account=account&domain=blob.core.chinacloudapi.cn",
      {},
      { endpoint: "https://account.blob.core.chinacloudapi.cn" },
    ],
    ["azblob://box?storage_account=account&domain=azurite:10000&localemu=true", {}, { endpoint: "https://azurite:10000/account" }],
    ["azblob://box?storage_account=account", { AZURE_STORAGE_CONNECTION_STRING: connectionString }, { connectionString }],
    ["azblob://box?storage_account=other", { AZURE_STORAGE_CONNECTION_STRING: connectionString }, { kind: "identity", name: "other" }],
  ])("%s with %j names an account", (url, env, expected) => {
    expect(parseAzureUrl(new URL(url), env).account).toMatchObject(expected);
  });

  test.each([
    ["azblob://box", /add \?storage_account=/],
    ["azblob://Box?storage_account=account", /names no container/],
    ["azblob://box?storage_account=account&sig=geheim", /AZURE_STORAGE_SAS_TOKEN/],
    ["azblob://box?storage_account=account&domain=https://host", /domain is HOST/],
    ["azblob://account:ge%zzheim@box", /not Base64/],
    ["azblob://box?prefix=a/", /unknown parameter/],
    ["gs://key:geheim@bucket", /GOOGLE_APPLICATION_CREDENTIALS/],
    ["gs://bucket?endpoint=localhost:4443", /endpoint is http/],
    ["gs://bucket/a%20b", /prefix/],
  ])("%s is refused", (url, message) => {
    expect(() => (url.startsWith("gs:") ? parseGcsUrl(new URL(url)) : parseAzureUrl(new URL(url), {}))).toThrow(message);
  });

  test.each(["azblob://account:geheim@box", "azblob://box?sv=1&sig=geheim", "azblob://account:/geheim@box"])("%s is redacted", (url) => {
    expect(redactStoreUrl(url)).not.toContain("geheim");
  });
});

test("a missing library is reported with its install command", async () => {
  const missing = Object.assign(new Error("Cannot find package"), { code: "ERR_MODULE_NOT_FOUND" });
  const { code, message } = await failureOf(importPeer("gs", () => Promise.reject(missing)));
  const { devDependencies } = JSON.parse(readFileSync(join(packageRoot, "package.json"), "utf8"));
  expect(code).toBe("bad_config");
  expect(message).toContain(`npm install @google-cloud/storage@${devDependencies["@google-cloud/storage"]}`);
});
