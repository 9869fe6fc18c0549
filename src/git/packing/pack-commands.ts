import { basename, join } from "node:path";
import { makeDir } from "../../base/index.ts";
import type { LocalPack, ObjectFormat } from "../../refs/index.ts";
import type { GitCommand } from "../processes/command-table.ts";
import type { GitDirectories } from "../processes/git-environment.ts";
import { gitFailed, type ProcessGate } from "../processes/process-gate.ts";
import { readOutput } from "../processes/read-output.ts";
import { joinLines } from "../protocol/join-packets.ts";
import { packedFiles } from "./packed-files.ts";

/** `low` leaves the CPU to other processes. */
export type Priority = "normal" | "low";

/** Where and how the git commands of one packing job run. */
export interface PackingJob {
  readonly gate: ProcessGate;
  readonly directories: GitDirectories;
  /** Where new packs go. */
  readonly packDir: string;
  readonly priority: Priority;
  readonly signal: AbortSignal;
}

/** A job that reads the objects of `source`, and writes into an object directory of its own in `dir`. */
export async function startJob(
  gate: ProcessGate,
  source: GitDirectories,
  dir: string,
  priority: Priority,
  signal: AbortSignal,
): Promise<PackingJob> {
  const objectDir = join(dir, "objects");
  const packDir = join(objectDir, "pack");
  await makeDir(packDir);
  return { gate, directories: { gitDir: source.gitDir, objectDir, alternates: [source.objectDir] }, packDir, priority, signal };
}

/** Runs a command with these lines as its input, and returns its output. Errors: `git_failed`. */
export async function runGit(
  { gate, directories, priority, signal }: PackingJob,
  command: GitCommand,
  flags: readonly string[],
  lines: Iterable<string>,
  path?: string,
): Promise<string> {
  const invocation = { command, flags, directories, operands: { path }, background: priority === "low" };
  const { text, exit } = await readOutput(gate, invocation, await joinLines(lines), signal);
  if (exit.code !== 0) throw gitFailed(command, exit);
  return text;
}

/** Runs `git pack-objects`. Undefined if there was nothing to pack. Errors: `git_failed`. */
export async function packObjects(job: PackingJob, flags: readonly string[], lines: Iterable<string>): Promise<LocalPack | undefined> {
  const prefix = join(job.packDir, "pack");
  const name = (await runGit(job, "pack-objects", [...flags, "--delta-base-offset", "--non-empty", "--quiet"], lines, prefix)).trim();
  return name === "" ? undefined : await packedFiles(`${prefix}-${name}`);
}

/** The number of objects in the history of `tips`. Costs little with a bitmap. Errors: `git_failed`. */
export async function countHistory(job: PackingJob, tips: Iterable<string>): Promise<number> {
  return Number(await runGit(job, "rev-list", ["--objects", "--count", "--use-bitmap-index", "--stdin"], tips));
}

/** The flags that omit the objects of these packs. Git looks for them in the job's own object directory, not in its alternates. */
export function omitting(packs: readonly Pick<LocalPack, "packFile">[]): readonly string[] {
  return packs.map(({ packFile }) => `--keep-pack=${basename(packFile)}`);
}

/** The revisions for the history of `tips` without that of `excluded`. */
export function* range(tips: Iterable<string>, excluded: Iterable<string>): Iterable<string> {
  yield* tips;
  for (const oid of excluded) yield `^${oid}`;
}

/** Writes the index of a complete pack beside it, and returns the index's path. `packFile` ends in ".pack". Errors: `git_failed`. */
export async function indexPackFile(gate: ProcessGate, packFile: string, objectFormat: ObjectFormat, signal: AbortSignal): Promise<string> {
  const flags = ["--no-rev-index", `--object-format=${objectFormat}`];
  const { exit } = await readOutput(gate, { command: "index-pack", flags, operands: { path: packFile } }, "", signal);
  if (exit.code !== 0) throw gitFailed("index-pack", exit);
  return packFile.replace(/\.pack$/, ".idx");
}
