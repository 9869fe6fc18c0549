import { expect, test } from "vitest";
import { GitalyClient } from "../../../src/client/index.ts";
import { until } from "../../support/base/until.ts";
import { TempRepo } from "../../support/git/temp-repo.ts";
import { listenHttp } from "../../support/http/stub-http.ts";
import { ServerFixture } from "../../support/server/server-fixture.ts";

test.each(["clustered", "standalone"])("metrics and status show undelivered notifications of a %s node", async (mode) => {
  let status = 500;
  await using receiver = await listenHttp((_, response) => void response.writeHead(status).end());
  await using nodes = await ServerFixture.open();
  await using work = await TempRepo.create();
  const storage = mode === "standalone" ? `[[storage]]\nname = "default"\npath = "${nodes.root}"\n` : "";
  const node = await nodes.start("a", {}, { toml: `${storage}[hooks]\npost_receive_url = "${receiver.url}"\n` });
  await node.idle();
  await using client = new GitalyClient({ addresses: node.server.info.grpc });
  const check = async () => (await client.cluster.status({})).checks.find(({ name }) => name === "hook_outbox");
  const gauge = async (name: string) => Number(new RegExp(`^gitaly_hook_outbox_${name} (.*)`, "m").exec(await node.metrics())?.[1]);
  await client.repository.createRepository({ repository: { storageName: "default", relativePath: "a.git" } });
  await work.commit("a.txt", "one\n");
  for (const branch of ["a", "b"]) await work.git("push", "-q", `http://${node.server.info.http}/a.git`, `main:refs/heads/${branch}`);

  await until("the oldest entry has an age", async () => (await gauge("oldest_age_seconds")) > 0);
  expect(await gauge("entries")).toBe(2);
  expect(await check()).toMatchObject({ ok: false, message: expect.stringMatching(/notifications: 2; the oldest is [1-9]\d* s old/) });

  status = 200;
  await until("the backoff has passed", () => node.runTask("hook_outbox").then(async () => (await gauge("entries")) === 0));
  expect([await gauge("oldest_age_seconds"), await check()]).toEqual([0, undefined]);
});
