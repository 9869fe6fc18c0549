import { createHash } from "node:crypto";
import { createReadStream } from "node:fs";
import { stat } from "node:fs/promises";
import { join } from "node:path";
import { CodedError, undefinedIfNotFound } from "../../../base/index.ts";
import type { SourcePointer } from "./lfs-pointers.ts";
import type { Problem, Tally } from "./outcome.ts";
import type { LocalLfsObjects, OpenSource } from "./source.ts";
import type { Target } from "./target.ts";

export interface LfsTransfer {
  readonly relativePath: string;
  readonly source: OpenSource;
  /** Those whose objects the cluster lacks. */
  readonly pointers: readonly SourcePointer[];
  readonly dryRun: boolean;
}

export interface LfsTransferDeps {
  readonly target: Target;
  readonly tally: Tally;
  readonly onSent: (bytes: number) => void;
}

const maxConcurrentUploads = 8;
const chunkBytes = 128 * 1024;
const replaceRemedy = "replace the file in lfs/objects, and import again";
const upgradeReason = "the node runs an earlier release, which cannot import LFS objects; upgrade all nodes, and import again";

/** Uploads LFS objects from a source. Returns a problem for each that is missing, damaged or refused. */
export async function transferLfsObjects(transfer: LfsTransfer, deps: LfsTransferDeps, signal: AbortSignal): Promise<readonly Problem[]> {
  const { source, pointers } = transfer;
  if (pointers.length === 0) return [];
  const local = await source.lfsObjects(pointers, signal);
  const reasons = new Map<SourcePointer, string | undefined>();
  const queue = pointers.values();
  const work = async () => {
    for (const pointer of queue) reasons.set(pointer, await transferOne(pointer, local, transfer, deps, signal));
  };
  const results = await Promise.allSettled(Array.from({ length: maxConcurrentUploads }, work));
  for (const result of results) if (result.status === "rejected") throw result.reason;
  return pointers.flatMap((pointer): Problem[] => {
    const reason = reasons.get(pointer);
    return reason === undefined ? [] : [problemOf(pointer, reason)];
  });
}

/** A problem for each pointer, for a node whose release cannot import LFS objects. */
export function upgradeProblems(pointers: readonly SourcePointer[]): readonly Problem[] {
  return pointers.map((pointer) => problemOf(pointer, upgradeReason));
}

function problemOf({ oid, path }: SourcePointer, reason: string): Problem {
  return { ref: undefined, lfsObject: { oid, path }, reason };
}

/** Returns why the object was not copied; undefined if it was. */
async function transferOne(
  pointer: SourcePointer,
  { directories, whyMissing }: LocalLfsObjects,
  { relativePath, dryRun }: LfsTransfer,
  { target, tally, onSent }: LfsTransferDeps,
  signal: AbortSignal,
): Promise<string | undefined> {
  const file = await findFile(directories, pointer.oid);
  if (!file) return whyMissing;
  if (file.sizeBytes !== pointer.size) return `the size differs from the pointer's; ${replaceRemedy}`;
  try {
    if (!dryRun) await target.uploadLfsObject(relativePath, pointer, readCounting(file.path, onSent), signal);
  } catch (error) {
    // During an upgrade, each request may reach another node.
    if (CodedError.is(error, "not_built_yet")) return upgradeReason;
    if (!CodedError.is(error, "invalid_argument")) throw error;
    return (await sha256Of(file.path)) === pointer.oid ? error.message : `damaged in the source; ${replaceRemedy}`;
  }
  tally.copiedLfsObjects++;
  return undefined;
}

async function findFile(directories: readonly string[], oid: string): Promise<{ path: string; sizeBytes: number } | undefined> {
  for (const directory of directories) {
    const path = join(directory, oid.slice(0, 2), oid.slice(2, 4), oid);
    const found = await stat(path).catch(undefinedIfNotFound);
    if (found?.isFile()) return { path, sizeBytes: found.size };
  }
  return undefined;
}

async function* readCounting(path: string, onSent: (bytes: number) => void): AsyncGenerator<Uint8Array> {
  for await (const chunk of createReadStream(path, { highWaterMark: chunkBytes }) as AsyncIterable<Buffer>) {
    onSent(chunk.length);
    yield chunk;
  }
}

async function sha256Of(path: string): Promise<string> {
  const hash = createHash("sha256");
  for await (const chunk of createReadStream(path) as AsyncIterable<Buffer>) hash.update(chunk);
  return hash.digest("hex");
}
