import { randomBytes } from "node:crypto";
import { readdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { Readable } from "node:stream";
import { text } from "node:stream/consumers";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { openSink } from "../../src/backup/index.ts";
import { neverAborted, systemClock, systemRandom } from "../../src/base/index.ts";
import { openObjectStore, selfTestStore } from "../../src/objectstore/index.ts";
import { noMetrics } from "../../src/observability/index.ts";
import { objectStoreCompliance } from "../compliance/object-store.ts";
import { tempDir } from "../support/base/temp-dir.ts";
import { type RadosGateway, radosgwMissing, startRadosgw } from "../support/storage/radosgw.ts";
import { provenStorage, push, refsOf } from "../support/storage/scratch-storage.ts";

const deps = { clock: systemClock, random: systemRandom, metrics: noMetrics };
const missing = radosgwMissing();
const required = process.env["CI"] !== undefined && process.env["GITALY_TEST_PEERS"] === "1";
if (missing !== undefined) process.stdout.write(`storage-radosgw: ${required ? "failed" : "skipped"}: ${missing}\n`);

if (missing !== undefined && required) {
  test("the peer of this suite is installed", () => {
    expect(missing).toBeUndefined();
  });
}

describe.skipIf(missing !== undefined)("Ceph's S3 server", () => {
  let gateway: RadosGateway;
  beforeAll(async () => {
    gateway = await startRadosgw();
  }, 240_000);
  afterAll(async () => await gateway?.[Symbol.asyncDispose](), 60_000);

  objectStoreCompliance("a bucket of radosgw", async () => {
    const store = await openObjectStore(gateway.url, deps);
    // The first object makes the server create its pools, which takes seconds.
    await store.put("warm/up", Buffer.from("x"), neverAborted);
    return { store, [Symbol.asyncDispose]: () => Promise.resolve(store[Symbol.asyncDispose]()) };
  });

  test("keeps server-side backups under Gitaly's keys", async () => {
    await using dir = await tempDir();
    const url = `${gateway.url}&use_path_style=true&awssdk=v2&prefix=backups/`;
    await using sink = await openSink(url, dir.path, deps);
    const directory = "manifests/default/@hashed/a b?#&=%41ü.git";
    await sink.write(`${directory}/+latest.toml`, Buffer.from("whole"), neverAborted);
    await sink.write(`${directory}/below/stream`, Readable.from([Buffer.from("in "), Buffer.from("pieces")]), neverAborted);
    expect(await sink.list(directory, neverAborted)).toEqual([{ name: "+latest.toml", modifiedMs: expect.any(Number) }]);
    await using file = await sink.open(`${directory}/below/stream`, neverAborted);
    expect(file && (await text(file.body))).toBe("in pieces");
    expect(await sink.open(`${directory}/none`, neverAborted)).toBeUndefined();
    expect(await readdir(dir.path)).toEqual([]);
  });

  test("is proven for writes", async () => {
    await using store = await openObjectStore(gateway.url, deps);
    expect(await selfTestStore({ store, ...deps }, { selfTestTimeoutMs: 60_000 }, neverAborted)).toEqual({ state: "proven", message: "" });
  });

  test("refuses a signed upload of another size, with another key, or without its condition", async () => {
    await using store = await openObjectStore(gateway.url, deps);
    expect(await store.direct?.checksContent(neverAborted)).toBe(false);
    const upload = await store.direct?.signUpload("signed/a", { sizeBytes: 5 }, 60_000);
    const { url = "", headers = {} } = upload ?? {};
    expect((await fetch(url, { method: "PUT", headers, body: "123456" })).status).toBe(403);
    expect((await fetch(url.replace("signed/a", "signed/b"), { method: "PUT", headers, body: "12345" })).status).toBe(403);
    expect((await fetch(url, { method: "PUT", body: "12345" })).status).toBe(403);
    expect(await store.get("signed/a", 10, neverAborted)).toBeUndefined();
  });

  test("stores a large file in parts, and forgets an upload that was given up", async () => {
    await using dir = await tempDir();
    const file = join(dir.path, "pack");
    const content = randomBytes(70 * 1024 ** 2);
    await writeFile(file, content);
    await using store = await openObjectStore(gateway.url, deps);
    const caller = new AbortController();
    const given = store.put("parts/given-up", { file, sizeBytes: content.length }, caller.signal);
    setTimeout(() => caller.abort(new Error("the caller left")), 50);
    await expect(given).rejects.toThrow("the caller left");
    await store.put("parts/pack", { file, sizeBytes: content.length }, neverAborted);
    expect(Buffer.from((await store.get("parts/pack", content.length, neverAborted)) ?? []).equals(content)).toBe(true);
    const dayLater = { ...deps, clock: { ...systemClock, now: () => systemClock.now() + 25 * 3_600_000 } };
    await using later = await openObjectStore(gateway.url, dayLater);
    // The caller may have left before the server had answered with the upload's id. Nothing else remains.
    expect(await later.removeStaleUploads?.(neverAborted)).toBeLessThanOrEqual(1);
    expect(await later.removeStaleUploads?.(neverAborted)).toBe(0);
  });

  test("lets exactly one of 16 concurrent creates win, 50 times", async () => {
    await using store = await openObjectStore(gateway.url, deps);
    for (let round = 0; round < 50; round++) {
      const key = `interop-race/${round}`;
      const outcomes = await Promise.all(
        Array.from({ length: 16 }, (_, i) => store.createIfAbsent(key, Buffer.from(`${i}`), neverAborted)),
      );
      const winners = outcomes.flatMap(({ outcome }, i) => (outcome === "created" ? [`${i}`] : []));
      expect(winners.length).toBeLessThanOrEqual(1);
      const stored = Buffer.from((await store.get(key, 10, neverAborted)) ?? []).toString();
      // An answer may be lost, but a winner's bytes stand.
      if (winners.length === 1) expect(stored).toBe(winners[0]);
      else expect(stored).toMatch(/^\d+$/);
    }
  });

  test("keeps every acknowledged push of eight nodes that race, and one winner per contested ref", async () => {
    const stores = await Promise.all(Array.from({ length: 8 }, () => openObjectStore(gateway.url, deps)));
    const nodes = stores.map((store, i) => provenStorage(store, { writer: `node-${i}` }));
    const [first] = nodes as [(typeof nodes)[0]];
    const base = await first.create("race.git", { objectFormat: "sha1", head: "refs/heads/main" }, neverAborted);
    const own = await Promise.all(nodes.flatMap((node, i) => [0, 1, 2].map((j) => push(node, base, [`own-${i}-${j} 0 1`]))));
    expect(own.flatMap(({ results }) => results.map(({ status }) => status))).toEqual(Array.from({ length: 24 }, () => "ok"));
    const contested = await Promise.all(nodes.map((node, i) => push(node, base, [`main 0 ${i + 1}`])));
    const winners = contested.flatMap(({ results }, i) => (results[0]?.status === "ok" ? [`main ${i + 1}`] : []));
    expect(winners).toHaveLength(1);
    const newest = await first.newest("race.git", neverAborted);
    const refs = newest === undefined ? [] : await refsOf(first, newest);
    expect(refs).toHaveLength(25);
    expect(refs).toContain(winners[0]);
    for (const node of nodes) await node[Symbol.asyncDispose]();
    for (const store of stores) await store[Symbol.asyncDispose]();
  });
});
