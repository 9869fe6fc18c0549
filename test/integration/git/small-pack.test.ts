import { readdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { objectIdOf } from "../../../src/git/objects/make-pack.ts";
import { readSmallPack } from "../../../src/git/objects/small-pack.ts";
import { packedFiles } from "../../../src/git/packing/packed-files.ts";
import { TempRepo } from "../../support/git/temp-repo.ts";

test.each([
  ["sha1", true],
  ["sha256", false],
] as const)("all commits, trees and tags of a %s pack are decoded (offset deltas: %s)", async (objectFormat, offsetDeltas) => {
  await using repo = await TempRepo.create({ objectFormat });
  // The tree is longer than one copy instruction of a delta.
  await Promise.all(Array.from({ length: 300 }, (_, at) => writeFile(join(repo.dir, `${at}`.padStart(220, "f")), "same")));
  await repo.git("add", ".");
  for (const name of ["a", "z", "g"]) await repo.commit(name, name);
  await repo.git("tag", "-m", "message", "v1");
  await repo.git("-c", `repack.useDeltaBaseOffset=${offsetDeltas}`, "repack", "-adfq");
  const listed = (await repo.git("cat-file", "--batch-all-objects", "--batch-check=%(objectname) %(objecttype) %(deltabase)")).split("\n");
  expect(listed).toContainEqual(expect.stringMatching(/ tree 0*[1-9a-f]/));

  const dir = join(repo.dir, ".git", "objects", "pack");
  const name = (await readdir(dir)).find((file) => file.endsWith(".pack")) ?? "";
  const objects = await readSmallPack(await packedFiles(join(dir, name.replace(/\.pack$/, ""))), objectFormat);
  const expected = listed.filter((line) => !line.includes(" blob ")).map((line) => line.split(" ")[0]);
  expect([...(objects?.keys() ?? [])]).toEqual(expected);
  expect([...(objects?.values() ?? [])].map((object) => objectIdOf(object, objectFormat))).toEqual(expected);
});
