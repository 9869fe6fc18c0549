import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { runGit } from "../../git/stock-git.ts";
import type { Dice } from "../dice.ts";

export type ObjectFormat = "sha1" | "sha256";

/** Runs stock git in `cwd`, and throws if it fails. */
export async function gitIn(cwd: string, args: readonly string[], input = ""): Promise<string> {
  const { code, stdout, stderr } = await runGit(args, { cwd, input: Buffer.from(input) });
  if (code !== 0) throw new Error(`git ${args.join(" ")} failed: ${stderr}`);
  return stdout;
}

export const dateOf = (commit: number) => `${1_700_000_000 + commit * 1000} +0000`;

/** A bare repository with all objects that a run may push. Commits are numbered, parents first. */
export interface Source {
  readonly dir: string;
  readonly commits: readonly string[];
  /** An annotated tag of each commit. */
  readonly tags: readonly string[];
}

/** Writes a history with merges and several roots, and the unrelated branch `foreign`. Few contents recur, and they delta well. */
export async function writeSource(dir: string, format: ObjectFormat, count: number, dice: Dice): Promise<Source> {
  const data = (text: string) => `data ${text.length}\n${text}\n`;
  const person = (i: number) => `A <a@example.com> ${dateOf(i)}\n`;
  const file = () => {
    const content = `${"a line that all files have\n".repeat(dice.pick([1, 60]))}${dice.below(40)}\n`;
    return `M 100644 inline ${dice.pick(["", "d/", "d/e/"])}f${dice.below(3)}\n${data(content)}`;
  };
  const stream = [0, 1, 2].map((i) => `commit refs/heads/foreign\ncommitter ${person(i)}${data("foreign")}${file()}`);
  for (let i = 0; i < count; i++) {
    const parentCount = i === 0 || dice.oneIn(30) ? 0 : dice.pick([1, 1, 2]);
    const parents = new Set(Array.from({ length: parentCount }, () => Math.max(0, i - 1 - dice.below(4))));
    const links = [...parents].map((parent, at) => `${at === 0 ? "from" : "merge"} :${parent + 1}\n`).join("");
    stream.push(`reset refs/heads/all\ncommit refs/heads/all\nmark :${i + 1}\ncommitter ${person(i)}${data(`c${i}`)}${links}${file()}`);
    stream.push(`tag t${i}\nmark :${count + i + 1}\nfrom :${i + 1}\ntagger ${person(i)}${data("tag")}`);
  }
  await gitIn(".", ["init", "--quiet", "--bare", "--template=", `--object-format=${format}`, dir]);
  await gitIn(dir, ["fast-import", "--quiet", "--force", "--export-marks=marks"], stream.join(""));
  await gitIn(dir, ["pack-refs", "--all"]);
  const ids = (await readFile(join(dir, "marks"), "utf8")).match(/[0-9a-f]{40,}/g) ?? [];
  return { dir, commits: ids.slice(0, count), tags: ids.slice(count) };
}
