import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { GitalyClient } from "../../src/client/index.ts";
import { git } from "../support/git/stock-git.ts";
import { removeDataDirs, startGitaly } from "../support/server/gitaly-process.ts";
import { timed } from "./figures.ts";

const filesInDirectory = 100;

/** A new file of a commit. */
export interface NewFile {
  readonly path: string;
  readonly content: string;
}

/** A node with a repository of many files: 100 in each directory, named `dN/fM`. */
export class ManyFiles implements AsyncDisposable {
  readonly repository = { storageName: "default", relativePath: "bench/app.git" };
  readonly client: GitalyClient;
  /** Where stock git finds the repository. */
  readonly url: string;
  /** HOST:PORT of the HTTP listener. */
  readonly http: string;
  /** A clone with everything that was pushed. */
  readonly source: string;
  readonly #root: string;
  readonly #directories: number;
  readonly #node: AsyncDisposable;

  private constructor(
    root: string,
    directories: number,
    node: AsyncDisposable,
    { grpc, http }: { readonly grpc: string; readonly http: string },
  ) {
    this.#root = root;
    this.#directories = directories;
    this.#node = node;
    this.client = new GitalyClient({ addresses: `grpc://${grpc}` });
    this.http = http;
    this.url = `http://${http}/${this.repository.relativePath}`;
    this.source = join(root, "source");
  }

  static async start(directories: number): Promise<ManyFiles> {
    const root = mkdtempSync(join(tmpdir(), "bench-"));
    const source = join(root, "source");
    await git("init", "--quiet", "-b", "main", source);
    for (let directory = 0; directory < directories; directory++) {
      mkdirSync(join(source, `d${directory}`));
      for (let file = 0; file < filesInDirectory; file++) writeFileSync(join(source, `d${directory}/f${file}`), `${directory} ${file}\n`);
    }
    await git("-C", source, "add", ".");
    await git("-C", source, "commit", "--quiet", "-m", "All files");
    const node = startGitaly(join(root, "n1"));
    const scene = new ManyFiles(root, directories, node, await node.ready());
    await scene.client.repository.createRepository({ repository: scene.repository });
    await git("-C", source, "push", "--quiet", scene.url, "main");
    return scene;
  }

  /** 100 new files of 2 KiB, each in another directory if there are so many. */
  newFiles(name: string): readonly NewFile[] {
    return Array.from({ length: 100 }, (_, at) => ({
      path: `d${at % this.#directories}/${name}-${at}`,
      content: `${name} ${at}\n`.repeat(2048).slice(0, 2048),
    }));
  }

  /** How long stock git takes to get the newest commit, to commit the files and to push that, in milliseconds. */
  async commitByClone(files: readonly NewFile[]): Promise<number> {
    const work = join(this.#root, "work");
    const ms = await timed(async () => {
      await git("clone", "--quiet", "--depth", "1", this.url, work);
      for (const { path, content } of files) writeFileSync(join(work, path), content);
      await git("-C", work, "add", ".");
      await git("-C", work, "commit", "--quiet", "-m", "More");
      await git("-C", work, "push", "--quiet", "origin", "main");
    });
    rmSync(work, { recursive: true });
    // Otherwise the node's next fsync waits until the disk has all of this.
    execFileSync("sync");
    return ms;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.client.close();
    await this.#node[Symbol.asyncDispose]();
    await removeDataDirs(this.#root);
  }
}
