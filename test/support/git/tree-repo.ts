import { chmod, mkdir, symlink, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { TempRepo } from "./temp-repo.ts";

/** A file name that is not UTF-8, as a string of bytes. */
export const rawName = "\xe9.txt";

/** A repository with everything that a tree can hold, in one commit. */
export async function createTreeRepo(objectFormat: "sha1" | "sha256" = "sha1"): Promise<TempRepo> {
  const work = await TempRepo.create({ objectFormat });
  const path = (name: string) => Buffer.concat([Buffer.from(`${work.dir}/`), Buffer.from(name, "latin1")]);
  const files = { "README.md": "# Read me\n", empty: "", "run.sh": "true\n", [rawName]: "caf\xe9\n", "a/b/c/deep.txt": "deep\n" };
  await mkdir(join(work.dir, "a/b/c"), { recursive: true });
  await mkdir(join(work.dir, "odd/{{x}}"), { recursive: true });
  for (const [name, content] of Object.entries({ ...files, "odd/{{x}}/in braces": "1\n", "odd/z": "2\n" })) {
    await writeFile(path(name), content, "latin1");
  }
  await chmod(join(work.dir, "run.sh"), 0o755);
  await symlink("b/c", join(work.dir, "a/link"));
  await work.git("add", "-A");
  await work.git("update-index", "--add", "--cacheinfo", `160000,${"1".repeat(objectFormat === "sha1" ? 40 : 64)},module`);
  await work.git("commit", "-q", "-m", "All kinds of entries");
  return work;
}

/** An entry as `git ls-tree` shows it. */
export interface ListedEntry {
  readonly mode: number;
  readonly type: string;
  readonly oid: string;
  readonly path: string;
}

/** What stock git lists. */
export async function listWithGit(work: TempRepo, ...args: string[]): Promise<ListedEntry[]> {
  const output = await work.git("ls-tree", "-z", ...args);
  const lines = output.split("\0").filter((line) => line !== "");
  return lines.map((line) => {
    const [facts = "", path = ""] = line.split("\t");
    const [mode = "", type = "", oid = ""] = facts.split(" ");
    return { mode: Number.parseInt(mode, 8), type, oid, path };
  });
}
