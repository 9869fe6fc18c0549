import { statSync } from "node:fs";
import { CodedError } from "../../base/index.ts";
import type { GitProgram } from "./git-program.ts";
import { gitFailed, type ProcessGate } from "./process-gate.ts";

const minVersion = [2, 39] as const;

/** The git program's version, for example "2.39.5". Errors: `bad_config` if git does not run or is too old. */
export async function readGitVersion(gate: ProcessGate, binPath: string, signal: AbortSignal): Promise<string> {
  await using child = await gate.start({ command: "version", flags: [] }, signal);
  child.stdin.end();
  let text = "";
  for await (const chunk of child.stdout.iterator({ destroyOnReturn: false }) as AsyncIterable<Buffer>) {
    if (text.length < 1000) text += chunk.toString("latin1");
  }
  const exit = await child.exited;
  signal.throwIfAborted();
  const version = exit.code === 0 ? /^git version (\d+\.\d+(?:\.\d+)*)/.exec(text)?.[1] : undefined;
  if (version === undefined) {
    throw new CodedError("bad_config", "git does not run; see [git] bin_path", { binPath }, { cause: gitFailed("version", exit) });
  }
  if (!isAtLeast(version, minVersion)) {
    throw new CodedError("bad_config", "git is too old; version 2.39 or newer is needed", { binPath, version });
  }
  return version;
}

/** Returns a check of the git program of a running node, see `Git.checkProgram`. `started` is the version that it has just reported. */
export function programCheck(
  gate: ProcessGate,
  program: GitProgram,
  binPath: string,
  started: string,
): (signal: AbortSignal, mustRun: boolean) => Promise<string> {
  const stampNow = () => {
    const { dev, ino, size, ctimeMs } = statSync(program.path);
    return [dev, ino, size, ctimeMs].join(":");
  };
  let known = { stamp: stampNow(), version: started };
  const [major = 0, minor = 0] = started.split(".").map(Number);
  return async (signal, mustRun) => {
    const stamp = stampNow();
    if (mustRun || stamp !== known.stamp) known = { stamp, version: await readGitVersion(gate, binPath, signal) };
    // The node chose git's flags at its start.
    if (isAtLeast(known.version, [major, minor])) return known.version;
    throw new CodedError("bad_config", `git was downgraded from ${started} to ${known.version}; restart the node`, { binPath });
  };
}

/** Whether `version` is at least the given one. */
export function isAtLeast(version: string, [wantedMajor, wantedMinor]: readonly [number, number]): boolean {
  const [major = 0, minor = 0] = version.split(".").map(Number);
  return major > wantedMajor || (major === wantedMajor && minor >= wantedMinor);
}
