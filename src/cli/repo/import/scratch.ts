import { mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { ObjectFormat } from "../../../refs/index.ts";

const configOf: Readonly<Record<ObjectFormat, string>> = {
  sha1: "[core]\n\trepositoryformatversion = 0\n\tbare = true\n",
  sha256: "[core]\n\trepositoryformatversion = 1\n\tbare = true\n[extensions]\n\tobjectformat = sha256\n",
};

/** Overrides the user's setting. As an option of git, it would also reach the source of a `file://` URL. */
const lfsConfig = "[lfs]\n\tstorage = lfs\n";

/** A temporary directory for one import. */
export class Scratch implements AsyncDisposable {
  readonly #root: string;
  #copies = 0;

  private constructor(root: string) {
    this.#root = root;
  }

  static async make(): Promise<Scratch> {
    const scratch = new Scratch(await mkdtemp(join(tmpdir(), "gitaly-import-")));
    for (const format of ["sha1", "sha256"] as const) await makeGitDir(scratch.emptyGitDir(format), format);
    return scratch;
  }

  /** A git directory that nobody writes to. */
  emptyGitDir(format: ObjectFormat): string {
    return join(this.#root, format);
  }

  /** A new git directory for the copy of a repository. Remove it when it has been used. */
  async newGitDir(format: ObjectFormat): Promise<string> {
    const dir = join(this.#root, `copy-${++this.#copies}`);
    await makeGitDir(dir, format);
    return dir;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await rm(this.#root, { recursive: true, force: true, maxRetries: 3 });
  }
}

/** The equivalent of `git init --bare`, without a child process. */
async function makeGitDir(dir: string, format: ObjectFormat): Promise<void> {
  await mkdir(join(dir, "objects"), { recursive: true });
  await mkdir(join(dir, "refs"));
  await writeFile(join(dir, "HEAD"), "ref: refs/heads/main\n");
  await writeFile(join(dir, "config"), `${configOf[format]}${lfsConfig}`);
}
