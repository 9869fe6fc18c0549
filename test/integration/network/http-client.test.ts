import { createServer } from "node:https";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { expect, test, vi } from "vitest";
import { neverAborted } from "../../../src/base/index.ts";
import { postJson } from "../../../src/policy/auth/index.ts";
import { tempDir } from "../../support/base/temp-dir.ts";
import { listenHttp } from "../../support/http/stub-http.ts";
import { TlsFiles } from "../../support/network/tls-files.ts";

test("a webhook may have a certificate from an authority that only the system trusts, or only the settings", async () => {
  await using dir = await tempDir();
  const files = await TlsFiles.create(dir.path);
  const { certificate: cert, key } = files.issue();
  const server = createServer({ cert, key }, (request, response) => void request.pipe(response));
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  const url = `https://127.0.0.1:${(server.address() as AddressInfo).port}`;
  vi.stubEnv("SSL_CERT_FILE", join(dir.path, "ca.crt"));
  expect(await postJson(url, "{}", {}, neverAborted)).toEqual({ status: 200, body: "{}" });
  expect(await postJson(url, "{}", {}, neverAborted, { ca: files.authority.certificate })).toEqual({ status: 200, body: "{}" });
  const stranger = (await TlsFiles.create(dir.path)).authority.certificate;
  await expect(postJson(url, "{}", {}, neverAborted, { ca: stranger })).rejects.toThrow(/certificate/);
  vi.unstubAllEnvs();
  server.close();
});

test.each([
  ["", "", "/", undefined],
  ["", "/pushed//", "/pushed//", undefined],
  ["", "?token=a", "/?token=a", undefined],
  ["", "/a/../{b}/%2e/?q='x'&r=%2F+&", "/a/../{b}/%2e/?q='x'&r=%2F+&", undefined],
  ["", "/job/My Job/é?", "/job/My%20Job/%C3%A9?", undefined],
  ["ann:p%40ss%2F@", "/", "/", "ann:p@ss/"],
  ["ann@example.com:100%@", "/", "/", "ann@example.com:100%"],
  ["token@", "/", "/", "token:"],
])("a URL with %j before and %j after its host requests %j as %j", async (userInfo, rest, target, credentials) => {
  await using receiver = await listenHttp(({ url, headers }, response) => response.end(JSON.stringify([url, headers.authorization])));
  const { body } = await postJson(`${receiver.url.replace("//", `//${userInfo}`)}${rest}`, "{}", {}, neverAborted);
  expect(JSON.parse(body)).toEqual([target, credentials ? `Basic ${btoa(credentials)}` : null]);
});

test("a request names its user agent", async () => {
  await using receiver = await listenHttp(({ headers }, response) => response.end(headers["user-agent"]));
  expect((await postJson(receiver.url, "{}", {}, neverAborted)).body).toMatch(/^gitaly-gossip\/\d/);
});

test("a BOM is not part of a response", async () => {
  await using receiver = await listenHttp((_request, response) => response.end("\uFEFF{}"));
  expect((await postJson(receiver.url, "{}", {}, neverAborted)).body).toBe("{}");
});
