import { mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect, test } from "vitest";
import { fileOfKey } from "../../../src/objectstore/filesystem/layout.ts";
import { type WalkRange, walkStore } from "../../../src/objectstore/filesystem/walk.ts";
import { tempDir } from "../../support/base/temp-dir.ts";

const slot = (n: number) => (2 ** 53 - n).toString(16).padStart(14, "0");

async function keysOf(root: string, range: WalkRange): Promise<string[]> {
  const keys: string[] = [];
  for await (const { key } of walkStore(root, range)) keys.push(key);
  return keys;
}

test("a large directory is listed in parts, and each key comes once and in order", async () => {
  await using root = await tempDir();
  const names = Array.from({ length: 40 }, (_, i) => `p.${"ab0.-"[i % 5]}${(i * 7) % 40}`);
  const keys = [
    ...names.flatMap((name) => [`repos/${name}/x`, `repos/${name}/y/z`]),
    ...Array.from({ length: 20 }, (_, i) => `repos/lone${i}`),
    ...Array.from({ length: 20 }, (_, i) => `slots/${slot(i * 1000)}`),
    "slots/1fff",
    "slots/a",
  ].sort();
  for (const key of keys) {
    mkdirSync(dirname(fileOfKey(root.path, key)), { recursive: true });
    writeFileSync(fileOfKey(root.path, key), "");
  }
  mkdirSync(join(root.path, "repos", "p.empty"));
  const folded = [...new Set(keys.filter((key) => key.startsWith("repos/")).map((key) => key.replace(/^(repos\/[^/]*\/).*/, "$1")))].sort();
  for (const maxHeld of [1, 2, 3, 7, 1000]) {
    expect(await keysOf(root.path, { prefix: "", after: "", fold: false, maxHeld })).toEqual(keys);
    expect(await keysOf(root.path, { prefix: "repos/", after: "", fold: true, maxHeld })).toEqual(folded);
    const after = "repos/p.b";
    expect(await keysOf(root.path, { prefix: "repos/", after, fold: true, maxHeld })).toEqual(folded.filter((key) => key > after));
  }
});
