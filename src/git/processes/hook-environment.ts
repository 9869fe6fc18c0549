import { delimiter, dirname } from "node:path";
import { configEnvironment, type GitDirectories, objectEnvironment } from "./git-environment.ts";
import { searchPath } from "./git-program.ts";

/** The repository as a hook sees it. */
export interface HookDirectories extends Partial<GitDirectories> {
  readonly gitDir: string;
  /** Absent if the hook has full access to the repository. Otherwise git reads the objects here and refuses to update refs. */
  readonly objectDir?: string;
  /** Paths of this repository on other nodes. A fetch from one of them reads `gitDir` instead. */
  readonly aliases?: readonly string[];
}

/** An operator's hook program to run for a push. */
export interface HookInvocation {
  /** An absolute path. */
  readonly file: string;
  readonly args: readonly string[];
  readonly directories: HookDirectories;
  /** Environment variables that describe the push. */
  readonly variables: Readonly<Record<string, string>>;
  readonly onStderr?: (chunk: Uint8Array) => void;
}

/** What hooks get from the node's own environment. Secrets of the node are not among it. */
const inherited = ["HOME", "LANG", "LC_ALL", "TZ", "http_proxy", "https_proxy", "HTTP_PROXY", "HTTPS_PROXY", "no_proxy", "NO_PROXY"];

/** The complete environment of a hook. It finds the node's own git before any other. */
export function hookEnvironment({ directories, variables }: HookInvocation, gitPath: string): Record<string, string> {
  const { gitDir, objectDir, alternates, aliases = [] } = directories;
  const env: Record<string, string> = {};
  for (const name of inherited) {
    const value = process.env[name];
    if (value !== undefined) env[name] = value;
  }
  return {
    ...env,
    PATH: [dirname(gitPath), searchPath()].join(delimiter),
    ...variables,
    ...(aliases.length > 0 && configEnvironment({ [`url.${gitDir}.insteadOf`]: aliases })),
    GIT_DIR: gitDir,
    // Git names the quarantine of a push in the last variable, and moves no refs while that is set.
    ...(objectDir === undefined ? {} : { ...objectEnvironment({ objectDir, alternates }), GIT_QUARANTINE_PATH: objectDir }),
  };
}
