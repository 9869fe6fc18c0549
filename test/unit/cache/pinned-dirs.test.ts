import { readdir } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { neverAborted, systemRandom } from "../../../src/base/index.ts";
import { PinnedDirs } from "../../../src/cache/pinned-dirs.ts";
import { Trash } from "../../../src/cache/trash.ts";
import { silentLogger } from "../../../src/observability/index.ts";
import { tempDir } from "../../support/base/temp-dir.ts";

test("if the disk is full while a directory is built, the error says when to try again, and no file is left", async () => {
  await using temp = await tempDir();
  const dir = temp.path;
  const trash = new Trash({ dir: join(dir, "trash") }, { logger: silentLogger });
  const dirs = new PinnedDirs(
    { dir: join(dir, "snapshots"), maxIdle: 1, maxDetachedFills: 0 },
    { trash, stopped: neverAborted, random: systemRandom },
  );
  const pinned = dirs.pin("repository", 1, "k".repeat(64));
  const full = Object.assign(new Error("ENOSPC: no space left on device, write"), { code: "ENOSPC" });
  await expect(dirs.ready(pinned, 1, neverAborted, () => Promise.reject(full))).rejects.toMatchObject({
    code: "limit_exceeded",
    retryAfterMs: 10_000,
  });
  dirs.unpin(pinned);
  await trash.settled();
  expect(await readdir(dir)).toEqual(["trash"]);
  expect(await readdir(join(dir, "trash"))).toEqual([]);
});
