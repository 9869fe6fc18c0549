import { expect, test } from "vitest";
import { unneededLfsObjects } from "../../../../src/storage/collect/collect-pool.ts";
import {
  acceptedKey,
  forksPrefix,
  inheritanceKey,
  lfsLocksPrefix,
  lfsObjectKey,
  lfsUploadsPrefix,
  parseLfsKey,
} from "../../../../src/storage/lfs/lfs-keys.ts";

const life = { poolId: "a".repeat(32), repoId: "b".repeat(32) };
const sha256 = "c".repeat(64);
const day = 24 * 3_600_000;
const files = [lfsObjectKey(life, sha256), acceptedKey(life, sha256, 3), inheritanceKey(life), `${forksPrefix(life)}1ffffffffffffe`];
const lock = `${lfsLocksPrefix(life)}1ffffffffffffe`;
const upload = `${lfsUploadsPrefix(life, sha256)}${"d".repeat(32)}`;

function unneeded(members: Parameters<typeof unneededLfsObjects>[1], nowMs = day): string[] {
  const objects = [...files, lock, upload, "pools/other/p/x"].map((key) => ({ key, sizeBytes: 1, lastModifiedMs: 0 }));
  return unneededLfsObjects(objects, members, nowMs).map(({ key }) => key);
}

test("keys of large files never change", () => {
  const own = `pools/${life.poolId}/l/${life.repoId}`;
  expect([...files, lock, upload]).toEqual([
    `${own}/files/cc/${sha256}`,
    `${own}/files/cc/${sha256}.00000000000003`,
    `${own}/from`,
    `${own}/forks/1ffffffffffffe`,
    `${own}/locks/1ffffffffffffe`,
    `${own}/uploads/${sha256}.${"d".repeat(32)}`,
  ]);
  expect(files.map((key) => parseLfsKey(key))).toEqual(files.map(() => ({ kind: "file", repoId: life.repoId })));
});

test("all that a repository has is needed while it exists, except for uploads that were abandoned a week ago", () => {
  const member = { repoId: life.repoId, ancestors: [] };
  expect(unneeded([member])).toEqual([]);
  expect(unneeded([member], 7 * day)).toEqual([upload]);
});

test("files outlast their repository while a fork of it exists; locks and uploads do not", () => {
  expect(unneeded([{ repoId: "e".repeat(32), ancestors: ["9".repeat(32), life.repoId] }])).toEqual([lock, upload]);
});

test("no member needs the files of a repository that is none of them", () => {
  expect(unneeded([])).toEqual([...files, lock, upload]);
});
