import { expect, test } from "vitest";
import { packsToShare } from "../../../../src/repository/clustered/packs-to-share.ts";
import { fakeGeneration } from "../../../support/services-fixture.ts";

const artifact = (txid: string, ext: string) => ({ name: `${"0".repeat(32)}.0.${txid.repeat(32)}.${"0".repeat(64)}.${ext}`, sizeBytes: 1 });
const pack = (txid: string) => ({ pack: artifact(txid, "pack"), index: artifact(txid, "idx"), objectCount: 1 });

test.each([
  ["was written with the main pack", "b", true],
  ["is left from an earlier repack, as older versions stored it", "a", false],
])("a commit-graph that %s", (_, txid, isShared) => {
  const packs = [pack("b"), { ...pack("b"), bitmap: artifact("b", "bitmap") }, pack("c")];
  const commitGraph = artifact(txid, "graph");
  const shared = packsToShare(fakeGeneration("a.git", { packs, commitGraph }));
  expect([shared.packs, shared.commitGraph]).toEqual([packs.slice(1), isShared ? commitGraph : undefined]);
});
