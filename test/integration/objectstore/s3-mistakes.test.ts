import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { loadConfig } from "../../../src/config/index.ts";
import { fannedOutKey } from "../../../src/objectstore/filesystem/layout.ts";
import { runChecks } from "../../../src/server/index.ts";
import { tempDir } from "../../support/base/temp-dir.ts";
import { until } from "../../support/base/until.ts";
import { configInput } from "../../support/config/config-input.ts";
import { listenHttp } from "../../support/http/stub-http.ts";
import { createCertificate } from "../../support/network/certificates.ts";
import { startForwardProxy } from "../../support/network/forward-proxy.ts";
import { gitaly, startGitaly, withoutDatabase } from "../../support/server/gitaly-process.ts";
import { MemoryObjectStore } from "../../support/storage/memory-object-store.ts";
import { type S3FrontOptions, startS3Front } from "../../support/storage/s3-front.ts";

const proxyVariables = ["http_proxy", "https_proxy", "no_proxy"].flatMap((name) => [name, name.toUpperCase()]);

beforeEach(() => {
  for (const name of [...Object.keys(process.env).filter((one) => one.startsWith("AWS_")), ...proxyVariables]) vi.stubEnv(name, undefined);
  vi.stubEnv("AWS_EC2_METADATA_DISABLED", "true");
  vi.stubEnv("AWS_CONFIG_FILE", "/nonexistent");
  vi.stubEnv("AWS_SHARED_CREDENTIALS_FILE", "/nonexistent");
});
afterEach(() => vi.unstubAllEnvs());

const start = (options: Partial<S3FrontOptions> = {}) =>
  startS3Front({ store: new MemoryObjectStore({ now: options.now ?? Date.now }), ...options });

/** The line of `gitaly check` about the store. */
async function check(url: string): Promise<string> {
  await using dir = await tempDir();
  const config = loadConfig(configInput({ env: { GITALY_OBJECT_STORAGE_URL: url }, flags: { "data-dir": dir.path } }));
  for await (const { name, ok, message } of runChecks(config)) {
    expect(message).not.toMatch(/test-secret|password/);
    if (name === "object_storage") return `${ok ? "ok" : "FAIL"} ${message}`;
  }
  throw new Error("the store was not checked");
}

const isList = (method: string, key: string) => method === "GET" && key === "";

test.each<[string, Partial<S3FrontOptions>, RegExp]>([
  ["no bucket", { fault: () => "noBucket" }, /bucket does not exist; create it.*404 NoSuchBucket/],
  ["the wrong region", { fault: () => "wrongRegion" }, /another region; set region=eu-north-1 in its URL.*301/],
  ["the wrong region in the signature", { fault: () => "wrongSigningRegion" }, /is unproven.*set region=eu-north-1 in its URL.*400/],
  ["an endpoint that is a web site", { fault: () => "html404" }, /not from an S3 API; check the endpoint/],
  ["an unknown access key", { accessKey: () => "other" }, /does not know this node's access key; check/],
  ["no permission to put", { fault: (method) => (method === "PUT" ? "error403" : undefined) }, /is read_only.*grant s3:PutObject/],
  ["no permission to get", { fault: (method) => (method === "GET" ? "error403" : undefined) }, /grant s3:GetObject/],
  ["no permission to delete", { fault: (method) => (method === "DELETE" ? "error403" : undefined) }, /grant s3:DeleteObject/],
  ["no permission to use the KMS key", { fault: () => "kmsDenied" }, /grant kms:GenerateDataKey on the KMS key/],
  [
    "no permission to list, which on AWS also hides absent keys",
    { fault: (method, key) => (isList(method, key) || key.endsWith("/read") ? "error403" : undefined) },
    /denies access; grant s3:ListBucket \(/,
  ],
])("check fails with the cause and the remedy for %s", async (_, options, expected) => {
  await using front = await start(options);
  const line = await check(front.url);
  expect(line).toMatch(/^FAIL/);
  expect(line).toMatch(expected);
});

test("a bare 400, as from a TLS port, is a mistake in the setup and no read-only store", async () => {
  await using server = await listenHttp((_, response) => response.writeHead(400).end("Client sent an HTTP request to an HTTPS server.\n"));
  expect(await check(`s3://key:secret@bucket?endpoint=${server.url}`)).toMatch(/^FAIL.*is unproven.*whether it needs https:.*HTTP 400/);
});

test("no region", async () => {
  await using front = await start();
  vi.stubEnv("AWS_ENDPOINT_URL", front.endpoint);
  const url = front.url.replace(/\?.*/, "?forcePathStyle=true");
  expect(await check(url)).toMatch(/^FAIL.*no valid region; add region=REGION to its URL, or set AWS_REGION/);
  expect(await check(`${url}&region=eu-north-1`)).toMatch(/^ok/);
});

test.each([
  ["cluster-id", "unopened copy\n", /^FAIL.*unfinished copy; let gitaly store copy finish/],
  [fannedOutKey("repos/a/g/1ffffffffffffe"), "", /^FAIL.*convert it with gitaly store copy/],
])("check fails for a copy that nodes refuse because of %s", async (key, text, expected) => {
  const store = new MemoryObjectStore({ now: Date.now });
  store.objects.set(`some/prefix/${key}`, { bytes: Buffer.from(text), lastModifiedMs: 0 });
  await using front = await start({ store });
  expect(await check(front.url)).toMatch(expected);
});

test("no credentials", async () => {
  await using front = await start();
  expect(await check(front.url.replace(/test-key:.*@/, ""))).toMatch(/^FAIL.*finds no credentials.*set AWS_ACCESS_KEY_ID/);
});

test("clock skew is compensated and reported", async () => {
  await using front = await start({ now: () => Date.now() + 20 * 60_000 });
  expect(await check(front.url)).toMatch(/^ok.*, but this machine's clock is 20 minutes behind the object store's; synchronize/);
});

test("a private CA is trusted once AWS_CA_BUNDLE names it", async () => {
  await using dir = await tempDir();
  const ca = createCertificate({ subject: "a private CA" });
  await using front = await start({ tls: createCertificate({ issuer: ca }) });
  expect(await check(front.url)).toMatch(/^FAIL.*unknown CA; set AWS_CA_BUNDLE/);
  vi.stubEnv("AWS_CA_BUNDLE", join(dir.path, "ca.pem"));
  expect(await check(front.url)).toMatch(/^FAIL.*AWS_CA_BUNDLE cannot be read.*ENOENT/);
  await writeFile(join(dir.path, "ca.pem"), ca.certificate);
  expect(await check(front.url)).toMatch(/^ok/);
});

test("an endpoint at which nothing listens", async () => {
  const front = await start();
  await front[Symbol.asyncDispose]();
  expect(await check(front.url)).toMatch(/^FAIL.*refuses connections; check/);
});

test("https to a store without TLS", async () => {
  await using front = await start();
  expect(await check(front.url.replace("endpoint=http", "endpoint=https"))).toMatch(/^FAIL.*use plain HTTP in its URL/);
});

test.each(["http", "https"])("an %s endpoint is reached through the proxy, unless it is on loopback", async (scheme) => {
  await using dir = await tempDir();
  const tls = createCertificate({ hosts: ["store.invalid", "127.0.0.1"] });
  await writeFile(join(dir.path, "ca.pem"), tls.certificate);
  vi.stubEnv("AWS_CA_BUNDLE", join(dir.path, "ca.pem"));
  await using front = await start(scheme === "https" ? { tls } : {});
  const { port } = new URL(front.endpoint);
  await using proxy = await startForwardProxy(Number(port));
  const url = front.url.replace("127.0.0.1", "store.invalid");
  vi.stubEnv(`${scheme.toUpperCase()}_PROXY`, proxy.url.replace("user:password@", ""));
  expect(await check(url)).toMatch(/^FAIL.*the proxy requires authentication/);
  vi.stubEnv(`${scheme.toUpperCase()}_PROXY`, proxy.url);
  expect(await check(url)).toMatch(/^ok/);
  expect(await check(front.url)).toMatch(/^ok/);
  expect(new Set(proxy.destinations)).toEqual(new Set([`store.invalid:${port}`]));
});

test("the command waits for a store that throttles it, and prints its result", async () => {
  await using dir = await tempDir();
  let throttled = 0;
  // The probe's race then has no request in flight, and waits only at the gate.
  await using front = await start({ fault: (_, key) => (key.endsWith("/race") || throttled++ !== 1 ? undefined : "error503") });
  const { stdout } = await gitaly(["check", "--data-dir", dir.path], { env: { GITALY_OBJECT_STORAGE_URL: front.url } });
  expect(stdout).toMatch(/^ok +object_storage/m);
});

test("a node that waits for its store logs the cause and the remedy", async () => {
  await using dir = await tempDir();
  await using front = await start({ fault: () => "noBucket" });
  await using node = startGitaly(dir.path, [], { ...withoutDatabase, GITALY_OBJECT_STORAGE_URL: front.url });
  await until("the cause is logged", () => `${node.output.stdout}${node.output.stderr}`.includes("bucket does not exist; create it"));
  expect(node.child.exitCode).toBeNull();
});
