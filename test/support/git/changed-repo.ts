import { chmod, mkdir, rename, rm, symlink, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { TempRepo } from "./temp-repo.ts";

/** A repository with two commits that differ in every way that git knows. */
export interface ChangedRepo extends AsyncDisposable {
  readonly work: TempRepo;
  readonly left: string;
  readonly right: string;
}

const lines = (word: string, count: number) => Array.from({ length: count }, (_, at) => `${word} ${at}\n`).join("");

/** A file name that is no UTF-8, and that git quotes. */
export const oddName = Buffer.from('caf\xe9 "x"\t.txt', "latin1");

export async function createChangedRepo(objectFormat: "sha1" | "sha256" = "sha1"): Promise<ChangedRepo> {
  const work = await TempRepo.create({ objectFormat });
  const at = (name: string) => join(work.dir, name);
  const odd = Buffer.concat([Buffer.from(`${work.dir}/`), oddName]);
  const commit = async (message: string) => {
    await work.git("add", "-A");
    await work.git("commit", "-q", "-m", message);
    return await work.git("rev-parse", "HEAD");
  };
  await mkdir(at("dir"));
  await writeFile(at("dir/old name.txt"), lines("moved", 20));
  await writeFile(at("binary"), Buffer.from([1, 0, 2]));
  await writeFile(at("changed.txt"), lines("same", 40));
  await writeFile(at("gone.txt"), lines("gone", 3));
  await writeFile(at("link"), "target");
  await writeFile(at("script"), "run\n");
  await writeFile(at("spaces.txt"), "a b\n");
  await writeFile(odd, "odd\n");
  const left = await commit("Left");

  await rename(at("dir/old name.txt"), at("dir/new b name.txt"));
  await writeFile(at("binary"), Buffer.from([1, 0, 3]));
  await writeFile(at("changed.txt"), lines("same", 40).replace("same 3\n", "other 3\n").replace("same 30\n", "no newline in\n"));
  await rm(at("gone.txt"));
  await rm(at("link"));
  await symlink("target", at("link"));
  await chmod(at("script"), 0o755);
  await writeFile(at("spaces.txt"), "a  b\n");
  await writeFile(at("empty"), "");
  await writeFile(odd, "--- odd\n+++ odd\n");
  await work.git("update-index", "--add", "--cacheinfo", `160000,${left},module`);
  await work.git("add", "-A", "--", ":!module");
  await work.git("commit", "-q", "-m", "Right");
  const right = await work.git("rev-parse", "HEAD");
  return { work, left, right, [Symbol.asyncDispose]: () => work[Symbol.asyncDispose]() };
}

/** The patches that stock git shows, without the lines that name the files. */
export async function patchesOf(work: TempRepo, ...args: string[]): Promise<string[]> {
  return `${await work.git("diff", "--find-renames=30%", ...args)}\n`
    .split(/^diff --git .*\n/m)
    .slice(1)
    .map((text) => text.slice(/^(?:@@|Binary)/m.exec(text)?.index ?? text.length));
}
