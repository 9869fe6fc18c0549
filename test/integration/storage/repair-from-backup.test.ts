import { afterAll, beforeAll, expect, test } from "vitest";
import { neverAborted, systemClock, systemRandom } from "../../../src/base/index.ts";
import { type ObjectStore, openFilesystemStore } from "../../../src/objectstore/index.ts";
import { Attachments } from "../../../src/repository/clustered/attachments/attachments.ts";
import { attachmentKey, digestOfBytes } from "../../../src/storage/index.ts";
import { encodeRepositoryPath, slotKey } from "../../../src/storage/records/keys.ts";
import { backUp, digestsBelow, repoCommand } from "../../support/cli/backup-cli.ts";
import { damage, type KeyKind, kindOf } from "../../support/storage/damage/key-kinds.ts";
import { DamageScene, keysOf, named, newestOf } from "../../support/storage/damage/scene.ts";
import { provenStorage } from "../../support/storage/scratch-storage.ts";

let scene: DamageScene;
beforeAll(async () => {
  scene = await DamageScene.create();
});
afterAll(() => scene[Symbol.asyncDispose]());

async function storeWithBackup() {
  const { dir, store } = await scene.copyStore();
  const backupDir = `${dir}-backup`;
  expect(await backUp(dir, backupDir)).toBe(0);
  const backup = await openFilesystemStore({ directory: backupDir }, { clock: systemClock, random: systemRandom });
  return { dir, store, backupDir, backup };
}

async function keysOfKinds(store: ObjectStore, ...kinds: KeyKind[]): Promise<string[]> {
  return (await keysOf(store)).filter((key) => kinds.some((kind) => kind === kindOf(key)) && !key.includes("ended%2egit"));
}

async function digestsOf(store: ObjectStore, keys: readonly string[]) {
  const read = async (key: string) => [key, digestOfBytes((await store.get(key, 2 ** 24, neverAborted)) ?? Buffer.from("absent"))];
  return Object.fromEntries(await Promise.all(keys.map(read)));
}

const repair = (grpc: string, backupDir: string, path = "a.git") => repoCommand(grpc, ["fsck", path, "--repair", "--from", backupDir]);

test.each(["delete", "flip"] as const)(
  "after a %s of every record and file, a repair takes the same bytes from the backup",
  async (how) => {
    const { dir, store, backupDir } = await storeWithBackup();
    const kinds = ["record", "pack", "idx", "rev", "bitmap", "graph", "refs", "LFS object", "LFS inheritance"] as const;
    const keys = await keysOfKinds(store, ...kinds, ...(how === "delete" ? (["LFS receipt"] as const) : []));
    const [intact, backupBefore] = [await digestsOf(store, keys), digestsBelow(backupDir)];
    for (const key of keys) await damage(store, key, how);
    await using node = await scene.start(dir, "cold");

    for (const path of ["a.git", "fork.git"]) {
      const repaired = await repair(node.grpc, backupDir, path);
      expect(repaired).toMatchObject({ code: 0, stderr: "", stdout: expect.stringContaining(`${path} is repaired`) });
      expect(repaired.stdout).toContain("copied from the backup");
    }

    expect(await digestsOf(store, keys)).toEqual(intact);
    expect(Object.values(await scene.read(node)).filter((read) => read.startsWith("error"))).toEqual([]);
    expect(await repoCommand(node.grpc, ["fsck", "--all", "--repair", "--from", backupDir])).toMatchObject({
      stdout: "2 checked: 2 sound, 0 repaired, 0 with problems\n",
    });
    expect(digestsBelow(backupDir)).toEqual(backupBefore);
    expect(await scene.push(node)).toBe(true);
    expect(await backUp(dir, backupDir)).toBe(0);
  },
);

test("a file that is damaged in the backup too is reported, and not written", async () => {
  const { dir, store, backupDir, backup } = await storeWithBackup();
  const keys = await keysOfKinds(store, "pack", "LFS object");
  for (const key of keys) await Promise.all([damage(store, key, "delete"), damage(backup, key, "flip")]);
  await using node = await scene.start(dir, "cold");

  const { code, stdout } = await repair(node.grpc, backupDir);

  expect(code).toBe(1);
  expect(stdout).toMatch(/\.pack, and no node has a copy, and the backup has no intact copy/);
  expect(stdout).toMatch(/LFS object \w+ is lost, and the backup has no intact copy/);
  expect(await keysOfKinds(store, "pack", "LFS object")).toEqual([]);
});

test("a repair replaces damaged hooks, and does not bring back a purged LFS object", async () => {
  const { dir, store, backupDir } = await storeWithBackup();
  const attachments = new Attachments({ store, storage: provenStorage(store) });
  const newest = await newestOf(store);
  await attachments.put(newest, "custom-hooks", [], neverAborted);
  await backUp(dir, backupDir);
  await damage(store, attachmentKey(newest, "custom-hooks"), "flip");
  await using node = await scene.start(dir, "cold");
  const [key = ""] = await keysOfKinds(store, "LFS object");
  await node.client.cluster.purgeObjects({ ...named("a.git"), lfsObjects: [key.slice(-64)] });

  const { code, stdout } = await repair(node.grpc, backupDir);

  expect([code, stdout]).toEqual([
    1,
    expect.stringMatching(/custom-hooks object is damaged: copied.*\nLFS object \w+: purged since the backup, or lost/),
  ]);

  expect((await attachments.get(newest, "custom-hooks", neverAborted))?.value).toEqual([]);
  expect(await keysOfKinds(store, "LFS object", "LFS receipt")).toEqual([]);
});

test("a repair takes no newer record from a copy that other nodes have served", async () => {
  const { dir, store, backupDir } = await storeWithBackup();
  const trialDir = `${backupDir}-trial`;
  await backUp(backupDir, trialDir);
  {
    await using trial = await scene.start(trialDir, "cold");
    expect(await scene.push(trial)).toBe(true);
  }
  const { n } = await newestOf(store);
  await damage(store, slotKey(encodeRepositoryPath("a.git"), n - 1), "delete");
  await using node = await scene.start(dir, "cold");

  const { code, stdout } = await repair(node.grpc, trialDir);

  // The next record proves the older one.
  expect([code, stdout]).toEqual([
    0,
    expect.stringMatching(new RegExp(`^generation ${n - 1} is missing .*: copied from the backup\n[^\n]*\n$`)),
  ]);
  expect((await scene.read(node)).clone).not.toContain("refs/heads/pushed");
});

test("--from needs --repair and a store", async () => {
  const { dir } = await scene.copyStore();
  expect(await repoCommand("127.0.0.1:1", ["fsck", "a.git", "--from", dir])).toMatchObject({
    code: 2,
    stderr: "gitaly: --from needs --repair\n",
  });
  expect(await repair("127.0.0.1:1", `${dir}/none`)).toMatchObject({
    code: 1,
    stderr: expect.stringContaining("--from: the source holds no cluster"),
  });
  expect(await repair("127.0.0.1:1", "bucket/prefix")).toMatchObject({
    code: 2,
    stderr: expect.stringContaining("--from is neither a store URL"),
  });
});
