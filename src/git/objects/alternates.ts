import { readFile } from "node:fs/promises";
import { join, resolve } from "node:path";
import { undefinedIfNotFound } from "../../base/index.ts";

/** Git follows alternates of alternates no further. */
const maxDepth = 5;

export function alternatesFile(objectDir: string): string {
  return join(objectDir, "info", "alternates");
}

/** The paths in the `alternates` file of `objectDir`. They may be relative to it. */
export async function readAlternates(objectDir: string): Promise<readonly string[]> {
  const text = (await readFile(alternatesFile(objectDir), "utf8").catch(undefinedIfNotFound)) ?? "";
  return text.split("\n").filter((line) => line !== "" && !line.startsWith("#"));
}

/** All object directories that `objectDir` borrows from, directly or through others. */
export async function allAlternates(objectDir: string, depth = 0): Promise<readonly string[]> {
  const direct = depth < maxDepth ? (await readAlternates(objectDir)).map((path) => resolve(objectDir, path)) : [];
  const indirect = await Promise.all(direct.map((alternate) => allAlternates(alternate, depth + 1)));
  return [...new Set([...direct, ...indirect.flat()])];
}
