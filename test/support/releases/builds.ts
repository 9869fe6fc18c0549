import { execFile } from "node:child_process";
import { existsSync } from "node:fs";
import { mkdir, rm, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { promisify } from "node:util";
import { packageRoot } from "../../../src/base/index.ts";
import { tempDir } from "../base/temp-dir.ts";
import { environmentWith, type GitalyProcess, startGitaly } from "../server/gitaly-process.ts";

const run = promisify(execFile);

type Env = Readonly<Record<string, string>>;

/** Every release, oldest first, with the newest record format that it reads. */
export const releases = [
  { commit: "8a084eb4", recordFormat: 1 },
  { commit: "bdc00960", recordFormat: 4 },
  { commit: "a27ca8c1", recordFormat: 7 },
] as const;

/** The `gitaly` command of one built source tree. */
export class Build {
  readonly root: string;
  readonly #executable: string;

  constructor(root: string) {
    this.root = root;
    this.#executable = join(root, "cmd", "gitaly", "gitaly.js");
  }

  /** Starts a node, like `startGitaly`. */
  serve(dataDir: string, args: readonly string[] = [], env: Env = {}): GitalyProcess {
    // The shell replaces the script of the working tree, its second argument, with that of this build.
    return startGitaly(dataDir, args, env, ["sh", "-c", 'node=$1; shift 2; exec "$node" "$0" "$@"', this.#executable]);
  }

  /** Runs a command with `--json` and parses its output. Rejects with its stderr if it fails. */
  async json<T>(args: readonly string[], env: Env = {}): Promise<T> {
    const { stdout } = await run(process.execPath, [this.#executable, ...args, "--json"], { env: environmentWith(env) });
    return JSON.parse(stdout) as T;
  }
}

/** The build of the working tree. */
export const currentBuild = new Build(packageRoot);

/** Builds a commit of this repository with its own lockfile, once. `TEST_RELEASES` names another directory for the builds. */
export async function releaseBuild(commit: string): Promise<Build> {
  const root = join(process.env["TEST_RELEASES"] ?? join(packageRoot, "node_modules", ".cache", "gitaly-gossip", "releases"), commit);
  const marker = join(root, "READY");
  if (!existsSync(marker)) {
    // TypeScript cannot emit the declarations of a project below a node_modules directory.
    await using scratch = await tempDir();
    const [archive, tree] = [join(scratch.path, "source.tar"), join(scratch.path, commit)];
    await mkdir(tree);
    await run("git", ["-C", packageRoot, "archive", "--output", archive, commit]);
    await run("tar", ["-xf", archive, "-C", tree]);
    await run(process.execPath, [join(tree, ".ci", "ensure.mjs")]);
    await rm(root, { recursive: true, force: true });
    await mkdir(dirname(root), { recursive: true });
    await run("mv", [tree, root]);
    await writeFile(marker, "");
  }
  return new Build(root);
}
