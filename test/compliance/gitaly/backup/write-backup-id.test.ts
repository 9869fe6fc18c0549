import { randomUUID } from "node:crypto";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { status } from "@grpc/grpc-js";
import { expect, inject, test } from "vitest";
import { onEachKindOfNode } from "../../../support/grpc/gitaly-scene.ts";

const method = "gitaly.BackupService/WriteBackupID";

onEachKindOfNode((node) => {
  test("writes an empty marker, and refuses an id that is no file name", async () => {
    const request = { storageName: "default", pathPrefix: randomUUID(), backupId: "1798000000_2026_12_26_19.6.1" };
    await node.call(method, request);
    expect(await readFile(join(inject("gitalyBackups"), request.pathPrefix, "backup_ids", request.backupId), "utf8")).toBe("");
    for (const backupId of ["", "../up"]) expect((await node.failure(method, { ...request, backupId })).code).toBe(status.INVALID_ARGUMENT);
  });
});
