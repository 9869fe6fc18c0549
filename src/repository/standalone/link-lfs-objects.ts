import { copyFile, link } from "node:fs/promises";
import { dirname, join } from "node:path";
import { makeDir } from "../../base/index.ts";
import { filesBelow } from "../files-below.ts";
import { fsyncPath } from "./migrate-pack.ts";

/** Gives a new git directory the LFS objects of another one. They are immutable, so both share them through hard links if possible. */
export async function linkLfsObjects(sourceDir: string, targetDir: string, signal: AbortSignal): Promise<void> {
  const unsynced = new Set<string>();
  for (const { path } of await filesBelow(join(sourceDir, "lfs/objects"), signal, "lfs/objects/")) {
    signal.throwIfAborted();
    const [from, to] = [join(sourceDir, path), join(targetDir, path)];
    await makeDir(dirname(to));
    await link(from, to).catch(() => copyFile(from, to));
    for (let part = path; part !== "."; part = dirname(part)) unsynced.add(join(targetDir, part));
  }
  for (const path of unsynced) await fsyncPath(path);
}
