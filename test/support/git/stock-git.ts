import { runProgram } from "../base/run-program.ts";

/** The environment of a user without any configuration. */
const cleanEnv: Record<string, string | undefined> = {
  PATH: process.env["PATH"],
  HOME: "/nonexistent",
  LANG: "C",
  GIT_CONFIG_NOSYSTEM: "1",
  // Not /dev/null: if root changes the global configuration, git puts a file in its place.
  GIT_CONFIG_GLOBAL: "/nonexistent/gitconfig",
  GIT_TERMINAL_PROMPT: "0",
  GIT_AUTHOR_NAME: "A U Thor",
  GIT_AUTHOR_EMAIL: "author@example.com",
  GIT_COMMITTER_NAME: "C O Mitter",
  GIT_COMMITTER_EMAIL: "committer@example.com",
};

export interface GitResult {
  readonly code: number;
  readonly stdout: string;
  readonly stderr: string;
}

/** Runs the stock git client to its end and returns its exit status. */
export async function runGit(
  args: readonly string[],
  options: { cwd?: string; env?: Record<string, string>; signal?: AbortSignal; input?: Uint8Array } = {},
): Promise<GitResult> {
  const { code, stdout, stderr } = await runProgram("git", args, { ...options, env: { ...cleanEnv, ...options.env } });
  return { code, stdout: stdout.toString(), stderr: stderr.toString() };
}

/** Like `runGit`, but throws if git fails. Returns its output. */
export async function git(...args: string[]): Promise<string> {
  const result = await runGit(args);
  if (result.code !== 0) throw new Error(`git ${args.join(" ")} failed with ${result.code}: ${result.stderr}`);
  return result.stdout;
}
