import { randomUUID } from "node:crypto";
import { utimes } from "node:fs/promises";
import { join } from "node:path";
import { status } from "@grpc/grpc-js";
import { expect, inject, test } from "vitest";
import { onEachKindOfNode } from "../../../support/grpc/gitaly-scene.ts";

const service = "gitaly.BackupService";

onEachKindOfNode((node) => {
  test("returns the newest marker, and of equally old ones the last by name", async () => {
    const request = { storageName: "default", pathPrefix: randomUUID() };
    expect((await node.failure(`${service}/ReadLatestBackupID`, request)).code).toBe(status.NOT_FOUND);
    for (const [backupId, seconds] of Object.entries({ a: 2000, b: 2000, c: 1000 })) {
      await node.call(`${service}/WriteBackupID`, { ...request, backupId });
      await utimes(join(inject("gitalyBackups"), request.pathPrefix, "backup_ids", backupId), seconds, seconds);
    }
    expect(await node.call(`${service}/ReadLatestBackupID`, request)).toEqual({ backupId: "b" });
  });
});
