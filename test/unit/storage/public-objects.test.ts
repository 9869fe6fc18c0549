import { expect, test } from "vitest";
import { neverAborted } from "../../../src/base/index.ts";
import { openPublicObjects } from "../../../src/storage/index.ts";
import { SimClock } from "../../support/base/sim-clock.ts";
import { simRandom } from "../../support/base/sim-random.ts";
import { MemoryObjectStore } from "../../support/storage/memory-object-store.ts";

const artifact = { name: "a.0.b.c.pack", sizeBytes: 5 };

async function scene() {
  const store = new MemoryObjectStore();
  const clock = new SimClock();
  await store.put("pools/p/p/a.0.b.c.pack", Buffer.from("bytes"), neverAborted);
  const node = (seed: number) => openPublicObjects("https://git.example.com", { store, clock, random: simRandom(seed) });
  const url = new URL(await node(1).sign("p", artifact, 60_000, neverAborted));
  return { store, clock, node, url };
}

test("every node serves what another one has signed, until it expires", async () => {
  const { clock, node, url } = await scene();
  expect(url.href).toMatch(
    /^https:\/\/git\.example\.com\/-\/objects\/pools\/p\/p\/a\.0\.b\.c\.pack\?size=5&expires=1700000060&signature=[0-9a-f]{64}$/,
  );
  const open = () => node(2).open(url.pathname, url.searchParams, neverAborted);
  await clock.advance(60_000);
  const { sizeBytes, read } = await open();
  await using stream = await read({ from: 1, to: 3 });
  const chunks: Uint8Array[] = [];
  for await (const chunk of stream.body) chunks.push(chunk);
  expect([sizeBytes, Buffer.concat(chunks).toString()]).toEqual([5, "yt"]);
  await clock.advance(1);
  await expect(open()).rejects.toMatchObject({ code: "permission_denied", message: "the URL has expired" });
});

test("a URL of another cluster, or of another object, is refused", async () => {
  const { node, url } = await scene();
  const stranger = await scene();
  const open = (path: string, query: string, by = node(1)) => by.open(path, new URLSearchParams(query), neverAborted);
  const refused = { code: "permission_denied", message: "the signature of the URL is wrong" };
  await stranger.store.delete("url-secret", neverAborted);
  await expect(open(url.pathname, url.search, stranger.node(3))).rejects.toMatchObject(refused);
  await expect(open("/-/objects/url-secret", url.search)).rejects.toMatchObject(refused);
  for (const query of ["", url.search.replace("size=5", "size=6"), url.search.replace(/signature=.*/, `signature=${"é".repeat(64)}`)]) {
    await expect(open(url.pathname, query)).rejects.toMatchObject(refused);
  }
});

test("an object that is gone is not found", async () => {
  const { store, node, url } = await scene();
  await store.delete("pools/p/p/a.0.b.c.pack", neverAborted);
  const { read } = await node(1).open(url.pathname, url.searchParams, neverAborted);
  await expect(read({ from: 0, to: 5 })).rejects.toMatchObject({ code: "not_found" });
});
