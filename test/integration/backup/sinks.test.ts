import { mkdir, readdir, utimes, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { status } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { openSink } from "../../../src/backup/index.ts";
import { neverAborted, systemClock, systemRandom } from "../../../src/base/index.ts";
import { noMetrics } from "../../../src/observability/index.ts";
import { tempDir } from "../../support/base/temp-dir.ts";
import { GitalyCaller } from "../../support/grpc/gitaly-scene.ts";
import { ServerFixture } from "../../support/server/server-fixture.ts";

test.each([
  ["", "not configured"],
  ["mem://bucket", "neither a directory nor an s3://, gs:// or azblob:// URL"],
  ["azblob://box?storage_account=A", "backup.go_cloud_url names no storage account"],
  ["s3://bucket?ssetype=aws:kms", "unsupported parameter ssetype"],
])("a node starts with the backup URL %j, and says why it makes no backups", async (url, reason) => {
  await using dir = await tempDir();
  await using fixture = await ServerFixture.open();
  const toml = `[[storage]]\nname = "default"\npath = "${dir.path}"\n[backup]\ngo_cloud_url = "${url}"\nlayout = "pointer"\n`;
  const { server } = await fixture.start("node", {}, { toml });
  await server.whenReady(neverAborted);
  expect(await new GitalyCaller(server.info).failure("gitaly.BackupService/WriteBackupID", { backupId: "id" })).toMatchObject({
    code: status.FAILED_PRECONDITION,
    message: expect.stringContaining(reason),
  });
});

test("a write removes the temporary files of killed nodes, but not those of running backups", async () => {
  await using dir = await tempDir();
  const temporary = join(dir.path, ".tmp");
  await mkdir(temporary);
  for (const name of ["abandoned", "running"]) await writeFile(join(temporary, name), "half a bundle");
  await utimes(join(temporary, "abandoned"), 0, 0);
  await using sink = await openSink(dir.path, dir.path, { clock: systemClock, random: systemRandom, metrics: noMetrics });
  await sink.write("id", Buffer.from("text"), neverAborted);
  expect(await readdir(temporary)).toEqual(["running"]);
});
