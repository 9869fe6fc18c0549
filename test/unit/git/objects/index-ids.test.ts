import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test, vi } from "vitest";
import { IndexIds, idsInIndex } from "../../../../src/git/objects/index-ids.ts";
import { tempDir } from "../../../support/base/temp-dir.ts";

test("a search for many ids reads each bucket of the index once", async () => {
  await using dir = await tempDir();
  const oids = Array.from({ length: 100 }, (_, i) => (i % 2 === 0 ? "00" : "ff") + String(i).padStart(38, "0"));
  const listed = oids.slice(0, 50).sort();
  const fanout = Buffer.alloc(1024);
  for (let first = 0; first < 256; first++) fanout.writeUInt32BE(first < 255 ? 25 : 50, first * 4);
  const file = join(dir.path, "pack.idx");
  await writeFile(file, Buffer.concat([Buffer.from("ff744f6300000002", "hex"), fanout, Buffer.from(listed.join(""), "hex")]));
  using bucket = vi.spyOn(IndexIds.prototype, "bucket");
  expect(await idsInIndex(file, [...oids, "0".repeat(64)], "sha1")).toEqual(listed);
  expect(bucket.mock.calls).toEqual([[0], [255]]);
});
