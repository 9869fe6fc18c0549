import { readdir, rm } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { backupsOf, stateOf } from "../../support/backup/backup-scene.ts";
import { tempDir } from "../../support/base/temp-dir.ts";
import { GitalyCaller } from "../../support/grpc/gitaly-scene.ts";
import { startPagesNode } from "../../support/http/pages-node.ts";

test("a restore replaces the lost objects of a standalone repository, whether or not its refs have moved", async () => {
  await using backups = await tempDir();
  await using started = await startPagesNode("plain disk", { GITALY_BACKUP_GO_CLOUD_URL: `file://${backups.path}` });
  const node = new GitalyCaller(started.addresses);
  const repository = await node.create();
  const { commit, writeRef, backUp, restore } = backupsOf(node, repository);
  const packDir = join(started.storageDir, repository.relativePath, "objects/pack");
  const lose = async (files: string[]) => {
    for (const file of files) await rm(join(packDir, file));
  };
  await commit("a");
  const firstPack = await readdir(packDir);
  await commit("b");
  await backUp("one");
  const before = await stateOf(node, repository);

  await lose(firstPack);
  expect(await stateOf(node, await restore(""))).toEqual(before);

  await writeRef("refs/heads/later", await commit("c"));
  await lose(await readdir(packDir));
  expect(await stateOf(node, await restore(""))).toEqual(before);
});
