import { beforeEach, expect, test } from "vitest";
import { neverAborted } from "../../../src/base/index.ts";
import { emptyRefTable } from "../../../src/refs/index.ts";
import type { Generation, RepositoryStorage } from "../../../src/storage/index.ts";
import { tempDir } from "../../support/base/temp-dir.ts";
import { MemoryObjectStore } from "../../support/storage/memory-object-store.ts";
import { localPack, provenStorage, push, refsOf } from "../../support/storage/scratch-storage.ts";

let storage: RepositoryStorage;
let beforeRecord: (() => Promise<unknown>) | undefined;
let dir: Awaited<ReturnType<typeof tempDir>>;

beforeEach(async () => {
  const intercept = async (op: string, key: string) => {
    if (op !== "create" || !key.startsWith("repos/")) return undefined;
    const once = beforeRecord;
    beforeRecord = undefined;
    await once?.();
    return undefined;
  };
  storage = provenStorage(new MemoryObjectStore({ intercept }));
  dir = await tempDir();
  return async () => {
    await storage[Symbol.asyncDispose]();
    await dir[Symbol.asyncDispose]();
  };
});

let names = 0;
const local = () => localPack(dir.path, `pack${names++}`);
const create = () => storage.create("a", { objectFormat: "sha1", head: "refs/heads/main" }, neverAborted);
const pushPack = async (base: Generation, update: string) => (await push(storage, base, [update], { packs: [await local()] })).generation;
const prune = async (base: Generation) =>
  (await storage.replacePacks({ base, replaced: base.packs, packs: [await local()], prunes: true }, neverAborted)) as Generation;

test("a restore copies the earlier packs if a prune drops their objects while it runs", async () => {
  const first = await pushPack(await create(), "main 0 1");
  const forced = await pushPack(first, "main 1 2");
  // The restore has decided to copy nothing when it tries to write its record.
  beforeRecord = () => prune(forced);
  const copied: Generation["packs"][] = [];
  const copies = async (packs: Generation["packs"]) => {
    copied.push(packs);
    return [await local()];
  };
  const { generation: restored } = await storage.restore({ path: "a", earlier: first, copies }, neverAborted);
  expect(copied).toEqual([first.packs]);
  expect([restored.pruneEpoch, restored.packs.length]).toEqual([1, 2]);
  expect(await refsOf(storage, restored)).toEqual(["main 1"]);
});

test("a repository that was removed and created again is not forked from its old content", async () => {
  const source = await pushPack(await create(), "main 0 1");
  await storage.remove("a", neverAborted);
  await create();
  const request = { path: "b", source, refs: emptyRefTable("sha1"), packs: [await local()] };
  await expect(storage.fork(request, neverAborted)).rejects.toMatchObject({ code: "repository_not_found" });
  expect(await storage.newest("b", neverAborted)).toBeUndefined();
});
