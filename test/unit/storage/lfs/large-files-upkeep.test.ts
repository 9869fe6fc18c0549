import { createHash } from "node:crypto";
import { expect, test } from "vitest";
import { neverAborted, systemClock, systemRandom } from "../../../../src/base/index.ts";
import type { Generation } from "../../../../src/storage/index.ts";
import { lfsObjectKey } from "../../../../src/storage/lfs/lfs-keys.ts";
import { LfsObjects } from "../../../../src/storage/lfs/lfs-objects.ts";
import { tempDir } from "../../../support/base/temp-dir.ts";
import { MemoryObjectStore } from "../../../support/storage/memory-object-store.ts";
import { localPack, provenStorage, push } from "../../../support/storage/scratch-storage.ts";

const day = 24 * 3_600_000;
const sha = (text: string) => createHash("sha256").update(text).digest("hex");

class Scene {
  nowMs = 100 * day;
  readonly store = new MemoryObjectStore({ now: () => this.nowMs });
  readonly storage = provenStorage(this.store);
  readonly files = new LfsObjects({ store: this.store, clock: systemClock, random: systemRandom });

  /** A repository with one push. */
  async create(path: string): Promise<Generation> {
    const empty = await this.storage.create(path, { objectFormat: "sha1", head: "refs/heads/main" }, neverAborted);
    await using dir = await tempDir();
    return (await push(this.storage, empty, ["main 0 1"], { packs: [await localPack(dir.path, "pack")] })).generation;
  }

  fork(path: string, source: Generation): Promise<Generation> {
    return this.storage.fork({ path, source }, neverAborted);
  }

  async upload(life: Generation, content: string): Promise<void> {
    await this.store.put(lfsObjectKey(life, sha(content)), Buffer.from(content), neverAborted);
    await this.files.accept(life, sha(content), neverAborted);
  }

  async reads(life: Generation, ...contents: string[]): Promise<boolean[]> {
    return await Promise.all(contents.map(async (content) => (await this.files.find(life, sha(content), neverAborted)) !== undefined));
  }

  async collectLater({ poolId }: Generation): Promise<void> {
    this.nowMs += 2 * day;
    await this.storage.collect(poolId, { atOnce: true }, neverAborted);
  }

  restore(path: string, earlier: Generation): Promise<Generation> {
    return this.storage.restore({ path, earlier, copies: async () => [] }, neverAborted).then(({ generation }) => generation);
  }
}

test("large files survive their repository while a fork of a fork needs them, then the pool becomes empty", async () => {
  const scene = new Scene();
  const source = await scene.create("source");
  await scene.upload(source, "one");
  const fork = await scene.fork("fork", source);
  const second = await scene.fork("second", fork);
  await scene.upload(source, "later");
  await scene.storage.remove("source", neverAborted);
  await scene.storage.remove("fork", neverAborted);
  await scene.collectLater(source);
  expect(await scene.reads(second, "one", "later")).toEqual([true, false]);
  await scene.storage.remove("second", neverAborted);
  await scene.collectLater(source);
  expect([...scene.store.objects.keys()].filter((key) => key.startsWith("pools/"))).toEqual([]);
});

test("a removed repository is restored with its large files and those that it inherited", async () => {
  const scene = new Scene();
  const source = await scene.create("source");
  await scene.upload(source, "inherited");
  const fork = await scene.fork("fork", source);
  await scene.upload(fork, "own");
  await scene.storage.remove("source", neverAborted);
  await scene.collectLater(source);
  await scene.storage.remove("fork", neverAborted);
  await scene.storage.collect(source.poolId, { atOnce: true }, neverAborted);
  const restored = await scene.restore("fork", fork);
  await scene.collectLater(source);
  expect(await scene.reads(restored, "inherited", "own")).toEqual([true, true]);
});

test("a restore is refused once the record could no longer name the incarnation that has the large files", async () => {
  const scene = new Scene();
  let repository = await scene.create("source");
  await scene.upload(repository, "one");
  for (let restores = 0; restores < 64; restores++) {
    await scene.storage.remove("source", neverAborted);
    repository = await scene.restore("source", repository);
  }
  await scene.storage.remove("source", neverAborted);
  await expect(scene.restore("source", repository)).rejects.toMatchObject({ code: "limit_exceeded" });
});

test("a repository whose large files may be gone is not restored without them", async () => {
  const scene = new Scene();
  const source = await scene.create("source");
  await scene.upload(source, "one");
  await scene.storage.remove("source", neverAborted);
  scene.nowMs += 2 * day;
  await expect(scene.restore("source", source)).rejects.toMatchObject({ code: "artifact_missing" });
});

test("a repository with large files is not restored into another one, which could not read them", async () => {
  const scene = new Scene();
  const source = await scene.create("source");
  await scene.upload(source, "one");
  await scene.storage.remove("source", neverAborted);
  await scene.create("source");
  await expect(scene.restore("source", source)).rejects.toMatchObject({ code: "failed_precondition" });
  await scene.storage.remove("source", neverAborted);
  const restored = await scene.restore("source", source);
  expect(await scene.reads(restored, "one")).toEqual([true]);
  // A restored repository takes in generations of the one that it continues.
  expect(await scene.restore("source", source)).toMatchObject({ repoId: restored.repoId });
});

test("a check of the content finds a damaged large file", async () => {
  const scene = new Scene();
  const source = await scene.create("source");
  await scene.upload(source, "sound");
  await scene.upload(source, "damaged");
  const check = async (content = false) => (await scene.storage.repair.check(source, { content, repair: false }, neverAborted)).problems;
  expect(await check(true)).toEqual([]);
  const key = lfsObjectKey(source, sha("damaged"));
  await scene.store.put(key, Buffer.from("dAmaged"), neverAborted);
  expect(await check(true)).toEqual([`LFS object ${sha("damaged")} is damaged: delete ${key} from the store and push the file again`]);
  expect(await check()).toEqual([]);
});
