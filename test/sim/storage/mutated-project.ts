import { cpSync, mkdirSync, readdirSync, readFileSync, realpathSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { packageRoot } from "../../../src/base/index.ts";
import type { Edit } from "./mutants.ts";

/** What mutants edit, and the tests that import it. */
const copied = ["src", "test/sim", "test/support"];

/** Makes a copy of the project in which only those folders have files of their own; the rest are links. */
export function copyProject(target: string): void {
  for (const folder of ["src", "test"]) {
    mkdirSync(join(target, folder));
    for (const name of readdirSync(join(packageRoot, folder))) {
      const path = join(folder, name);
      if (copied.includes(folder) || copied.includes(path)) cpSync(join(packageRoot, path), join(target, path), { recursive: true });
      else symlinkSync(join(packageRoot, path), join(target, path));
    }
  }
  for (const name of ["package.json", "tsconfig.json", "node_modules", "proto"]) symlinkSync(join(packageRoot, name), join(target, name));
}

/** Makes the edits in a copy. Returns a function that takes them back. */
export function applyEdits(target: string, edits: readonly Edit[]): () => void {
  const before = new Map<string, string>();
  for (const { file, find, replace } of edits) {
    const path = join(target, file);
    if (!realpathSync(path).startsWith(realpathSync(target))) throw new Error(`${file} is a link to the real source; copy its folder`);
    const text = readFileSync(path, "utf8");
    if (text.split(find).length !== 2) throw new Error(`${file} does not have this text exactly once; adapt the mutant: ${find}`);
    if (!before.has(path)) before.set(path, text);
    writeFileSync(
      path,
      text.replace(find, () => replace),
    );
  }
  return () => {
    for (const [path, text] of before) writeFileSync(path, text);
  };
}
