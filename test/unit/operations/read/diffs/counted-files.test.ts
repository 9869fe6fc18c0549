import { expect, test } from "vitest";
import { neverAborted } from "../../../../../src/base/index.ts";
import { countedFiles } from "../../../../../src/operations/read/index.ts";
import { createChangedRepo } from "../../../../support/git/changed-repo.ts";

test("files have the counts of git's numstat, and those past the limit count too", async () => {
  await using changed = await createChangedRepo();
  const { work, left, right } = changed;
  const version = {
    async *output({ flags = [], revisions = [] }: { readonly flags?: readonly string[]; readonly revisions?: readonly string[] }) {
      yield Buffer.from(await work.git("diff-tree", ...flags, ...revisions), "latin1");
    },
  };
  const trees = { oldTree: left, newTree: right };
  const lines = (await work.git("diff", "--numstat", "--find-renames=30%", left, right)).split("\n").map((line) => line.split("\t"));
  const sum = (column: number) => lines.reduce((total, line) => total + (Number(line[column]) || 0), 0);
  const all = await countedFiles(version, trees, { most: 100 }, neverAborted);
  expect(all).toMatchObject({ count: lines.length, linesAdded: sum(0), linesRemoved: sum(1) });
  expect(all.files.map((file) => (file.isBinary ? ["-", "-"] : [`${file.linesAdded}`, `${file.linesRemoved}`]))).toEqual(
    lines.map((line) => line.slice(0, 2)),
  );
  expect(all.files.find(({ status }) => status === "R")).toMatchObject({ oldPath: "dir/old name.txt", path: "dir/new b name.txt" });
  expect(await countedFiles(version, trees, { most: 2 }, neverAborted)).toEqual({ ...all, files: all.files.slice(0, 2) });
});
