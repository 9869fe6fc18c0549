import { expect } from "vitest";
import { neverAborted } from "../../../src/base/index.ts";
import { tempDir } from "../base/temp-dir.ts";
import { GitalyCaller } from "../grpc/gitaly-scene.ts";
import { ServerFixture } from "../server/server-fixture.ts";
import { backupsOf, stateOf } from "./backup-scene.ts";

/** Has the characters that URLs or the Go CDK escape. */
export const oddBackupId = 'a+b "#%?\\';

/** Has a node write a full and an incremental backup to a Go CDK URL, and restore both. Returns the directory of their manifests. */
export async function checkBucketBackup(url: string): Promise<string> {
  await using dir = await tempDir();
  await using fixture = await ServerFixture.open();
  const toml = `[[storage]]\nname = "default"\npath = "${dir.path}"\n[backup]\ngo_cloud_url = "${url}"\n`;
  const { server } = await fixture.start("node", {}, { toml });
  await server.whenReady(neverAborted);
  const node = new GitalyCaller(server.info);
  const repository = await node.create();
  const { commit, backUp, restore, manifestsDir } = backupsOf(node, repository);
  await commit("a");
  await backUp("1");
  const first = await stateOf(node, repository);
  await commit("b");
  await backUp(oddBackupId, { incremental: true });
  expect(await stateOf(node, await restore("-first", { backupId: "1" }))).toEqual(first);
  expect(await stateOf(node, await restore("-latest"))).toEqual(await stateOf(node, repository));
  await node.call("gitaly.BackupService/WriteBackupID", { backupId: oddBackupId });
  expect(await node.call("gitaly.BackupService/ReadLatestBackupID", {})).toMatchObject({ backupId: oddBackupId });
  return manifestsDir;
}
