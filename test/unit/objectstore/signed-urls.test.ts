import { expect, test } from "vitest";
import { CodedError, neverAborted, systemClock, systemRandom } from "../../../src/base/index.ts";
import { checkSignedUrl, type DirectAccess, isSigningFailure, openObjectStore, SigningWatch } from "../../../src/objectstore/index.ts";
import { noMetrics, silentLogger } from "../../../src/observability/index.ts";
import { failureOf } from "../../support/base/failure-of.ts";
import { listenHttp } from "../../support/http/stub-http.ts";
import { MemoryObjectStore } from "../../support/storage/memory-object-store.ts";

const parts = { clock: systemClock, random: systemRandom, logger: silentLogger, metrics: noMetrics };

/** A store whose signed URLs lead to a server that responds with `status`. */
async function signingStore() {
  const state = { status: 200, signs: true, signed: 0 };
  const server = await listenHttp(({ url = "" }, response) =>
    response.writeHead(state.status).end(store.objects.has(url.slice(1)) ? url.slice(1) : ""),
  );
  const signDownload = async (key: string) => {
    state.signed++;
    if (!state.signs) throw new CodedError("store_unavailable", "a role is missing", { op: "sign" });
    return { url: `${server.url}/${key}`, headers: {} };
  };
  const store: MemoryObjectStore = Object.assign(new MemoryObjectStore(), { direct: { signDownload } as unknown as DirectAccess });
  return { ...server, state, store, deps: { ...parts, store } };
}

test("the check downloads its own object from an empty store, and leaves nothing behind", async () => {
  await using scene = await signingStore();
  await checkSignedUrl(scene.deps, neverAborted);
  scene.state.status = 403;
  await expect(checkSignedUrl(scene.deps, neverAborted)).rejects.toThrow(/refuses the URLs that this node signs.*HTTP 403/);
  expect(scene.store.objects.size).toBe(0);
});

test("after a failure, nothing is signed until the periodic check succeeds", async () => {
  await using scene = await signingStore();
  const watch = new SigningWatch({ hasPublicEndpoint: false }, scene.deps);
  const sign = async () => await watch.store.direct?.signDownload("a", 1000);
  scene.state.signs = false;
  expect(isSigningFailure(await failureOf(sign()))).toBe(true);
  scene.state.signs = true;
  expect(isSigningFailure(await failureOf(sign()))).toBe(true);
  expect([watch.problem, scene.state.signed]).toEqual(["a role is missing", 1]);
  await watch.task?.runOnce();
  expect([watch.problem, (await sign())?.url]).toEqual(["", `${scene.url}/a`]);
});

test.each([
  [403, false, /refuses the URLs/],
  [503, false, /^$/],
  [403, true, /^$/],
])("a download with status %d, public endpoint %s, leaves the problem %s", async (status, hasPublicEndpoint, problem) => {
  await using scene = await signingStore();
  const watch = new SigningWatch({ hasPublicEndpoint }, scene.deps);
  scene.state.status = status;
  await watch.task?.runOnce();
  expect(watch.problem).toMatch(problem);
});

test("Azure's URLs have a start time in the past", async () => {
  await using store = await openObjectStore("azblob://account:a2V5@container?domain=localhost:9", parts);
  for (const signed of [await store.direct?.signDownload("a", 1000), await store.direct?.signUpload("a", { sizeBytes: 1 }, 1000)]) {
    expect(Date.parse(new URL(signed?.url ?? "").searchParams.get("st") ?? "")).toBeLessThan(Date.now() - 14 * 60_000);
  }
});
