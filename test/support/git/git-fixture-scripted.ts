import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Git } from "../../../src/git/index.ts";
import { startGit } from "./git-fixture-start.ts";

/** A `Git` that runs a line of shell in place of one git command. The arguments are in "$@". */
export async function scriptedGit(command: string, line: string): Promise<{ readonly git: Git } & AsyncDisposable> {
  const dir = await mkdtemp(join(tmpdir(), "gitaly-test-scripted-"));
  const binPath = join(dir, "git");
  await writeFile(binPath, `#!/bin/sh\ncase "$1" in\n  ${command}) ${line} ;;\n  *) exec git "$@" ;;\nesac\n`, { mode: 0o755 });
  const git = await startGit({ binPath });
  return {
    git,
    [Symbol.asyncDispose]: async () => {
      await git[Symbol.asyncDispose]();
      await rm(dir, { recursive: true, force: true });
    },
  };
}
