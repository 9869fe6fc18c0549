import { spawnSync } from "node:child_process";
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type GitResult, runGit } from "../git/stock-git.ts";

/** The reason why git-lfs cannot run on this machine; undefined if it can. */
export function gitLfsMissing(): string | undefined {
  return spawnSync("git-lfs", ["version"]).status === 0 ? undefined : "git-lfs is not installed";
}

/** A user of git with git-lfs, whose name reaches servers as credentials. */
export class GitLfsUser {
  readonly #env: Record<string, string>;

  /** `home` is created. `settings` are further lines of the user's configuration. */
  constructor(home: string, name: string, settings: readonly string[] = []) {
    mkdirSync(home, { recursive: true });
    const config = join(home, "gitconfig");
    const lines = [
      '[filter "lfs"]',
      "clean = git-lfs clean -- %f",
      "smudge = git-lfs smudge -- %f",
      "process = git-lfs filter-process",
      "required = true",
      "[credential]",
      `helper = "!printf 'username=%s\\\\npassword=any\\\\n' ${name} #"`,
      ...settings,
    ];
    writeFileSync(config, `${lines.join("\n")}\n`);
    this.#env = { HOME: home, GIT_CONFIG_GLOBAL: config };
  }

  /** Runs git to its end. */
  run(
    dir: string,
    args: readonly string[],
    options: { readonly signal?: AbortSignal; readonly env?: Record<string, string> } = {},
  ): Promise<GitResult> {
    return runGit(["-C", dir, ...args], { ...options, env: { ...this.#env, ...options.env } });
  }

  /** Like `run`, but throws if git fails. Returns its output. */
  async git(dir: string, ...args: string[]): Promise<string> {
    const result = await this.run(dir, args);
    if (result.code !== 0) throw new Error(`git ${args.join(" ")} failed with ${result.code}: ${result.stderr}${result.stdout}`);
    return result.stdout;
  }

  /** Creates a repository in which git-lfs keeps all `*.bin` files, with the remote `origin`. */
  async init(dir: string, url: string): Promise<void> {
    mkdirSync(dir, { recursive: true });
    await this.git(dir, "init", "--quiet", "--object-format=sha1", "--initial-branch=main");
    await this.git(dir, "lfs", "install", "--local");
    await this.git(dir, "lfs", "track", "*.bin");
    await this.git(dir, "remote", "add", "origin", url);
  }

  /** Commits a file. */
  async commit(dir: string, name: string, content: Uint8Array): Promise<void> {
    writeFileSync(join(dir, name), content);
    await this.git(dir, "add", ".");
    await this.git(dir, "commit", "--quiet", "-m", name);
  }
}
