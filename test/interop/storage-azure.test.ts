import { execFile } from "node:child_process";
import { once } from "node:events";
import { writeFile } from "node:fs/promises";
import type { IncomingMessage } from "node:http";
import { createServer, request as httpsRequest } from "node:https";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { promisify } from "node:util";
import { ContainerSASPermissions } from "@azure/storage-blob";
import { afterAll, afterEach, beforeAll, describe, expect, test, vi } from "vitest";
import { neverAborted, packageRoot, systemClock, systemRandom } from "../../src/base/index.ts";
import { openAzureStore } from "../../src/objectstore/azure/azure-store.ts";
import { parseAzureUrl } from "../../src/objectstore/azure/url.ts";
import { openObjectStore, selfTestStore } from "../../src/objectstore/index.ts";
import { noMetrics } from "../../src/observability/index.ts";
import { runChecks } from "../../src/server/index.ts";
import { objectStoreCompliance } from "../compliance/object-store.ts";
import { runStoreScenario } from "../compliance/store-scenario.ts";
import { checkBucketBackup } from "../support/backup/bucket-backup.ts";
import { failureOf } from "../support/base/failure-of.ts";
import { tempDir } from "../support/base/temp-dir.ts";
import { GitalyCaller } from "../support/grpc/gitaly-scene.ts";
import { listenHttp } from "../support/http/stub-http.ts";
import { createCertificate } from "../support/network/certificates.ts";
import { peerSuite } from "../support/project/peer-suite.ts";
import { gitaly, withoutDatabase } from "../support/server/gitaly-process.ts";
import { ServerFixture } from "../support/server/server-fixture.ts";
import { type Azurite, azuriteMissing, startAzurite } from "../support/storage/azurite.ts";
import { checkDamagedUploads } from "../support/storage/damaged-upload.ts";
import { checkLargeUpload } from "../support/storage/large-upload.ts";

const deps = { clock: systemClock, random: systemRandom, metrics: noMetrics };
const { missing, required } = peerSuite("Azurite", azuriteMissing);

describe.skipIf(missing !== undefined && !required)("Azurite", () => {
  let azurite: Azurite;
  beforeAll(async () => {
    azurite = await startAzurite();
  });
  afterAll(async () => await azurite?.[Symbol.asyncDispose]());

  afterEach(() => vi.unstubAllEnvs());

  objectStoreCompliance("a container", async () => {
    const store = await openObjectStore(await azurite.createBucket(), deps);
    return { store, [Symbol.asyncDispose]: async () => await store[Symbol.asyncDispose]() };
  });

  test("nodes serve pushes, LFS objects, forks, garbage collection and cold clones", async () => {
    await runStoreScenario(await azurite.createBucket());
  });

  test("a large upload repeats only the blocks that failed or were damaged", async () => {
    const blockOf = ({ url = "" }) => /blockid=([^&]+)/.exec(url)?.[1];
    const blocks = await checkLargeUpload(await azurite.createBucket(), azurite.domain, blockOf);
    expect([blocks.length, new Set(blocks).size]).toEqual([7, 5]);
  });

  test("a damaged upload is retried, and never acknowledged", async () => {
    await checkDamagedUploads(await azurite.createBucket(), azurite.domain);
  });

  test("concurrent block uploads of one file both succeed, and one of another file learns that it has lost its blocks", async () => {
    await using dir = await tempDir();
    await using store = await openAzureStore(parseAzureUrl(new URL(await azurite.createBucket()), {}), deps);
    const stage = async (content: string) => {
      const { parts = expect.unreachable() } = store;
      const [file, upload] = [join(dir.path, content), await parts.begin("a", neverAborted)];
      await writeFile(file, content);
      const block = await parts.send(upload, { number: 1, file, from: 0, sizeBytes: content.length }, neverAborted, () => {});
      return () => parts.complete(upload, [block], neverAborted);
    };
    const [first, second, other] = [await stage("same"), await stage("same"), await stage("else")];
    await first();
    await second();
    expect((await failureOf(other())).fields).toMatchObject({ partsLost: true });
    expect(`${await store.get("a", 4, neverAborted)}`).toBe("same");
  });

  test("a node backs up to a container under the Go CDK's names, and restores from it", async () => {
    const { host: container } = new URL(await azurite.createBucket());
    vi.stubEnv("AZURE_STORAGE_ACCOUNT", azurite.account).stubEnv("AZURE_STORAGE_KEY", azurite.key);
    const manifests = await checkBucketBackup(`azblob://${container}?prefix=site/&protocol=http&domain=${azurite.domain}`);
    const names: string[] = [];
    for await (const { name } of azurite.client.getContainerClient(container).listBlobsFlat()) names.push(name);
    expect(names).toContain(`site/${manifests}/a+b __0x22____0x23____0x25____0x3f____0x5c__.toml`);
  });

  test("a blob of a missing container is not absent", async () => {
    await using store = await openObjectStore((await azurite.createBucket()).replace("@gitaly-test", "@missing"), deps, { maxAttempts: 1 });
    expect((await failureOf(store.get("a", 1, neverAborted))).message).toMatch(/the container does not exist/);
    expect((await failureOf(store.delete("a", neverAborted))).message).toMatch(/the container does not exist/);
  });

  test("an upload URL can neither overwrite nor read its blob, whatever headers the client sends", async () => {
    await using store = await openObjectStore(await azurite.createBucket(), deps);
    await store.put("a", Buffer.from("first"), neverAborted);
    const { url = "", headers = {} } = (await store.direct?.signUpload("a", { sizeBytes: 5 }, 60_000)) ?? {};
    expect((await fetch(url, { method: "PUT", headers, body: "other" })).status).toBe(403);
    expect((await fetch(url)).status).toBe(403);
    expect(`${await store.get("a", 5, neverAborted)}`).toBe("first");
  });

  test("a connection string and a SAS token authenticate, and only the key signs URLs", async () => {
    const { host: container } = new URL(await azurite.createBucket());
    const { account, key, domain, client } = azurite;
    const settings = `DefaultEndpointsProtocol=http;AccountName=${account};AccountKey=${key};BlobEndpoint=http://${domain}/${account}`;
    vi.stubEnv("AZURE_STORAGE_CONNECTION_STRING", settings);
    await using byString = await openObjectStore(`azblob://${container}`, deps, { publicEndpoint: "https://cdn.example.test/" });
    await byString.put("a", Buffer.from("x"), neverAborted);
    expect((await byString.direct?.signDownload("a", 1000))?.url).toContain(`https://cdn.example.test/${container}/a?`);

    const bySas = async (permissions: string) => {
      const sas = { permissions: ContainerSASPermissions.parse(permissions), expiresOn: new Date(Date.now() + 600_000) };
      vi.stubEnv("AZURE_STORAGE_SAS_TOKEN", new URL(await client.getContainerClient(container).generateSasUrl(sas)).search);
      return await openObjectStore(`azblob://${container}?storage_account=${account}&domain=${domain}&protocol=http`, deps);
    };
    await using writer = await bySas("rcwdl");
    expect(writer.direct).toBeUndefined();
    expect(writer.description).not.toContain("sig=");
    expect(await selfTestStore({ ...deps, store: writer }, { selfTestTimeoutMs: 60_000 }, neverAborted)).toMatchObject({ state: "proven" });
    const url = `azblob://${container}?storage_account=${account}&domain=${domain}&protocol=http`;
    await using nodes = await ServerFixture.open();
    const env = { GITALY_OBJECT_STORAGE_URL: url, GITALY_OBJECT_STORAGE_PUBLIC_URL: `http://${domain}` };
    const failure = expect.objectContaining({ ok: false, message: expect.stringContaining("public_url needs signed URLs") });
    const checks = runChecks(nodes.config("node", {}, env));
    expect([(await checks.next()).value, (await checks.next()).value]).toContainEqual(failure);
    await checks.return(undefined);
    const { server } = await nodes.start("node", {}, { env });
    await server.whenReady(neverAborted);
    const node = new GitalyCaller(server.info);
    expect((await node.call("gitaly_gossip.v1.ClusterService/Status", {})).checks).toContainEqual(failure);
    const refs = await fetch(`${node.urlOf(await node.create())}/info/refs?service=git-upload-pack`, {
      headers: { "git-protocol": "version=2" },
    });
    expect(await refs.text()).toMatch(/fetch=(?!.*packfile-uris)/);
    await using reader = await bySas("rl");
    expect(await reader.createIfAbsent("b", Buffer.from("x"), neverAborted)).toMatchObject({
      refused: true,
      detail: expect.stringContaining("lacks a permission"),
    });
  });

  test("a managed identity signs URLs with a user delegation key, once the private CA is trusted; check fails if it may not", async () => {
    await using dir = await tempDir();
    const pem = createCertificate();
    const tls = { certificate: join(dir.path, "cert.pem"), key: join(dir.path, "key.pem") };
    await Promise.all([writeFile(tls.certificate, pem.certificate), writeFile(tls.key, pem.key)]);
    await using secure = await startAzurite(tls);
    await using identity = await listenHttp((_, response) => response.setHeader("content-type", "application/json").end(tokenResponse()));
    const env = {
      AZURE_TOKEN_CREDENTIALS: "ManagedIdentityCredential",
      IDENTITY_ENDPOINT: identity.url,
      IDENTITY_HEADER: "secret",
      GITALY_OBJECT_STORAGE_URL: `${(await secure.createBucket()).replace(/\/\/.*@/, "//")}&storage_account=${secure.account}`,
    };
    const checked = await gitaly(["check", "--data-dir", dir.path], { env: { ...withoutDatabase, ...env } });
    expect(checked.stdout + checked.stderr).toMatch(/unknown CA.*NODE_EXTRA_CA_CERTS/);

    const program = ["--import", "tsx", join(packageRoot, "test/support/storage/signed-transfer.main.ts")];
    const { stdout } = await promisify(execFile)(process.execPath, program, { env: { ...env, NODE_EXTRA_CA_CERTS: tls.certificate } });
    expect(JSON.parse(stdout)).toEqual({ url: expect.stringContaining("skoid="), content: "hello" });

    const front = createServer({ cert: pem.certificate, key: pem.key }, (request, response) => {
      const { url = "", method, headers } = request;
      if (url.includes("userdelegationkey"))
        return void response.writeHead(403, { "x-ms-error-code": "AuthorizationPermissionMismatch" }).end();
      const relay = (from: IncomingMessage) => void from.pipe(response.writeHead(from.statusCode ?? 502, from.headers));
      request.pipe(httpsRequest(`https://${secure.domain}${url}`, { method, headers, ca: pem.certificate }, relay));
    });
    await once(front.listen(0, "127.0.0.1"), "listening");
    using _closing = { [Symbol.dispose]: () => void front.close() };
    const url = env.GITALY_OBJECT_STORAGE_URL.replace(secure.domain, `127.0.0.1:${(front.address() as AddressInfo).port}`);
    const withoutRole = { ...withoutDatabase, ...env, GITALY_OBJECT_STORAGE_URL: url, NODE_EXTRA_CA_CERTS: tls.certificate };
    expect((await gitaly(["check", "--data-dir", dir.path], { env: withoutRole })).stdout).toMatch(
      /^FAIL +object_storage: .*Storage Blob Delegator/m,
    );
  });
});

/** What the managed identity endpoint of App Service responds. Azurite checks the token's claims only. */
function tokenResponse(): string {
  const now = Math.floor(Date.now() / 1000);
  const claims = { aud: "https://storage.azure.com", iss: "https://sts.windows.net/tenant/", oid: "node", tid: "tenant" };
  const parts = [{ alg: "none" }, { ...claims, iat: now - 60, nbf: now - 60, exp: now + 3600 }];
  const token = `${parts.map((part) => Buffer.from(JSON.stringify(part)).toString("base64url")).join(".")}.`;
  return JSON.stringify({ access_token: token, expires_on: `${now + 3600}`, resource: claims.aud, token_type: "Bearer" });
}
