import { execFileSync } from "node:child_process";
import type { Random } from "../../../src/base/index.ts";
import type { TempRepo } from "./temp-repo.ts";

/** The paths that the commits change, as byte strings. `swap` is a file in some commits and a directory in others. */
export const tangledPaths = ["a", "b", "rare", "caf\xc3\xa9", "d/a", "d/b", "d/\xe9t\xe9s", "d/e/a", "d/e/rare", "swap", "swap/a", "z*"];

/**
 * Adds commits with merges of up to four parents, several roots, wrong clocks, reverts and changed modes. Each is on its own branch, `c1`
 * and so on. Returns their ids, parents first.
 */
export function importTangledHistory(repo: TempRepo, count: number, random: Random): readonly string[] {
  const trees: Map<string, string>[] = [];
  let stream = "";
  for (let at = 0; at < count; at++) {
    const parentCount = at === 0 || random.int(40) === 0 ? 0 : ([1, 1, 1, 1, 1, 2, 2, 2, 3, 4][random.int(10)] as number);
    const parents = [...new Set(Array.from({ length: parentCount }, () => at - 1 - random.int(Math.min(at, 6))))];
    const tree = new Map(trees[parents[0] ?? -1]);
    for (const path of tangledPaths) {
      const source = parents.length > 1 && random.int(3) === 0 ? trees[parents[random.int(parents.length)] as number] : tree;
      let file = source?.get(path);
      if (random.int(path.endsWith("rare") ? 80 : 9) === 0) file = ["644 1", "644 2", "755 1", "644 3", undefined][random.int(5)];
      if (file === undefined) tree.delete(path);
      else tree.set(path, file);
    }
    if (tree.has("swap")) tree.delete("swap/a");
    trees.push(tree);
    const seconds = 1_700_000_000 + 10 * at - (random.int(8) === 0 ? random.int(300) : 0);
    stream += `commit refs/heads/c${at + 1}\nmark :${at + 1}\ncommitter C <c@example.com> ${seconds} +0000\ndata <<E\n${at}\nE\n`;
    stream += parents.map((parent, nth) => `${nth === 0 ? "from" : "merge"} :${parent + 1}\n`).join("");
    stream += "deleteall\n";
    for (const [path, file] of tree) stream += `M ${file.slice(0, 3)} inline ${path}\ndata 1\n${file.slice(4)}\n`;
    stream += `\nget-mark :${at + 1}\n`;
  }
  const output = execFileSync("git", ["-C", repo.dir, "fast-import", "--quiet"], { input: Buffer.from(stream, "latin1") });
  return output.toString().trim().split("\n");
}
