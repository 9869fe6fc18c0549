import { mkdir, symlink, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { TempRepo } from "./temp-repo.ts";

/** Writes files into a work tree and commits everything. Names are bytes, one character each. Returns the commit's id. */
export async function commitAll(
  work: TempRepo,
  files: Readonly<Record<string, string | Uint8Array | { readonly link: string }>>,
): Promise<string> {
  for (const [name, content] of Object.entries(files)) {
    await mkdir(join(work.dir, dirname(name)), { recursive: true });
    const path = Buffer.from(`${work.dir}/${name}`, "latin1");
    await (typeof content === "object" && "link" in content ? symlink(content.link, path) : writeFile(path, content));
  }
  await work.git("add", "--all");
  await work.git("commit", "-q", "-m", "Change files");
  return await work.git("rev-parse", "HEAD");
}

/** A repository whose refs and files have names that URLs or git's revision syntax could misread. Its `which` file says what a ref is. */
export async function awkwardRepo(): Promise<TempRepo> {
  const work = await TempRepo.create();
  const old = await commitAll(work, { which: "tag" });
  await mkdir(join(work.dir, "module"));
  await work.git("update-index", "--add", "--cacheinfo", `160000,${old},module`);
  await commitAll(work, {
    which: "branch",
    "README.md": "# Start\n[a](info/a%20%23%3F%25.md#Mixed-Case) [b](module) [c](#start) [d](/info/)\n",
    "info/a #?%.md": "## Mixed Case\n",
    "info/lfs/locks": "a file\n",
    "info/refs": { link: "../which" },
    "caf\xe9.git": "a name in Latin-1\n",
  });
  for (const name of ["4.2", "info/refs"]) await work.git("tag", name, old);
  await work.git("tag", "-m", "A tree", "tree", "main^{tree}");
  await work.git("tag", "blob", "main:which");
  for (const name of ["4.2", "info", "HEAD", "refs/heads/x", "-a#%&'\"", old]) await work.git("update-ref", `refs/heads/${name}`, "main");
  return work;
}
