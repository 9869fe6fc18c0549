import { expect, test } from "vitest";
import { neverAborted } from "../../../src/base/index.ts";
import type { Generation, RepositoryStorage } from "../../../src/storage/index.ts";
import { slotKey } from "../../../src/storage/records/keys.ts";
import { MemoryObjectStore } from "../../support/storage/memory-object-store.ts";
import { provenStorage, push } from "../../support/storage/scratch-storage.ts";

const create = (storage: RepositoryStorage, head = "main", headChosen = false) =>
  storage.create("a", { objectFormat: "sha1", head: `refs/heads/${head}`, headChosen }, neverAborted);
const headOf = ({ head }: Generation) => head.slice("refs/heads/".length);

test.each([
  [["zoo 0 1", "master 0 1", "main 0 1"], "main"],
  [["zoo 0 1", "master 0 1", "alpha 0 1"], "master"],
  [["zoo 0 1", "alpha 0 1", "Beta 0 1"], "Beta"],
  // Refused, so it counts for nothing.
  [["zoo 0 1", "main 3 1"], "zoo"],
])("the first push that brings branches sets HEAD in its own generation: %j makes it %s", async (updates, head) => {
  await using storage = provenStorage(new MemoryObjectStore());
  const { generation } = await push(storage, await create(storage), updates);
  expect([generation.n, headOf(generation)]).toEqual([2, head]);
  expect(headOf((await push(storage, generation, ["aaa 0 1"])).generation)).toBe(head);
});

test("a push of tags does not set HEAD, the first push of branches does", async () => {
  await using storage = provenStorage(new MemoryObjectStore());
  const updates = [{ ref: "refs/tags/v1", oldOid: "0".repeat(40), newOid: "1".repeat(40) }];
  const tagged = (await push(storage, await create(storage), [], { updates })).generation;
  expect(headOf(tagged)).toBe("main");
  expect(headOf((await push(storage, tagged, ["dev 0 1"])).generation)).toBe("dev");
});

test("a push does not change a HEAD that somebody chose, whether its branch exists or not", async () => {
  await using storage = provenStorage(new MemoryObjectStore());
  expect(headOf((await push(storage, await create(storage, "main", true), ["master 0 1"])).generation)).toBe("main");
  await storage.remove("a", neverAborted);
  const base = await create(storage);
  const chosen = await storage.setHead("a", "refs/heads/trunk", neverAborted);
  expect([headOf(chosen), chosen.headChosen, chosen.n]).toEqual(["trunk", true, base.n + 1]);
  expect(headOf((await push(storage, base, ["master 0 1"])).generation)).toBe("trunk");
});

test("a repository that lost all of its branches takes its next HEAD from the next push", async () => {
  await using storage = provenStorage(new MemoryObjectStore());
  const { generation } = await push(storage, await create(storage), ["master 0 1"]);
  const empty = (await push(storage, generation, ["master 1 0"])).generation;
  expect(headOf(empty)).toBe("master");
  expect(headOf((await push(storage, empty, ["dev 0 1"])).generation)).toBe("dev");
});

test("HEAD goes to the branch of a push, not to one that somebody made without a push at the same moment", async () => {
  await using storage = provenStorage(new MemoryObjectStore());
  const base = await create(storage);
  const both = await Promise.all([push(storage, base, ["alpha 0 1"], { keepsHead: true }), push(storage, base, ["zoo 0 1"])]);
  expect(both.map(({ generation }) => [generation.n, headOf(generation)])).toEqual([
    [2, "zoo"],
    [2, "zoo"],
  ]);
});

test("after a lost race HEAD is computed anew on the winner's branches", async () => {
  const store = new MemoryObjectStore();
  await using storage = provenStorage(store);
  const base = await create(storage);
  let raced = false;
  await using loser = provenStorage(
    new MemoryObjectStore(
      {
        intercept: async (op, key) => {
          if (op !== "create" || key !== slotKey("p.a", 2) || raced) return undefined;
          raced = true;
          await push(storage, base, ["zoo 0 1"]);
          return undefined;
        },
      },
      store.objects,
    ),
  );
  const { generation } = await push(loser, base, ["master 0 1"]);
  expect([generation.n, headOf(generation)]).toEqual([3, "zoo"]);
});

test("HEAD is changed once, on the newest generation, and only to a ref of a live repository", async () => {
  const store = new MemoryObjectStore();
  await using storage = provenStorage(store);
  await using other = provenStorage(new MemoryObjectStore({}, store.objects));
  const base = await create(storage);
  await push(other, base, ["main 0 1", "dev 0 2"]);
  const changed = await storage.setHead("a", "refs/heads/dev", neverAborted);
  expect([changed.n, headOf(changed)]).toEqual([3, "dev"]);
  expect(await storage.setHead("a", "refs/heads/dev", neverAborted)).toEqual(changed);
  await expect(storage.setHead("a", "dev", neverAborted)).rejects.toMatchObject({ code: "invalid_argument" });
  await storage.remove("a", neverAborted);
  await expect(storage.setHead("a", "refs/heads/dev", neverAborted)).rejects.toMatchObject({ code: "repository_not_found" });
});
