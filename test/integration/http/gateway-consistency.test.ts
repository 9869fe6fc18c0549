import { expect, test } from "vitest";
import type { RepositoryName } from "../../../src/base/index.ts";
import { ask, raw } from "../../support/http/http-ask.ts";
import { startGateway } from "../../support/http/start-gateway.ts";
import { EchoSmartHttp } from "../../support/repository/echo-smart-http.ts";

const headers = { "Content-Type": "application/x-git-receive-pack-request" };

test("a push that sends consistency tokens gets the next one in a trailer, and other requests do not wait for one", async () => {
  const asked: unknown[] = [];
  const consistency = async ({ relativePath: path }: RepositoryName, given: readonly string[]) => {
    asked.push([path, given]);
    return path === "none.git" ? undefined : "signed";
  };
  await using gateway = await startGateway(new EchoSmartHttp(), {}, { consistency });
  const push = (path: string, more: Record<string, string>) =>
    ask(gateway.port, `/${path}/git-receive-pack`, { headers: { ...headers, ...more }, body: "0000" });
  expect(await push("a.git", { "Gitaly-Consistency": "one, two" })).toMatchObject({
    body: "0000",
    headers: { trailer: "Gitaly-Consistency" },
    trailers: { "gitaly-consistency": "signed" },
  });
  expect(await push("a.git", { "Gitaly-Consistency": "" })).toMatchObject({ trailers: { "gitaly-consistency": "signed" } });
  expect(await push("none.git", { "Gitaly-Consistency": "one" })).toMatchObject({ body: "0000", trailers: {} });
  expect(asked).toEqual([
    ["a.git", ["one", "two"]],
    ["a.git", []],
    ["none.git", ["one"]],
  ]);
  expect((await push("a.git", {})).headers).not.toHaveProperty("trailer");
  const fetched = await ask(gateway.port, "/a.git/git-upload-pack", {
    headers: { "Content-Type": "application/x-git-upload-pack-request", "Gitaly-Consistency": "one" },
    body: "wants",
  });
  expect(fetched).toMatchObject({ body: "wants", trailers: {} });
  expect(asked).toHaveLength(3);
});

test("through a proxy that speaks HTTP/1.0, which has no trailers, the push gets its answer without a token", async () => {
  await using gateway = await startGateway(new EchoSmartHttp(), {}, { consistency: async () => "signed" });
  const head = [
    "POST /a.git/git-receive-pack HTTP/1.0",
    `Content-Type: ${headers["Content-Type"]}`,
    "Gitaly-Consistency: ",
    "Content-Length: 4",
  ];
  expect(await raw(gateway.port, `${head.join("\r\n")}\r\n\r\n0000`)).toMatch(/^HTTP\/1\.1 200 OK\r\n.*\r\n\r\n0000$/s);
});
