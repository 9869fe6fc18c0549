import { afterAll, beforeAll, expect, test } from "vitest";
import { neverAborted } from "../../../../../src/base/index.ts";
import { type DiffLimits, fileDiffs } from "../../../../../src/operations/read/index.ts";
import { readAll } from "../../../../support/base/read-all.ts";
import { type ChangedRepo, createChangedRepo, patchesOf } from "../../../../support/git/changed-repo.ts";

let changed: ChangedRepo;
let output: Buffer;
beforeAll(async () => {
  changed = await createChangedRepo();
  const flags = ["-r", "-z", "--raw", "--patch", "--full-index", "--find-renames=30%"];
  output = Buffer.from(`${await changed.work.git("diff-tree", ...flags, changed.left, changed.right)}\n`, "latin1");
});
afterAll(() => changed[Symbol.asyncDispose]());

/** Reads git's output in pieces of `chunkBytes`. */
async function differences(chunkBytes: number, limits: DiffLimits = {}) {
  const version = {
    ...{ objectFormat: "sha1" as const, describeObject: async () => undefined },
    async *output() {
      for (let at = 0; at < output.length; at += chunkBytes) yield output.subarray(at, at + chunkBytes);
    },
  };
  const trees = { oldTree: changed.left, newTree: changed.right };
  return await readAll(fileDiffs(version, trees, { limits }, neverAborted));
}

test.each([1, 2, 3, 7, 11, 64, 1000, 1_000_000])(
  "the pieces in which git's output arrives do not matter (%i bytes)",
  async (chunkBytes) => {
    const found = await differences(chunkBytes);
    expect(found.map(({ patch }) => patch.content.toString("latin1"))).toEqual(await patchesOf(changed.work, changed.left, changed.right));
    const changedText = found.find(({ file }) => file.path === "changed.txt");
    expect(changedText?.patch).toMatchObject({ linesAdded: 2, linesRemoved: 2, isBinary: false });
    expect(changedText?.patch.sizeBytes).toBe(changedText?.patch.content.length);
  },
);

test("a limit counts lines and bytes of the files before it", async () => {
  const all = await differences(1000);
  const most = { files: 1000, lines: 1000, bytes: 100_000 };
  const lines = all.slice(0, 3).reduce((sum, { patch }) => sum + patch.lines, 0);
  const bytes = all.slice(0, 3).reduce((sum, { patch }) => sum + patch.lineBytes, 0);
  const firstOver = async (stopAt: typeof most) => (await differences(1000, { stopAt })).findIndex(({ isOverflow }) => isOverflow);
  expect(await firstOver({ ...most, lines })).toBe(2);
  expect(await firstOver({ ...most, lines: lines + 1 })).toBeGreaterThan(2);
  expect(await firstOver({ ...most, bytes })).toBe(2);
  expect(await firstOver({ ...most, files: 2 })).toBe(2);
  expect(await firstOver(most)).toBe(-1);
});

test("what is left out does not count", async () => {
  const all = await differences(1000);
  const total = all.reduce((sum, { patch }) => sum + patch.lines, 0);
  const stopAt = { files: 1000, lines: total, bytes: 100_000 };
  expect((await differences(1000, { stopAt })).at(-1)?.isOverflow).toBe(true);
  const limited = await differences(1000, { stopAt, patchBytesOfExtension: { ".txt": 1 } });
  expect(limited.some(({ isOverflow }) => isOverflow)).toBe(false);
  expect(limited.filter(({ isTooLarge }) => isTooLarge).every(({ file }) => file.path.endsWith(".txt"))).toBe(true);
});
