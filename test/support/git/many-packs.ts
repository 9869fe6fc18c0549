import { execFileSync } from "node:child_process";
import { mkdirSync, readdirSync } from "node:fs";
import { join } from "node:path";
import type { LocalPack } from "../../../src/refs/index.ts";

/** Creates a history with a pack for each commit, which has three objects. Another `start` gives other objects. */
export async function manyPacks(
  dir: string,
  commits: number,
  start = 0,
): Promise<{ readonly packs: readonly LocalPack[]; readonly tip: string }> {
  mkdirSync(dir, { recursive: true });
  const git = (args: readonly string[], input?: string) =>
    execFileSync("git", ["-C", dir, "-c", "fastimport.unpackLimit=0", "-c", "core.fsync=none", ...args], {
      input,
      encoding: "utf8",
      maxBuffer: 1 << 28,
    });
  git(["init", "--quiet", "--object-format=sha1", "--bare", "."]);
  const commit = (n: number) =>
    `commit refs/heads/main\ncommitter A <a@example.com> ${1_700_000_000 + n} +0000\ndata 1\nc\nM 100644 inline file\ndata <<E\n${n}\nE\n\ncheckpoint\n\n`;
  git(["fast-import", "--quiet"], Array.from({ length: commits }, (_, n) => commit(start + n)).join(""));
  const packDir = join(dir, "objects", "pack");
  const packs = readdirSync(packDir)
    .filter((name) => name.endsWith(".pack"))
    .map((name) => ({ packFile: join(packDir, name), indexFile: join(packDir, name.replace(/pack$/, "idx")), objectCount: 3 }));
  return { packs, tip: git(["rev-parse", "refs/heads/main"]).trim() };
}
