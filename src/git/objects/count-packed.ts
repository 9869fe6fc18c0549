import { readdir } from "node:fs/promises";
import { join } from "node:path";
import { type ObjectFormat, oidLength } from "../../refs/index.ts";
import { hasId, IndexIds } from "./index-ids.ts";

/** Counts the distinct objects in the packs of a directory. An object may be in several packs, but only once in each. */
export async function countPackedObjects(packDir: string, format: ObjectFormat): Promise<number> {
  const files = (await readdir(packDir)).filter((name) => name.endsWith(".idx"));
  const packs = await Promise.all(files.map((name) => IndexIds.open(join(packDir, name), format)));
  try {
    packs.sort((a, b) => b.count - a.count);
    return packs.length === 1 ? (packs[0] as IndexIds).count : await countDistinct(packs, oidLength(format) / 2);
  } finally {
    await Promise.all(packs.map((index) => index[Symbol.asyncDispose]()));
  }
}

/** `packs` has the largest first: each id of the others is looked up in the larger ones. */
async function countDistinct(packs: readonly IndexIds[], width: number): Promise<number> {
  let distinct = 0;
  for (let first = 0; first < 256; first++) {
    const buckets = await Promise.all(packs.map((pack) => pack.bucket(first)));
    for (const [at, own] of buckets.entries()) {
      const larger = buckets.slice(0, at);
      for (let from = 0; from < own.length; from += width) {
        const isNew = !larger.some((other) => hasId(other, own, from, width));
        if (isNew) distinct++;
      }
    }
  }
  return distinct;
}
