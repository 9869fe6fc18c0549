import { mkdir, readdir, readFile, rename, rm, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import type { Random } from "../../../src/base/index.ts";
import { TempRepo } from "./temp-repo.ts";

const folders = ["", "a/", "b/", "a/deep/"];

/** A repository whose branches `main` and `other` have changed the same few files since they parted. */
export async function randomHistory(random: Random): Promise<TempRepo> {
  const work = await TempRepo.create();
  const lines = () => Array.from({ length: 12 }, (_, at) => `${at} ${random.int(40)}\n`).join("");
  for (const name of ["a/1", "a/2", "a/deep/3", "b/4", "5", "6"]) {
    await mkdir(join(work.dir, dirname(name)), { recursive: true });
    await writeFile(join(work.dir, name), lines());
  }
  await commitAll(work, "First");
  for (let at = 0; at < 2; at++) await changeAndCommit(work, random, `Old ${at}`);
  await work.git("branch", "other");
  for (let at = 0; at < 3; at++) await changeAndCommit(work, random, `Ours ${at}`);
  await work.git("checkout", "-q", "other");
  for (let at = 0; at < 3; at++) {
    await changeAndCommit(work, random, `Theirs ${at}`);
    await takeOver(work, random, `main~${random.int(3)}`);
  }
  await work.git("checkout", "-q", "main");
  await takeOver(work, random, `other~${1 + random.int(2)}`);
  return work;
}

/** Some changes come from the other side, by a merge or by a copy. */
async function takeOver(work: TempRepo, random: Random, source: string): Promise<void> {
  const command = [["merge", "-q", "-m", "Merge"], ["cherry-pick"], undefined][random.int(3)];
  // Where a merge would have to be copied, git does not even begin.
  if (command && (await work.tryGit(...command, source)).code !== 0) await work.tryGit(command[0] as string, "--abort");
}

async function changeAndCommit(work: TempRepo, random: Random, message: string): Promise<void> {
  for (let at = 0; at <= random.int(3); at++) await change(work, random);
  await commitAll(work, message);
}

async function commitAll(work: TempRepo, message: string): Promise<void> {
  await work.git("add", "-A");
  await work.git("commit", "-q", "--allow-empty", "-m", message);
}

async function change(work: TempRepo, random: Random): Promise<void> {
  const files = (await readdir(work.dir, { recursive: true, withFileTypes: true }))
    .filter((entry) => entry.isFile() && !entry.parentPath.includes(".git"))
    .map((entry) => join(entry.parentPath, entry.name))
    .sort();
  const file = files[random.int(files.length)];
  const target = join(work.dir, `${folders[random.int(folders.length)]}${random.int(9)}`);
  const kind = random.int(10);
  if (file === undefined || kind === 0) {
    await mkdir(dirname(target), { recursive: true });
    await writeFile(target, `new ${random.int(3)}\n`);
  } else if (kind === 1) await rm(file);
  else if (kind === 2) {
    await mkdir(dirname(target), { recursive: true });
    await rename(file, target);
  } else if (kind === 3) await writeFile(file, await readFile(file), { mode: 0o755 });
  else {
    const lines = (await readFile(file, "latin1")).split("\n");
    lines[random.int(lines.length)] = `changed ${random.int(4)}`;
    await writeFile(file, lines.join("\n"));
  }
}
