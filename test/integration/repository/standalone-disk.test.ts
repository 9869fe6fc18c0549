import { mkdir, readdir, rename, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { neverAborted, systemRandom } from "../../../src/base/index.ts";
import { lockDataDir } from "../../../src/server/data-dir/data-dir-lock.ts";
import { failureOf } from "../../support/base/failure-of.ts";
import { smallDisk, smallDiskMissing } from "../../support/base/small-disk.ts";
import { tempDir } from "../../support/base/temp-dir.ts";
import { TempRepo } from "../../support/git/temp-repo.ts";
import { peerSuite } from "../../support/project/peer-suite.ts";
import { named, startStandaloneNode } from "../../support/repository/standalone-node.ts";

const { missing } = peerSuite("a small disk for a storage", smallDiskMissing());
const testOnDisk = test.skipIf(missing !== undefined);
const options = { objectFormat: "sha1", head: "refs/heads/main", headChosen: false } as const;

testOnDisk("a push to a full disk says so and loses nothing, and the next one works once there is room", async () => {
  await using disk = await smallDisk(4 * 1024 ** 2);
  await using node = await startStandaloneNode(disk.path);
  await node.repositories.create(named("r.git"), options, neverAborted);
  await using work = await TempRepo.create();
  await work.commit("a.txt", "one\n");
  await work.git("push", "-q", `${node.url}/r.git`, "main");
  await writeFile(join(disk.path, "ballast"), Buffer.alloc(8 * 1024 ** 2)).catch(() => {});
  const tip = await work.commit("b.txt", "two\n");
  const push = () => work.tryGit("push", `${node.url}/r.git`, "main", "main:other");
  const { code, stderr } = await push();
  expect([code, stderr]).toEqual([1, expect.stringMatching(/no space left/i)]);
  expect(await failureOf(node.repositories.create(named("s.git"), options, neverAborted))).toMatchObject({ code: "limit_exceeded" });
  await rm(join(disk.path, "ballast"));
  expect(await push()).toMatchObject({ code: 0 });
  await using clone = await TempRepo.create({ init: false });
  await clone.git("clone", "-q", `${node.url}/r.git`, ".");
  expect(await clone.git("rev-parse", "HEAD")).toBe(tip);
});

testOnDisk("a start that a full data directory refuses leaves no file there", async () => {
  await using disk = await smallDisk(1024 ** 2);
  await writeFile(join(disk.path, "ballast"), Buffer.alloc(2 * 1024 ** 2)).catch(() => {});
  expect(() => lockDataDir(disk.path, systemRandom)).toThrow(/cannot be made or written/);
  expect(await readdir(disk.path)).toEqual(["ballast"]);
});

testOnDisk("once a disk becomes read-only, pushes and new repositories are refused with that reason", async () => {
  await using disk = await smallDisk(16 * 1024 ** 2);
  await using node = await startStandaloneNode(disk.path);
  await node.repositories.create(named("r.git"), options, neverAborted);
  disk.setReadOnly(true);
  const readOnly = { code: "store_refuses_writes", message: "the file system of the storage is read-only" };
  expect(await failureOf(node.repositories.open(named("r.git"), neverAborted, { toWrite: true }))).toMatchObject(readOnly);
  expect(await failureOf(node.repositories.create(named("s.git"), options, neverAborted))).toMatchObject(readOnly);
});

testOnDisk("a read-only disk serves reads, refuses writes before the pack is sent, and is named in the checks", async () => {
  await using disk = await smallDisk(16 * 1024 ** 2);
  await using work = await TempRepo.create();
  const tip = await work.commit("a.txt", "one\n");
  {
    await using node = await startStandaloneNode(disk.path);
    await node.repositories.create(named("r.git"), options, neverAborted);
    await work.git("push", "-q", `${node.url}/r.git`, "main");
  }
  disk.setReadOnly(true);
  await using node = await startStandaloneNode(disk.path);
  expect(node.repositories.storages).toMatchObject([{ readable: true, writeable: false }]);
  expect(node.repositories.checks).toEqual([{ name: "storage default", ok: false, message: expect.stringContaining("is not writable") }]);
  expect(await work.git("ls-remote", `${node.url}/r.git`, "refs/heads/main")).toContain(tip);
  expect(await failureOf(node.repositories.write(named("r.git"), neverAborted))).toMatchObject({ code: "store_refuses_writes" });
  expect(await failureOf(node.repositories.open(named("r.git"), neverAborted, { toWrite: true }))).toMatchObject({
    code: "store_refuses_writes",
  });
});

test("a storage whose disk is not mounted is unavailable, and nothing is created in its place", async () => {
  await using dir = await tempDir();
  await using node = await startStandaloneNode(dir.path);
  await node.repositories.create(named("r.git"), options, neverAborted);
  await rename(node.root, `${node.root}-away`);
  for (const present of [false, true]) {
    if (present) await mkdir(node.root);
    for (const call of [
      () => node.repositories.open(named("r.git"), neverAborted),
      () => node.repositories.exists(named("r.git"), neverAborted),
      () => node.repositories.create(named("s.git"), options, neverAborted),
      () => node.repositories.list({ storageName: "default", prefix: "", after: "", limit: 1 }, neverAborted),
    ]) {
      expect(await failureOf(call())).toMatchObject({ code: "store_unavailable" });
    }
  }
  await rm(node.root, { recursive: true });
  await rename(`${node.root}-away`, node.root);
  expect(await node.repositories.exists(named("r.git"), neverAborted)).toBe(true);
});
