import { join } from "node:path";
import { CodedError } from "../../base/index.ts";
import type { LocalPack } from "../../refs/index.ts";
import type { VersionDirs, VersionView } from "../directories/version-view.ts";
import { gitFailed, type ProcessGate } from "../processes/process-gate.ts";
import { readOutput } from "../processes/read-output.ts";
import { joinLines } from "../protocol/join-packets.ts";
import { countPackedObjects } from "./index-ids.ts";

/**
 * Whether the repository's packs hold the history of `tips` and nothing else. Costs little if they have a bitmap. Errors: `git_failed`, also
 * if an object of that history is missing.
 */
export async function holdsExactly(gate: ProcessGate, view: VersionView, tips: ReadonlySet<string>, signal: AbortSignal): Promise<boolean> {
  const directories = await view.snapshot(signal);
  const packed = await countPackedObjects(join(directories.objectDir, "pack"), view.objectFormat);
  if (packed === 0 || tips.size === 0) return packed === 0 && tips.size === 0;
  if ((await measureHistory(gate, "--count", directories, tips, signal)) !== packed) return false;
  // Git counts objects that it never looks up: blobs outside the bitmap, and commits in the commit-graph. To measure them it must find
  // each one in a pack. A subset of the packed objects that is as large as the whole set is that set.
  await measureHistory(gate, "--disk-usage", directories, tips, signal);
  return true;
}

/** How many bytes the history of `tips` takes in the repository's packs. Costs little if they have a bitmap. Errors: `git_failed`. */
export async function historyBytes(gate: ProcessGate, view: VersionView, tips: ReadonlySet<string>, signal: AbortSignal): Promise<number> {
  return await measureHistory(gate, "--disk-usage", await view.snapshot(signal), tips, signal);
}

async function measureHistory(
  gate: ProcessGate,
  measure: "--count" | "--disk-usage",
  directories: VersionDirs,
  tips: ReadonlySet<string>,
  signal: AbortSignal,
): Promise<number> {
  const flags = ["--objects", measure, "--use-bitmap-index", "--stdin"];
  const { text, exit } = await readOutput(gate, { command: "rev-list", flags, directories }, await joinLines(tips), signal);
  if (exit.code !== 0) throw gitFailed("rev-list", exit);
  return Number(text);
}

/** Writes a pack with the history of `tips`, and nothing else, into a directory. Undefined without tips. Errors: `git_failed`. */
export async function packHistory(
  gate: ProcessGate,
  view: VersionView,
  tips: ReadonlySet<string>,
  dir: string,
  signal: AbortSignal,
): Promise<LocalPack | undefined> {
  if (tips.size === 0) return undefined;
  const directories = await view.snapshot(signal);
  const flags = ["--revs", "--delta-base-offset", "--quiet"];
  const invocation = { command: "pack-objects", flags, operands: { path: join(dir, "pack") }, directories } as const;
  const { text, exit } = await readOutput(gate, invocation, await joinLines(tips), signal);
  if (exit.code !== 0) throw gitFailed("pack-objects", exit);
  const name = /^[0-9a-f]{40,64}$/.exec(text.trim())?.[0];
  if (name === undefined) throw new CodedError("git_failed", "git did not name the pack that it wrote");
  const base = join(dir, `pack-${name}`);
  return { packFile: `${base}.pack`, indexFile: `${base}.idx`, objectCount: await countPackedObjects(dir, view.objectFormat) };
}

/** Runs `git fsck --full` and returns its findings, one per line. Empty if there are none. */
export async function fsck(
  gate: ProcessGate,
  view: VersionView,
  config: Readonly<Record<string, string>>,
  signal: AbortSignal,
): Promise<string> {
  const directories = await view.snapshot(signal, { withRefs: true });
  const flags = ["--full", "--no-dangling", "--no-progress"];
  const { text, exit } = await readOutput(gate, { command: "fsck", flags, directories, config }, "", signal);
  if (exit.code === undefined) throw gitFailed("fsck", exit);
  return exit.code === 0 || isDateOverflowInGraph(exit.code, exit.stderr) ? "" : `${text}${exit.stderr}`;
}

/** A commit-graph keeps 34 bits of a date. For a later date, git fails to verify the graph that it has written, and exits with 16. */
function isDateOverflowInGraph(exitCode: number, stderr: string): boolean {
  const mismatches = [...stderr.matchAll(/^commit date for commit \w+ in commit-graph is (\d+) != (\d+)$/gm)];
  const isTruncated = mismatches.every(([, stored = "", date = ""]) => BigInt(stored) === BigInt.asUintN(34, BigInt(date)));
  return exitCode === 16 && mismatches.length > 0 && isTruncated;
}
