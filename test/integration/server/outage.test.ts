import { join } from "node:path";
import { Client, credentials, Metadata, type StatusObject } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { neverAborted } from "../../../src/base/index.ts";
import { GitalyClient } from "../../../src/client/index.ts";
import { serviceDefinitions } from "../../../src/proto/index.ts";
import { until } from "../../support/base/until.ts";
import { git, runGit } from "../../support/git/stock-git.ts";
import { ask } from "../../support/http/http-ask.ts";
import { ServerFixture } from "../../support/server/server-fixture.ts";
import { MemoryObjectStore } from "../../support/storage/memory-object-store.ts";
import { type S3Fault, startS3Front } from "../../support/storage/s3-front.ts";

/** A node on a bucket, with one repository that has one commit. */
async function setUp(onOutage: "fail" | "stale") {
  let fault: S3Fault | undefined;
  const front = await startS3Front({ store: new MemoryObjectStore(), fault: () => fault });
  const nodes = await ServerFixture.open();
  const env = { GITALY_OBJECT_STORAGE_URL: front.url, GITALY_OBJECT_STORAGE_ON_OUTAGE: onOutage };
  const { server } = await nodes.start("n1", {}, { env });
  await server.whenReady(neverAborted);
  const client = new GitalyClient({ addresses: server.info.grpc });
  const repository = { storageName: "default", relativePath: "a.git" };
  await client.repository.createRepository({ repository });
  const url = `http://${server.info.http}/a.git`;
  const work = join(nodes.root, "work");
  const commit = () => git("-C", work, "commit", "-q", "--allow-empty", "-m", "one");
  await git("init", "-q", "-b", "main", work);
  await commit();
  await git("-C", work, "push", "-q", url, "main");
  await git("clone", "-q", url, join(nodes.root, "warm"));
  const advertisement = (service: string) => ask(Number(server.info.http.split(":").at(-1)), `/a.git/info/refs?service=${service}`);
  return {
    client,
    repository,
    url,
    grpc: server.info.grpc,
    /** Until the node's read lease has expired, its reads are current without the store. */
    beginOutage: async () => {
      fault = "reset";
      await until("the read lease has expired", async () => {
        const { status, headers } = await advertisement("git-upload-pack");
        return status !== 200 || "gitaly-stale" in headers;
      });
    },
    endOutage: () => {
      fault = undefined;
    },
    clone: (name: string) => runGit(["clone", "-q", url, join(nodes.root, name)]),
    push: async () => {
      await commit();
      return await runGit(["-C", work, "push", "-q", url, "main"]);
    },
    advertisement,
    [Symbol.asyncDispose]: async () => {
      await client[Symbol.asyncDispose]();
      await nodes[Symbol.asyncDispose]();
      await front[Symbol.asyncDispose]();
    },
  };
}

/** Calls FindDefaultBranchName and returns the response's trailers. */
async function trailers(address: string, repository: object): Promise<Metadata> {
  const method = serviceDefinitions["gitaly.RefService"]?.["FindDefaultBranchName"];
  if (!method) throw new Error("no such method");
  const client = new Client(address, credentials.createInsecure());
  try {
    return await new Promise((resolve, reject) => {
      const { path, requestSerialize, responseDeserialize } = method;
      const call = client.makeUnaryRequest(path, requestSerialize, responseDeserialize, { repository }, new Metadata(), () => {});
      call.on("status", ({ code, details, metadata }: StatusObject) => (code === 0 ? resolve(metadata) : reject(new Error(details))));
    });
  } finally {
    client.close();
  }
}

test("while the object store is down, reads and pushes fail with a time to come back, and work again by themselves", async () => {
  await using node = await setUp("fail");
  await node.beginOutage();
  for (const service of ["git-upload-pack", "git-receive-pack"]) {
    const answer = await node.advertisement(service);
    expect(answer.status).toBe(503);
    expect(Number(answer.headers["retry-after"])).toBeGreaterThan(0);
  }
  const failure = await node.client.ref.findDefaultBranchName({ repository: node.repository }).catch((error: unknown) => error);
  expect(failure).toMatchObject({ code: "node_unavailable", retryAfterMs: expect.any(Number) });
  node.endOutage();
  expect(await node.push()).toMatchObject({ code: 0 });
  expect(await node.clone("after")).toMatchObject({ code: 0 });
});

test('with on_outage = "stale", clones and calls get the last version and its age, and pushes are refused', async () => {
  await using node = await setUp("stale");
  expect((await node.advertisement("git-upload-pack")).headers).not.toHaveProperty("gitaly-stale");
  await node.beginOutage();
  const answer = await node.advertisement("git-upload-pack");
  expect(answer).toMatchObject({ status: 200, headers: { "gitaly-stale": expect.stringMatching(/^\d+$/) } });
  expect(await node.clone("stale")).toMatchObject({ code: 0 });
  expect((await trailers(node.grpc, node.repository)).get("gitaly-stale")).toEqual([expect.stringMatching(/^\d+$/)]);
  expect((await node.advertisement("git-receive-pack")).status).toBe(503);
  const refused = await node.push();
  expect(refused.code).not.toBe(0);
  await expect(node.client.repository.repositoryExists({ repository: node.repository })).rejects.toMatchObject({
    code: "node_unavailable",
  });
  node.endOutage();
  expect(await node.push()).toMatchObject({ code: 0 });
  expect((await node.advertisement("git-upload-pack")).headers).not.toHaveProperty("gitaly-stale");
});
