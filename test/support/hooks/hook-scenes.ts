import { chmod, mkdir, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import type { Caller } from "../../../src/base/index.ts";
import type { HooksOptions } from "../../../src/hooks/index.ts";
import type { RepositoriesUnderTest } from "../repository/repository-scenes.ts";

/** Repositories with server hooks. */
export interface HookedRepositories extends RepositoriesUnderTest {
  /** The directory with the hooks of all repositories. */
  readonly commonDir: string;
  /** The directory with the hooks of one repository. */
  ownDir(relativePath: string): string;
  /** Has everything that outlives the process. */
  readonly dir: string;
  /** Stops the node and leaves its files. */
  stop(): Promise<void>;
}

/** Starts a node; one that takes the place of `after`, which has stopped, with its repositories. */
export type StartHooked = (options?: Partial<HooksOptions>, after?: HookedRepositories) => Promise<HookedRepositories>;

/** Who pushes in the tests of hooks. */
export const pusher: Caller = {
  user: "ann",
  glId: "user-7",
  glRepository: "project-3",
  glProjectPath: "group/project",
  protocol: "http",
};

/** Writes a shell script as a hook. */
export async function writeHook(dir: string, name: string, script: string, mode = 0o755, shell = "/bin/sh"): Promise<void> {
  const file = join(dir, name);
  await mkdir(dirname(file), { recursive: true });
  await writeFile(file, `#!${shell}\n${script}\n`);
  await chmod(file, mode);
}
