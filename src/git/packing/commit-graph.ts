import { readdir, rm } from "node:fs/promises";
import { join } from "node:path";
import type { VersionDirs } from "../directories/version-view.ts";
import { alternatesFile } from "../objects/alternates.ts";
import { readCommitGraphInfo } from "../objects/commit-graph-info.ts";
import { gitFailed, type ProcessGate } from "../processes/process-gate.ts";
import { readOutput } from "../processes/read-output.ts";
import { type PackingJob, runGit } from "./pack-commands.ts";
import { exists } from "./packed-files.ts";

/** Git parses the commits of a smaller repository faster than it opens a commit-graph. */
export const minObjectsForGraph = 2000;

const writeFlags = ["write", "--changed-paths", "--no-progress"];

/**
 * Writes a commit-graph with changed-path Bloom filters for the history of `tips` into the job's object directory. Git takes over the
 * filters of a graph in the alternates. Undefined if there is no commit. Errors: `git_failed`.
 */
export async function writeCommitGraph(job: PackingJob, tips: Iterable<string>): Promise<string | undefined> {
  await runGit(job, "commit-graph", [...writeFlags, "--stdin-commits"], tips);
  const file = join(job.directories.objectDir, "info", "commit-graph");
  return (await exists(file)) ? file : undefined;
}

/**
 * Updates the commit-graph of a standalone repository at low priority: with one more layer for the new commits, or with `rewrites` as a
 * whole. Errors: `git_failed`.
 */
export async function updateCommitGraphChain(
  gate: ProcessGate,
  directories: VersionDirs,
  { rewrites }: { readonly rewrites: boolean },
  signal: AbortSignal,
): Promise<void> {
  const files = await graphFiles(directories.objectDir);
  const versions = await Promise.all(files.map(async (file) => (await readCommitGraphInfo(file))?.filterVersion));
  // Git before 2.46 would copy filters of another version, and declare them version 1.
  if (versions.some((version) => version !== undefined && version !== 1)) {
    for (const name of ["commit-graph", "commit-graphs"])
      await rm(join(directories.objectDir, "info", name), { recursive: true, force: true });
  }
  // A layer on top of an alternate's graph would become unreadable when that graph is rewritten.
  const appends = !rewrites && versions.every((version) => version === 1) && !(await exists(alternatesFile(directories.objectDir)));
  const flags = [...writeFlags, "--reachable", appends ? "--split" : "--split=replace"];
  const { exit } = await readOutput(gate, { command: "commit-graph", flags, directories, background: true }, "", signal);
  if (exit.code !== 0) throw gitFailed("commit-graph", exit);
}

/** The single file and the layers of a chain, as far as they exist. */
async function graphFiles(objectDir: string): Promise<readonly string[]> {
  const single = join(objectDir, "info", "commit-graph");
  const chainDir = join(objectDir, "info", "commit-graphs");
  const names = (await exists(chainDir)) ? await readdir(chainDir) : [];
  const layers = names.filter((name) => name.endsWith(".graph")).map((name) => join(chainDir, name));
  return (await exists(single)) ? [single, ...layers] : layers;
}
