import { createHash, randomBytes } from "node:crypto";
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { neverAborted, systemClock, systemRandom } from "../../../src/base/index.ts";
import { UploadSpool } from "../../../src/lfs/upload-spool.ts";
import { smallDisk, smallDiskMissing } from "../../support/base/small-disk.ts";
import { startLargeFileNode } from "../../support/lfs/large-file-scene.ts";

const missing = smallDiskMissing();
if (missing !== undefined) process.stdout.write(`large files on a full disk: skipped: ${missing}\n`);

const content = randomBytes(6_000_000);
const pointer = { oid: createHash("sha256").update(content).digest("hex"), size: content.length };

describe.skipIf(missing !== undefined)("a large file on a full disk", () => {
  test("is refused before the client sends it, and leaves nothing if the disk fills up meanwhile", async () => {
    await using disk = await smallDisk(4_000_000);
    const inbox = new UploadSpool({ dir: join(disk.path, "lfs"), keepPartsMs: 1000 }, { clock: systemClock, random: systemRandom });
    const full = { code: "limit_exceeded", message: "the node's disk has no space for the upload" };
    await inbox.checkFreeSpace(1_000_000);
    await expect(inbox.checkFreeSpace(pointer.size)).rejects.toMatchObject(full);
    const body = (async function* () {
      for (let at = 0; at < content.length; at += 100_000) yield content.subarray(at, at + 100_000);
    })();
    const incoming = { lfsStoreId: "a".repeat(32), oid: pointer.oid, sizeBytes: pointer.size };
    await expect(inbox.resume(incoming, 0, body, neverAborted)).rejects.toMatchObject(full);
    expect(readdirSync(join(disk.path, "lfs"))).toEqual([]);
  });

  test("of the object store gets the reason, and is taken once there is room", async () => {
    await using disk = await smallDisk(4_000_000);
    await using node = await startLargeFileNode({ env: { GITALY_OBJECT_STORAGE_URL: `file://${join(disk.path, "objects")}` } });
    await node.create("a.git");
    const put = async () => {
      const response = await fetch(`${node.url}/a.git/info/lfs/uploads/${pointer.oid}/${pointer.size}`, { method: "PUT", body: content });
      return { status: response.status, body: await response.json() };
    };
    expect(await put()).toEqual({ status: 507, body: { message: "the object store's disk is full" } });
    expect(readdirSync(node.inboxDir)).toEqual([]);
    disk.resize(20_000_000);
    expect(await put()).toEqual({ status: 200, body: {} });
  });
});
