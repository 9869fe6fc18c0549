import { mkdir, rename, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { TempRepo } from "./temp-repo.ts";

/** The commits of `createHistoryRepo` in the order in which they were made. */
interface HistoryCommits {
  readonly first: string;
  /** By an author whose name is not UTF-8. */
  readonly odd: string;
  /** Beside `odd`, with a trailer. */
  readonly side: string;
  readonly merge: string;
  /** Renames `file.txt` to `new name.txt`. */
  readonly renamed: string;
}

export interface HistoryRepo extends AsyncDisposable {
  readonly work: TempRepo;
  readonly commits: HistoryCommits;
}

interface NewCommit {
  readonly message: string;
  readonly minute: number;
  readonly parents?: readonly string[];
  readonly author?: string;
  /** Further lines of the header. */
  readonly headers?: string;
}

/** The time of `createHistoryRepo`'s commits, in seconds since 1970. */
export const historyStartSeconds = 1_700_000_000;

/** Writes a commit of the index, byte for byte. The strings hold bytes. */
export async function writeCommit(work: TempRepo, commit: NewCommit): Promise<string> {
  const { message, minute, parents = [], author = "Author <author@example.com>", headers = "" } = commit;
  await work.git("add", "-A");
  const tree = await work.git("write-tree");
  const time = `${historyStartSeconds + minute * 60} +0100`;
  const lines = [
    `tree ${tree}`,
    ...parents.map((oid) => `parent ${oid}`),
    `author ${author} ${time}`,
    `committer C <c@example.com> ${time}`,
  ];
  const path = join(work.dir, ".git", "new-commit");
  await writeFile(path, Buffer.from(`${lines.join("\n")}\n${headers}\n${message}`, "latin1"));
  return await work.git("hash-object", "-t", "commit", "-w", path);
}

/** A repository with a merge, a rename, a tag, a branch, and names that are not UTF-8. Every commit has its own time. */
export async function createHistoryRepo(objectFormat: "sha1" | "sha256" = "sha1"): Promise<HistoryRepo> {
  const work = await TempRepo.create({ objectFormat });
  const write = async (name: string, content: string) => await writeFile(join(work.dir, name), content);
  await mkdir(join(work.dir, "dir"));
  await write("file.txt", "1\n2\n3\n4\n5\n6\n7\n8\n");
  await write("dir/a", "a\n");
  await write("dir/b", "b\n");
  const first = await writeCommit(work, { message: "First\n", minute: 0 });
  await write("dir/a", "a\nmore\n");
  const oddCommit = { message: "Caf\xe9\n\nBody\n", minute: 1, parents: [first], author: "Jos\xe9 <jose@example.com>" };
  const odd = await writeCommit(work, { ...oddCommit, headers: "encoding ISO-8859-1\n" });
  await work.git("read-tree", first);
  await work.git("checkout-index", "-f", "-a");
  await write("dir/b", "b\nmore\nlines\n");
  const side = await writeCommit(work, { message: "Fix side\n\nReviewed-by: R <r@x>\n", minute: 2, parents: [first] });
  await write("dir/a", "a\nmore\n");
  const merge = await writeCommit(work, { message: "Merge side\n", minute: 3, parents: [odd, side] });
  await rename(join(work.dir, "file.txt"), join(work.dir, "new name.txt"));
  const renamed = await writeCommit(work, { message: "Rename, and fix nothing\n", minute: 4, parents: [merge] });
  await work.git("update-ref", "refs/heads/main", renamed);
  await work.git("update-ref", "refs/heads/side", side);
  await work.git("tag", "-a", "-m", "Tag", "v1", odd);
  return { work, commits: { first, odd, side, merge, renamed }, [Symbol.asyncDispose]: () => work[Symbol.asyncDispose]() };
}
