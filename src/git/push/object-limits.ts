import { type LocalPack, oidLength } from "../../refs/index.ts";
import type { VersionView } from "../directories/version-view.ts";
import { Catfile, type GitObject, type ObjectInfo } from "../objects/catfile.ts";
import { readSmallPack } from "../objects/small-pack.ts";
import { maxDirectories, maxTreeDepth, type ReadTrees, type TreeDepths } from "../objects/tree-depths.ts";
import type { GitDirectories } from "../processes/git-environment.ts";
import { gitFailed, type ProcessGate } from "../processes/process-gate.ts";
import type { Strictness } from "./fsck-flags.ts";
import type { TipsDeps } from "./tips.ts";
import { BadPack } from "./unpack-problem.ts";

/** The node parses objects of these types in memory. A tree of this size has about 700,000 entries. */
const maxBytesByType: Partial<Record<GitObject["type"], number>> = { commit: 16 * 1024 ** 2, tag: 16 * 1024 ** 2, tree: 32 * 1024 ** 2 };
/** The trees of so many commits are walked together. */
const commitsPerWalk = 256;

export interface ObjectLimitsDeps extends TipsDeps {
  readonly treeDepths: TreeDepths;
  /** The operator's limit for objects of any type. */
  readonly maxNewObjectBytes?: number | undefined;
}

/** New objects in a quarantine. */
interface NewObjects {
  readonly directories: GitDirectories;
  readonly pack: LocalPack;
  readonly checks: Strictness;
  /** Whether a child of the caller holds a permit. Further children then take none, or all permits could be held by callers that wait. */
  readonly holdsPermit?: boolean;
}

/** Checks the sizes of new objects and the depth of their trees. A small pack needs no child. Errors: `BadPack`, `git_failed`, the signal's reason. */
export async function checkObjectLimits(view: VersionView, pushed: NewObjects, deps: ObjectLimitsDeps, signal: AbortSignal): Promise<void> {
  const { directories, pack } = pushed;
  const isStrict = pushed.checks === "strict";
  // No object that this decodes can exceed the limit of its type.
  const small = isStrict ? await readSmallPack(pack, view.objectFormat) : undefined;
  const mustList = deps.maxNewObjectBytes !== undefined || (isStrict && !small);
  const listed = mustList ? await checkSizes(view, pushed, deps, signal) : Buffer.alloc(0);
  if (!isStrict) return;
  const hashBytes = oidLength(view.objectFormat) / 2;
  if (small) {
    const read: ReadTrees = async (oids, visit) => {
      for (const oid of oids) {
        const object = small.get(oid);
        if (object?.type === "tree") await visit(oid, object.content);
      }
      const stored = oids.filter((oid) => !small.has(oid));
      if (stored.length > 0) await deps.pool.with(view, signal, (catfile) => readTrees(catfile, signal)(stored, visit));
    };
    const roots = [...small.values()].flatMap(({ type, content }) => (type === "tree" ? [] : rootTreeOf(content)));
    return await checkDepths(roots, hashBytes, read, deps.treeDepths);
  }
  await using catfile = await Catfile.start(deps.gate, directories, signal, { longLived: pushed.holdsPermit === true });
  for (let at = 0; at < listed.length; at += commitsPerWalk * hashBytes) {
    const oids = listed.toString("hex", at, at + commitsPerWalk * hashBytes).match(new RegExp(`.{${2 * hashBytes}}`, "g")) ?? [];
    const roots: string[] = [];
    await readEach(catfile, oids, ({ content }) => void roots.push(...rootTreeOf(content)), signal);
    await checkDepths(roots, hashBytes, readTrees(catfile, signal), deps.treeDepths);
  }
}

/** Returns the binary ids of the commits and tags. Objects that the repository has already pass: git completes a thin pack with such ones. */
async function checkSizes(view: VersionView, pushed: NewObjects, deps: ObjectLimitsDeps, signal: AbortSignal): Promise<Buffer> {
  const { gate, pool, maxNewObjectBytes = Number.POSITIVE_INFINITY } = deps;
  const commitsAndTags: Buffer[] = [];
  for await (const objects of listObjects(gate, pushed, signal)) {
    for (const { oid, type, sizeBytes } of objects) {
      const maxBytes = Math.min(maxNewObjectBytes, (pushed.checks === "strict" ? maxBytesByType[type] : undefined) ?? maxNewObjectBytes);
      if (sizeBytes <= maxBytes || (await pool.with(view, signal, (catfile) => catfile.info(oid, signal)))) continue;
      const each = maxBytes === maxNewObjectBytes ? "object" : type;
      const message = `object ${oid} has ${sizeBytes} bytes, and the server takes at most ${maxBytes} for each ${each}`;
      // Released clients know an excess of `git.max_object_bytes` as a rejected ref.
      throw each === "object" ? new BadPack(message) : new BadPack(message, "limit_exceeded");
    }
    const oids = objects.filter(({ type }) => type === "commit" || type === "tag").map(({ oid }) => oid);
    commitsAndTags.push(Buffer.from(oids.join(""), "hex"));
  }
  return Buffer.concat(commitsAndTags);
}

/** The objects of a quarantine, without those of the repository. */
async function* listObjects(gate: ProcessGate, pushed: NewObjects, signal: AbortSignal): AsyncGenerator<ObjectInfo[]> {
  const flags = ["--batch-all-objects", "--unordered", "--batch-check", "--buffer"];
  const directories = { gitDir: pushed.directories.gitDir, objectDir: pushed.directories.objectDir };
  await using child = await gate.start({ command: "cat-file", flags, directories, longLived: pushed.holdsPermit === true }, signal);
  child.stdin.end();
  let rest = "";
  for await (const chunk of child.stdout.iterator({ destroyOnReturn: false }) as AsyncIterable<Buffer>) {
    signal.throwIfAborted();
    const lines = (rest + chunk.toString("latin1")).split("\n");
    rest = lines.pop() ?? "";
    yield lines.map((line) => {
      const [oid = "", type, size] = line.split(" ");
      return { oid, type: type as GitObject["type"], sizeBytes: Number(size) };
    });
  }
  const exit = await child.exited;
  signal.throwIfAborted();
  if (exit.code !== 0) throw gitFailed("cat-file", exit);
}

/** Errors: `BadPack`, those of `read`. */
async function checkDepths(roots: readonly string[], hashBytes: number, read: ReadTrees, depths: TreeDepths): Promise<void> {
  const verdict = await depths.check(roots, hashBytes, read);
  if (verdict === "too deep")
    throw new BadPack(`a tree is nested too deeply: the server takes at most ${maxTreeDepth} levels of directories`, "limit_exceeded");
  if (verdict === "ok") return;
  if (roots.length === 1)
    throw new BadPack(`a tree is too large: the server takes at most ${maxDirectories} new directories in a commit`, "limit_exceeded");
  for (const root of roots) await checkDepths([root], hashBytes, read, depths);
}

/** Checks trees that refs are to point at directly. `directories` are those of the quarantine. Errors: as `checkObjectLimits`. */
export async function checkTreeTips(
  view: VersionView,
  directories: GitDirectories,
  oids: readonly string[],
  deps: ObjectLimitsDeps,
  signal: AbortSignal,
): Promise<void> {
  if (oids.length === 0) return;
  // It must not wait for a permit: the child for the connectivity check may hold one already.
  await using catfile = await Catfile.start(deps.gate, directories, signal, { longLived: true });
  await checkDepths(oids, oidLength(view.objectFormat) / 2, readTrees(catfile, signal), deps.treeDepths);
}

/** The tree of a commit, or the one that a tag points at. */
function rootTreeOf(content: Uint8Array): string[] {
  const start = Buffer.from(content.subarray(0, 100)).toString("latin1");
  const [, ofCommit, ofTag] = /^(?:tree ([0-9a-fA-F]{40,64})\n|object ([0-9a-fA-F]{40,64})\ntype tree\n)/.exec(start) ?? [];
  const oid = ofCommit ?? ofTag;
  return oid === undefined ? [] : [oid.toLowerCase()];
}

function readTrees(catfile: Catfile, signal: AbortSignal): ReadTrees {
  return (oids, visit) => readEach(catfile, oids, ({ oid, type, content }) => (type === "tree" ? visit(oid, content) : undefined), signal);
}

/** Reads small objects together and large ones alone. Leaves out those that are missing, or were stored although they exceed their limit. */
async function readEach(
  catfile: Catfile,
  oids: readonly string[],
  visit: (object: GitObject) => Promise<void> | undefined,
  signal: AbortSignal,
): Promise<void> {
  const small = await catfile.smallContents(oids, signal);
  for (const [index, oid] of oids.entries()) {
    let object = small[index];
    const info = object ? undefined : await catfile.info(oid, signal);
    if (info && info.sizeBytes <= (maxBytesByType[info.type] ?? 0)) object = await catfile.contents(oid, signal);
    if (object) await visit(object);
  }
}
