import { existsSync } from "node:fs";
import { mkdir, readdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { Trash } from "../../../src/cache/trash.ts";
import { silentLogger } from "../../../src/observability/index.ts";
import { tempDir } from "../../support/base/temp-dir.ts";

test("a discarded path is free at once, and its files are removed in the background", async () => {
  await using dir = await tempDir();
  const trash = new Trash({ dir: join(dir.path, "tmp") }, { logger: silentLogger });
  await mkdir(join(dir.path, "old"));
  await writeFile(join(dir.path, "old/file"), "");
  trash.discard(join(dir.path, "old"));
  expect(existsSync(join(dir.path, "old"))).toBe(false);
  await trash.settled();
  expect(await readdir(join(dir.path, "tmp"))).toEqual([]);
  trash.discard(join(dir.path, "never existed"));
});

test("a discarded path that cannot be moved away is removed in place", async () => {
  await using dir = await tempDir();
  await writeFile(join(dir.path, "in the way"), "");
  const trash = new Trash({ dir: join(dir.path, "in the way/tmp") }, { logger: silentLogger });
  await writeFile(join(dir.path, "old"), "");
  trash.discard(join(dir.path, "old"));
  expect(await readdir(dir.path)).toEqual(["in the way"]);
});
