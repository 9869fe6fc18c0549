import { once } from "node:events";
import { createServer } from "node:https";
import type { AddressInfo } from "node:net";
import { status } from "@grpc/grpc-js";
import { afterEach, expect, test, vi } from "vitest";
import { tempDir } from "../../support/base/temp-dir.ts";
import { GitalyCaller } from "../../support/grpc/gitaly-scene.ts";
import { startPagesNode } from "../../support/http/pages-node.ts";
import { listenHttp } from "../../support/http/stub-http.ts";
import { TlsFiles } from "../../support/network/tls-files.ts";

afterEach(() => vi.unstubAllEnvs());

/** The stubs respond with 404, so NOT_FOUND means that git has reached one. */
async function importStatus(node: GitalyCaller, url: string): Promise<status> {
  const repository = { storageName: "default", relativePath: "imported.git" };
  return (await node.failure("gitaly.RepositoryService/CreateRepositoryFromURL", { repository, url })).code;
}

test("an import uses the node's proxy, except for the hosts in no_proxy", async () => {
  await using started = await startPagesNode();
  const node = new GitalyCaller(started.addresses);
  const reached: string[] = [];
  const stub = (name: string) =>
    listenHttp((_request, response) => {
      reached.push(name);
      response.writeHead(404).end();
    });
  await using proxy = await stub("proxy");
  await using remote = await stub("remote");
  // For the test's own gRPC client.
  vi.stubEnv("no_grpc_proxy", "127.0.0.1");
  vi.stubEnv("http_proxy", proxy.url);
  for (const exempt of ["other.invalid", "127.0.0.1"]) {
    vi.stubEnv("no_proxy", exempt);
    expect(await importStatus(node, `${remote.url}/a.git`)).toBe(status.NOT_FOUND);
  }
  expect(reached).toEqual(["proxy", "remote"]);
});

test("an import trusts the authority in SSL_CERT_FILE", async () => {
  await using started = await startPagesNode();
  const node = new GitalyCaller(started.addresses);
  await using dir = await tempDir();
  const files = await TlsFiles.create(dir.path);
  const { certificate: cert, key } = files.issue();
  await using remote = createServer({ cert, key }, (_request, response) => response.writeHead(404).end()).listen(0, "127.0.0.1");
  await once(remote, "listening");
  const url = `https://127.0.0.1:${(remote.address() as AddressInfo).port}/a.git`;
  vi.stubEnv("no_proxy", "127.0.0.1");
  expect(await importStatus(node, url)).toBe(status.FAILED_PRECONDITION);
  vi.stubEnv("SSL_CERT_FILE", files.options.caPath);
  expect(await importStatus(node, url)).toBe(status.NOT_FOUND);
});
