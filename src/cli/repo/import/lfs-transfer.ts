import { createReadStream } from "node:fs";
import { stat } from "node:fs/promises";
import { join } from "node:path";
import { CodedError, displayText, errnoOf } from "../../../base/index.ts";
import type { SourcePointer } from "./lfs-pointers.ts";
import type { Problem } from "./outcome.ts";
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
  readonly onSent: (bytes: number) => void;
}

export interface LfsResult {
  readonly copied: number;
  /** One for each object that was not copied. */
  readonly problems: readonly Problem[];
}

const maxConcurrentUploads = 8;
const chunkBytes = 128 * 1024;
const replaceRemedy = "replace the file in lfs/objects, and import again";

/** Uploads LFS objects from a source. One that is missing, damaged or refused does not affect the others. */
export async function transferLfsObjects(transfer: LfsTransfer, deps: LfsTransferDeps, signal: AbortSignal): Promise<LfsResult> {
  const { source, pointers } = transfer;
  if (pointers.length === 0) return { copied: 0, problems: [] };
  const local = await source.lfsObjects(pointers, signal);
  const reasons = new Map<SourcePointer, string | undefined>();
  const queue = pointers.values();
  const work = async () => {
    for (const pointer of queue) reasons.set(pointer, await transferOne(pointer, local, transfer, deps, signal));
  };
  const results = await Promise.allSettled(Array.from({ length: maxConcurrentUploads }, work));
  for (const result of results) if (result.status === "rejected") throw result.reason;
  const problems = pointers.flatMap((pointer): Problem[] => {
    const reason = reasons.get(pointer);
    return reason === undefined ? [] : [{ ref: undefined, lfsObject: { oid: pointer.oid, path: displayText(pointer.path) }, reason }];
  });
  return { copied: pointers.length - problems.length, problems };
}

/** Returns why the object was not copied; undefined if it was. */
async function transferOne(
  pointer: SourcePointer,
  { directories, whyMissing }: LocalLfsObjects,
  { relativePath, dryRun }: LfsTransfer,
  { target, onSent }: LfsTransferDeps,
  signal: AbortSignal,
): Promise<string | undefined> {
  try {
    const file = await findFile(directories, pointer.oid);
    if (!file) return whyMissing;
    if (file.sizeBytes !== pointer.size) return `the size differs from the pointer's; ${replaceRemedy}`;
    if (!dryRun) await target.uploadLfsObject(relativePath, pointer, readCounting(file.path, onSent), signal);
    return undefined;
  } catch (error) {
    if (CodedError.is(error, "invalid_argument"))
      return "maxFileBytes" in error.fields ? error.message : `damaged in the source; ${replaceRemedy}`;
    if (errnoOf(error) === "EACCES") return "no permission to read it in the source; import as a user who has it";
    throw error;
  }
}

async function findFile(directories: readonly string[], oid: string): Promise<{ path: string; sizeBytes: number } | undefined> {
  for (const directory of directories) {
    const path = join(directory, oid.slice(0, 2), oid.slice(2, 4), oid);
    const found = await stat(path).catch((error: unknown) => {
      if (errnoOf(error) !== "ENOENT" && errnoOf(error) !== "ENOTDIR") throw error;
    });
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
