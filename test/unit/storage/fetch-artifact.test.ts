import { readdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { neverAborted } from "../../../src/base/index.ts";
import type { Artifact } from "../../../src/storage/index.ts";
import { tempDir } from "../../support/base/temp-dir.ts";
import { type MemoryFault, MemoryObjectStore } from "../../support/storage/memory-object-store.ts";
import { localPack, provenStorage, push } from "../../support/storage/scratch-storage.ts";

async function setUp() {
  const dir = await tempDir();
  const faults: MemoryFault[] = [];
  const store = new MemoryObjectStore({ intercept: (op) => (op === "open" ? faults.shift() : undefined) });
  const clock = { now: () => 0, monotonic: () => 0, sleep: async () => {}, timer: () => ({ [Symbol.dispose]: () => {} }) };
  const storage = provenStorage(store, {}, { clock });
  const base = await storage.create("a", { objectFormat: "sha1", head: "refs/heads/main" }, neverAborted);
  const pack = await localPack(dir.path, "one");
  const { generation } = await push(storage, base, ["main 0 1"], { packs: [pack] });
  const artifact = generation.packs[0]?.pack as Artifact;
  const target = join(dir.path, "fetched");
  const fetch = (signal = neverAborted) => storage.fetchArtifact(generation, artifact, target, signal);
  const done = { [Symbol.asyncDispose]: () => dir[Symbol.asyncDispose]() };
  return { dir: dir.path, faults, store, artifact, target, fetch, pack, key: `pools/${base.poolId}/p/${artifact.name}`, done };
}

test("an artifact arrives as it was pushed", async () => {
  const { target, fetch, pack, done } = await setUp();
  await using _ = done;
  await fetch();
  expect(await readFile(target)).toEqual(await readFile(pack.packFile));
});

test("truncated and damaged downloads are repeated", async () => {
  const { faults, target, fetch, pack, done } = await setUp();
  await using _ = done;
  faults.push("short", "flipped", "short");
  await fetch();
  expect(await readFile(target)).toEqual(await readFile(pack.packFile));
});

test.each(["short", "flipped"] as const)("a download that is always %s is corrupt and leaves no file", async (fault) => {
  const { dir, faults, fetch, done } = await setUp();
  await using _ = done;
  faults.push(fault, fault, fault, fault, fault);
  await expect(fetch()).rejects.toMatchObject({ code: "corrupt" });
  expect(await readdir(dir)).not.toContain("fetched");
});

test("a missing artifact is reported and leaves no file", async () => {
  const { dir, store, fetch, key, done } = await setUp();
  await using _ = done;
  store.objects.delete(key);
  await expect(fetch()).rejects.toMatchObject({ code: "artifact_missing" });
  expect(await readdir(dir)).not.toContain("fetched");
});

test("a download does not repeat the attempts of an unavailable store, and leaves no file", async () => {
  const { dir, store, faults, fetch, done } = await setUp();
  await using _ = done;
  faults.push("dropped", "dropped", "dropped", "dropped");
  await expect(fetch()).rejects.toMatchObject({ code: "store_unavailable" });
  expect(store.requests.filter(({ op }) => op === "open")).toHaveLength(1);
  expect(await readdir(dir)).not.toContain("fetched");
});

test("an aborted download leaves no file, and does not touch an existing one", async () => {
  const { dir, target, fetch, done } = await setUp();
  await using _ = done;
  await expect(fetch(AbortSignal.abort(new Error("gone")))).rejects.toThrow("gone");
  expect(await readdir(dir)).not.toContain("fetched");
  await writeFile(target, "mine");
  await expect(fetch()).rejects.toMatchObject({ code: "internal" });
  expect(await readFile(target, "utf8")).toBe("mine");
});
