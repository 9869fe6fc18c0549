import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { runProgram } from "../base/run-program.ts";

const environment: NodeJS.ProcessEnv = {
  PATH: process.env["PATH"],
  HOME: "/nonexistent",
  GIT_CONFIG_NOSYSTEM: "1",
  // Not /dev/null: if root changes the global configuration, git puts a file in its place.
  GIT_CONFIG_GLOBAL: "/nonexistent/gitconfig",
  GIT_TERMINAL_PROMPT: "0",
  LC_ALL: "C",
  GIT_AUTHOR_NAME: "Author",
  GIT_AUTHOR_EMAIL: "author@example.com",
  GIT_COMMITTER_NAME: "Committer",
  GIT_COMMITTER_EMAIL: "committer@example.com",
  GIT_AUTHOR_DATE: "1700000000 +0000",
  GIT_COMMITTER_DATE: "1700000000 +0000",
};

export interface GitRun {
  readonly code: number;
  readonly stdout: string;
  readonly stderr: string;
}

/** A work tree of stock git in its own directory, which is removed when disposed. */
export class TempRepo implements AsyncDisposable {
  readonly dir: string;

  private constructor(dir: string) {
    this.dir = dir;
  }

  /** Runs `git init` with the branch `main`. With `init: false`, the directory stays empty. */
  static async create(options: { objectFormat?: "sha1" | "sha256"; init?: boolean } = {}): Promise<TempRepo> {
    const repo = new TempRepo(await mkdtemp(join(tmpdir(), "gitaly-test-repo-")));
    if (options.init !== false) await repo.git("init", "-q", "-b", "main", `--object-format=${options.objectFormat ?? "sha1"}`, ".");
    return repo;
  }

  /** Runs stock git in this directory and returns its stdout without the last line end. Throws if git fails. */
  async git(...args: string[]): Promise<string> {
    const { code, stdout, stderr } = await this.tryGit(...args);
    if (code !== 0) throw new Error(`git ${args.join(" ")} exited with ${code}: ${stderr}`);
    return stdout.replace(/\n$/, "");
  }

  /** Runs stock git and returns its exit status and output, even if it fails. */
  async tryGit(...args: string[]): Promise<GitRun> {
    const { code, stdout, stderr } = await runProgram("git", args, { cwd: this.dir, env: environment });
    return { code, stdout: stdout.toString("latin1"), stderr: stderr.toString("latin1") };
  }

  /** Sets refs whose names need not be UTF-8, one character per byte. Node can pass no such argument. */
  async setRefs(oids: Readonly<Record<string, string>>): Promise<void> {
    const lines = Object.entries(oids).map(([name, oid]) => `update ${name} ${oid}\n`);
    const input = Buffer.from(lines.join(""), "latin1");
    const { code, stderr } = await runProgram("git", ["update-ref", "--stdin"], { cwd: this.dir, env: environment, input });
    if (code !== 0) throw new Error(`git update-ref exited with ${code}: ${stderr}`);
  }

  /** Writes a file, commits it and returns the commit's id. */
  async commit(name: string, content: string | Uint8Array, message = `Change ${name}`): Promise<string> {
    await writeFile(join(this.dir, name), content);
    await this.git("add", "--", name);
    await this.git("-c", "maintenance.auto=false", "commit", "-q", "-m", message);
    return await this.git("rev-parse", "HEAD");
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await rm(this.dir, { recursive: true, force: true });
  }
}
