import type { VersionDirs } from "../directories/version-view.ts";
import { gitFailed, type ProcessGate } from "../processes/process-gate.ts";
import { readOutput } from "../processes/read-output.ts";
import { updateCommitGraphChain } from "./commit-graph.ts";

/** Options for `git gc` in a standalone repository. */
export interface GcOptions {
  /** Whether to pack everything. Otherwise `--auto` packs only if there are many loose objects or packs. */
  readonly all: boolean;
  /** Whether unreachable objects that are older than 30 minutes are deleted. Default false: other repositories may borrow them. */
  readonly prunes?: boolean;
}

/** Runs `git gc` and updates the commit-graph, at low priority. Errors: `git_failed`. */
export async function gc(gate: ProcessGate, directories: VersionDirs, { all, prunes }: GcOptions, signal: AbortSignal): Promise<void> {
  const flags = ["--quiet", prunes ? "--prune=30.minutes.ago" : "--no-prune", ...(all ? [] : ["--auto"])];
  const { exit } = await readOutput(gate, { command: "gc", flags, directories, background: true }, "", signal);
  if (exit.code !== 0) throw gitFailed("gc", exit);
  await updateCommitGraphChain(gate, directories, { rewrites: all || prunes === true }, signal);
}
