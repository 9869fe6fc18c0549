import { readdir } from "node:fs/promises";
import { basename, join } from "node:path";
import { CodedError, makeDir } from "../../base/index.ts";
import type { LocalPack, ObjectFormat } from "../../refs/index.ts";
import { countPackedObjects } from "../objects/count-packed.ts";
import { commonIds } from "../objects/index-ids.ts";
import type { GitCommand } from "../processes/command-table.ts";
import type { GitDirectories } from "../processes/git-environment.ts";
import { gitFailed, type ProcessGate } from "../processes/process-gate.ts";
import { readOutput } from "../processes/read-output.ts";
import type { RepositorySnapshot } from "../repository-view.ts";
import { packedFiles } from "./packed-files.ts";

/** The directories of packs to replace. */
export interface PacksToReplace extends RepositorySnapshot {
  readonly objectFormat: ObjectFormat;
  /** The number of distinct objects in the packs. Needed only if a pack has duplicates; else they are counted. */
  readonly objectCount?: number;
}

/** The result of a full repack. */
export interface Repacked {
  /** What the refs reach, with a bitmap. Undefined if there is nothing. */
  readonly reachable: LocalPack | undefined;
  /** Everything else. Undefined if there is nothing else. */
  readonly unreachable: LocalPack | undefined;
  /** Undefined if the repository is too small to benefit from one. */
  readonly commitGraphFile: string | undefined;
}

/** The result of a repack, and the old packs whose unreachable objects must stay. */
export interface RecentObjects {
  readonly reachable: LocalPack | undefined;
  readonly unreachable: LocalPack;
  readonly recentIndexes: readonly string[];
}

/** Git parses the commits of a smaller repository faster than it opens a commit-graph. */
const minObjectsForGraph = 2000;

/** `low` leaves the CPU to other processes. */
export type Priority = "normal" | "low";

/** Packs objects, by default at low priority. Neither memory nor threads grow with the repository. */
export class Packer {
  readonly #gate: ProcessGate;

  constructor(gate: ProcessGate) {
    this.#gate = gate;
  }

  /**
   * Packs the objects of all packs in `snapshot.objectDir` into one. That directory needs no other packs, so history may be missing. Writes
   * into `dir`, an empty private directory on the same disk. Errors: `git_failed`.
   */
  async merge(snapshot: PacksToReplace, dir: string, signal: AbortSignal, priority: Priority = "low"): Promise<LocalPack> {
    const packDir = await preparePackDir(dir);
    const directories = { ...snapshot, objectDir: join(dir, "objects"), alternates: [snapshot.objectDir] };
    const names = await packNames(snapshot.objectDir);
    const name = await this.#pack(["--stdin-packs"], names, packDir, directories, signal, priority);
    const merged = await packedFiles(join(packDir, `pack-${name}`));
    await checkCount(snapshot, merged.objectCount);
    return merged;
  }

  /** Repacks everything in `snapshot` into `dir`, an empty private directory on the same disk. Errors: `git_failed`. */
  async repack(snapshot: PacksToReplace, dir: string, signal: AbortSignal): Promise<Repacked> {
    const packDir = await preparePackDir(dir);
    const directories = { ...snapshot, objectDir: join(dir, "objects"), alternates: [snapshot.objectDir] };
    const name = await this.#pack(["--all", "--write-bitmap-index"], [], packDir, directories, signal);
    const reachable = name === "" ? undefined : await packedFiles(join(packDir, `pack-${name}`));
    const excluded = name === "" ? [] : [`^pack-${name}.pack`];
    const rest = [...(await packNames(snapshot.objectDir)).filter((old) => old !== `pack-${name}.pack`), ...excluded];
    const restName = await this.#pack(["--stdin-packs"], rest, packDir, directories, signal);
    const unreachable = restName === "" ? undefined : await packedFiles(join(packDir, `pack-${restName}`));
    await checkCount(snapshot, (reachable?.objectCount ?? 0) + (unreachable?.objectCount ?? 0));
    if (reachable === undefined || reachable.objectCount < minObjectsForGraph) {
      return { reachable, unreachable, commitGraphFile: undefined };
    }
    await this.#run("commit-graph", ["write", "--reachable", "--changed-paths", "--no-progress"], { directories }, signal);
    return { reachable, unreachable, commitGraphFile: join(directories.objectDir, "info", "commit-graph") };
  }

  /**
   * Packs the unreachable objects of the recent packs, with all unreachable objects that they lead to. Undefined if there are none. `dir` is
   * where `repack` wrote. Errors: `git_failed`, also if one of them names a missing object.
   */
  async packRecent(snapshot: PacksToReplace, recent: RecentObjects, dir: string, signal: AbortSignal): Promise<LocalPack | undefined> {
    const { reachable, unreachable, recentIndexes } = recent;
    const tips = [...(await commonIds(unreachable.indexFile, recentIndexes, snapshot.objectFormat))];
    if (tips.length === 0) return undefined;
    const packDir = await preparePackDir(dir);
    const directories = { ...snapshot, objectDir: join(dir, "objects"), alternates: [snapshot.objectDir] };
    const flags = ["--revs", ...(reachable ? [`--keep-pack=${basename(reachable.packFile)}`] : [])];
    const pack = await packedFiles(join(packDir, `pack-${await this.#pack(flags, tips, packDir, directories, signal)}`));
    const packed = await commonIds(pack.indexFile, recentIndexes, snapshot.objectFormat);
    if (!tips.every((oid) => packed.has(oid))) throw new CodedError("git_failed", "git did not pack every object");
    return pack;
  }

  /** The checksum in the new pack's name; "" if there was nothing to pack. */
  async #pack(
    flags: readonly string[],
    input: readonly string[],
    packDir: string,
    directories: GitDirectories,
    signal: AbortSignal,
    priority: Priority = "low",
  ): Promise<string> {
    const all = [...flags, "--delta-base-offset", "--non-empty", "--quiet"];
    const lines = input.map((line) => `${line}\n`).join("");
    return (await this.#run("pack-objects", all, { directories, path: join(packDir, "pack"), input: lines, priority }, signal)).trim();
  }

  async #run(
    command: GitCommand,
    flags: readonly string[],
    {
      input = "",
      priority = "low",
      path,
      directories,
    }: { readonly directories: GitDirectories; readonly path?: string; readonly input?: string; readonly priority?: Priority },
    signal: AbortSignal,
  ): Promise<string> {
    const { text, exit } = await readOutput(
      this.#gate,
      { command, flags, directories, operands: { path }, background: priority === "low" },
      input,
      signal,
    );
    if (exit.code !== 0) throw gitFailed(command, exit);
    return text;
  }
}

/** The old packs are dropped afterwards, so verify that git has omitted no object. */
async function checkCount({ objectDir, objectFormat, objectCount }: PacksToReplace, packed: number): Promise<void> {
  const expected = objectCount ?? (await countPackedObjects(join(objectDir, "pack"), objectFormat));
  if (packed !== expected) throw new CodedError("git_failed", "git did not pack every object", { expected, packed });
}

async function preparePackDir(dir: string): Promise<string> {
  const packDir = join(dir, "objects", "pack");
  await makeDir(packDir);
  return packDir;
}

async function packNames(objectDir: string): Promise<string[]> {
  return (await readdir(join(objectDir, "pack"))).filter((name) => name.endsWith(".pack"));
}
