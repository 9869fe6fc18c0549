import { expect, test } from "vitest";
import { CodedError, neverAborted } from "../../../src/base/index.ts";
import { GitalyClient } from "../../../src/client/index.ts";
import type { DirectAccess, ObjectStore } from "../../../src/objectstore/index.ts";
import { runChecks } from "../../../src/server/index.ts";
import { listenHttp } from "../../support/http/stub-http.ts";
import { ServerFixture } from "../../support/server/server-fixture.ts";
import { MemoryObjectStore } from "../../support/storage/memory-object-store.ts";
import { type S3FrontOptions, startS3Front } from "../../support/storage/s3-front.ts";

const fails = (message: RegExp) => ({ ok: false, message: expect.stringMatching(message) });

/** Starts a node that must be ready, and returns a reader of its checks by name. */
async function readyNode(nodes: ServerFixture, objectStore: ObjectStore) {
  const { server } = await nodes.start("node", {}, { objectStore });
  await server.whenReady(neverAborted);
  return async () => {
    await using client = new GitalyClient({ addresses: server.info.grpc });
    const { state, checks } = await client.cluster.status({ refresh: true });
    expect(state).toBe("ready");
    expect(await client.server.readinessCheck({})).toMatchObject({ okResponse: {} });
    return Object.fromEntries(checks.map((check) => [check.name, check]));
  };
}

/** The line of `gitaly check` about a bucket. */
async function checkOf(nodes: ServerFixture, options: S3FrontOptions, env: Record<string, string> = {}) {
  await using front = await startS3Front(options);
  for await (const result of runChecks(nodes.config("check", {}, { ...env, GITALY_OBJECT_STORAGE_URL: `${front.url}&region=r` }))) {
    if (result.name === "object_storage") return result;
  }
  return undefined;
}

/** Like Azure with a hierarchical namespace, for the folder that the self-test lists. */
function listingFolders(): MemoryObjectStore {
  const store = new MemoryObjectStore();
  const put = store.put.bind(store);
  store.put = async (key, body, signal) => {
    if (key.includes("/list/")) await put(key.slice(0, key.lastIndexOf("/")), new Uint8Array(), signal);
    await put(key, body, signal);
  };
  return store;
}

test("a node serves from a store that lists folders as objects, and fails status and check", async () => {
  await using nodes = await ServerFixture.open();
  const checks = await readyNode(nodes, listingFolders());
  expect((await checks())["object_storage"]).toMatchObject(fails(/hierarchical namespace/));
  expect(await checkOf(nodes, { store: listingFolders() })).toMatchObject(fails(/hierarchical namespace/));
});

test("a node that can no longer sign stays ready, and status blames only the signed URLs", async () => {
  await using nodes = await ServerFixture.open();
  let problem: CodedError | undefined;
  const store = new MemoryObjectStore();
  await using bucket = await listenHttp((_, response) => response.end());
  const signDownload = () => (problem ? Promise.reject(problem) : Promise.resolve({ url: bucket.url, headers: {} }));
  const checks = await readyNode(nodes, Object.assign(store, { direct: { signDownload } as unknown as DirectAccess }));
  expect(await checks()).not.toHaveProperty("signed_urls");
  problem = new CodedError("store_unavailable", "a role is missing", { op: "sign" });
  expect(await checks()).toMatchObject({ object_storage: { ok: true }, signed_urls: fails(/through the node: a role is missing/) });
});

test("check downloads a signed URL, unless no client would get one", async () => {
  await using nodes = await ServerFixture.open();
  const fault = (method: string, key: string) => (method === "GET" && key.endsWith("/signed") ? "error403" : undefined);
  const refusing = { store: new MemoryObjectStore(), fault } as const;
  expect(await checkOf(nodes, refusing)).toMatchObject(fails(/refuses the URLs that this node signs.*403 AccessDenied/));
  expect(await checkOf(nodes, refusing, { GITALY_LFS_SIGNED_URLS: "false" })).toMatchObject({ ok: true });
});
