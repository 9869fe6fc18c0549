import { createHash } from "node:crypto";
import fc from "fast-check";
import { expect, test } from "vitest";
import { neverAborted, systemClock, systemRandom } from "../../../../src/base/index.ts";
import type { ListedObject } from "../../../../src/objectstore/index.ts";
import { type PoolMember, unneededLfsObjects } from "../../../../src/storage/collect/collect-pool.ts";
import { lfsObjectKey, lfsPrefix, lfsUploadsPrefix, type PoolIncarnation } from "../../../../src/storage/lfs/lfs-keys.ts";
import { LfsObjects } from "../../../../src/storage/lfs/lfs-objects.ts";
import { QuirkyOrderStore } from "../../../support/storage/s3-front-quirks.ts";

const poolId = "f".repeat(32);
const lifeOf = (n: number): PoolIncarnation => ({ poolId, repoId: n.toString(16).padStart(32, "0") });
const sha = (text: string) => createHash("sha256").update(text).digest("hex");

class Scene {
  readonly store = new QuirkyOrderStore();
  /** Another node each time: nothing may depend on what one node remembers. */
  get files(): LfsObjects {
    return new LfsObjects({ store: this.store, clock: systemClock, random: systemRandom });
  }

  async upload(life: PoolIncarnation, content: string): Promise<void> {
    await this.store.put(lfsObjectKey(life, sha(content)), Buffer.from(content), neverAborted);
    await this.files.accept(life, sha(content), neverAborted);
  }

  async reads(life: PoolIncarnation, content: string): Promise<boolean> {
    return (await this.files.find(life, sha(content), neverAborted)) !== undefined;
  }

  async listed(): Promise<ListedObject[]> {
    return [...(await this.store.list({ prefix: lfsPrefix(poolId) }, neverAborted)).objects];
  }
}

test("a fork reads what its source had, wherever it lies, and nothing that came later on either side", async () => {
  const scene = new Scene();
  const [source, fork, forkOfFork] = [lifeOf(1), lifeOf(2), lifeOf(3)];
  await scene.upload(source, "before");
  await scene.files.inherit(source, fork.repoId, neverAborted);
  await scene.upload(source, "later in the source");
  await scene.upload(fork, "in the fork");
  await scene.files.inherit(fork, forkOfFork.repoId, neverAborted);
  await scene.upload(fork, "later in the fork");
  const all = ["before", "later in the source", "in the fork", "later in the fork"];
  const read = async (life: PoolIncarnation) => (await Promise.all(all.map((content) => scene.reads(life, content)))).map(Number).join("");
  expect([await read(source), await read(fork), await read(forkOfFork)]).toEqual(["1100", "1011", "1010"]);
});

test("a file that a source accepts again after a fork stays readable in the fork", async () => {
  const scene = new Scene();
  await scene.upload(lifeOf(1), "content");
  await scene.files.inherit(lifeOf(1), lifeOf(2).repoId, neverAborted);
  await scene.upload(lifeOf(1), "content");
  expect(await scene.reads(lifeOf(2), "content")).toBe(true);
});

test("a file whose acceptance was interrupted is known to its own repository alone", async () => {
  const scene = new Scene();
  await scene.store.put(lfsObjectKey(lifeOf(1), sha("content")), Buffer.from("content"), neverAborted);
  expect(await scene.files.find(lifeOf(1), sha("content"), neverAborted)).toMatchObject({ sizeBytes: 7, accepted: false });
  await scene.files.inherit(lifeOf(1), lifeOf(2).repoId, neverAborted);
  expect(await scene.reads(lifeOf(2), "content")).toBe(false);
});

test("a fork of a repository without large files costs one request", async () => {
  const { store, files } = new Scene();
  await files.inherit(lifeOf(1), lifeOf(2).repoId, neverAborted);
  expect(store.requests).toHaveLength(1);
  expect(store.objects.size).toBe(0);
});

type Step = { readonly do: "upload" | "fork" | "remove" | "collect"; readonly at: number; readonly content: string };

const step: fc.Arbitrary<Step> = fc.record({
  do: fc.constantFrom("upload", "upload", "fork", "fork", "remove", "collect"),
  at: fc.nat(5),
  content: fc.constantFrom("a", "b", "c"),
});

test("in any order of uploads, forks, removals and collections, each repository reads exactly its own and inherited files", async () => {
  await fc.assert(
    fc.asyncProperty(fc.array(step, { maxLength: 25 }), async (steps) => {
      const scene = new Scene();
      const lives = [{ life: lifeOf(1), has: new Set<string>(), ancestors: [] as string[], gone: false }];
      // Deletions may arrive at any later time, so they wait until the end.
      const deletions: string[] = [];
      for (const { do: action, at, content } of steps) {
        const one = lives[at % lives.length] as (typeof lives)[0];
        if (action === "collect") {
          const members: PoolMember[] = lives
            .filter(({ gone }) => !gone)
            .map(({ life, ancestors }) => ({ repoId: life.repoId, ancestors }));
          deletions.push(...unneededLfsObjects(await scene.listed(), members, 0).map(({ key }) => key));
        } else if (one.gone) {
        } else if (action === "upload") {
          await scene.upload(one.life, content);
          one.has.add(content);
        } else if (action === "fork") {
          const life = lifeOf(lives.length + 1);
          await scene.files.inherit(one.life, life.repoId, neverAborted);
          lives.push({ life, has: new Set(one.has), ancestors: [one.life.repoId, ...one.ancestors], gone: false });
        } else {
          one.gone = true;
        }
      }
      for (const key of deletions) await scene.store.delete(key, neverAborted);
      for (const { life, has, gone } of lives) {
        if (gone) continue;
        for (const content of ["a", "b", "c"]) expect(await scene.reads(life, content)).toBe(has.has(content));
      }
    }),
    { numRuns: 200 },
  );
});

test("a folder that is listed after its last upload was deleted counts as no LFS object", async () => {
  const { store, files } = new Scene();
  const key = `${lfsUploadsPrefix(lifeOf(1), sha("x"))}0`;
  await store.put(key, Buffer.from("x"), neverAborted);
  expect(await files.hasAny(lifeOf(1), neverAborted)).toBe(true);
  await store.delete(key, neverAborted);
  expect(await files.hasAny(lifeOf(1), neverAborted)).toBe(false);
});
