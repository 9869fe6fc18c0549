import { type FileHandle, open, readdir } from "node:fs/promises";
import { join } from "node:path";
import { errnoOf } from "../../base/index.ts";
import { allAlternates } from "./alternates.ts";

/** A file with objects: a pack, its index, or a loose object. */
export interface ObjectFile {
  /** Its path in an object directory, for example `pack/pack-….idx`. */
  readonly path: string;
  readonly sizeBytes: number;
  readonly content: AsyncIterable<Uint8Array>;
}

const chunkBytes = 128 * 1024;
/** Other processes may replace packs while this one opens them. */
const maxAttempts = 5;
const packFile = /^pack-[0-9a-f]+\.(?:pack|idx)$/;
const looseFile = /^(?:[0-9a-f]{38}|[0-9a-f]{62})$/;

/**
 * Reads all object files of a repository and of its alternates. The content of each must be read before the next one is taken. If git
 * repacks meanwhile, every object is still in one of the files.
 */
export async function* objectFiles(objectDir: string): AsyncGenerator<ObjectFile> {
  const directories = [...new Set([objectDir, ...(await allAlternates(objectDir))])];
  // An object moves from a loose file to a pack, never back.
  for (const directory of directories) yield* looseFiles(directory);
  const seen = new Set<string>();
  for (const directory of directories) {
    const packs = await openPacks(join(directory, "pack"));
    try {
      for (const [name, file] of packs) {
        if (seen.has(name)) continue;
        seen.add(name);
        yield await describe(`pack/${name}`, file);
      }
    } finally {
      await Promise.all(Array.from(packs.values(), (file) => file.close()));
    }
  }
}

async function* looseFiles(directory: string): AsyncGenerator<ObjectFile> {
  for (const prefix of (await unlessMissing(readdir(directory), [])).filter((name) => /^[0-9a-f]{2}$/.test(name)).sort()) {
    for (const name of (await unlessMissing(readdir(join(directory, prefix)), [])).filter((one) => looseFile.test(one)).sort()) {
      // It may be in a pack by now.
      const file = await unlessMissing(open(join(directory, prefix, name)), undefined);
      try {
        if (file) yield await describe(`${prefix}/${name}`, file);
      } finally {
        await file?.close();
      }
    }
  }
}

/** Opens all packs of a directory at once, so that none can be missed when they are replaced. */
async function openPacks(directory: string): Promise<ReadonlyMap<string, FileHandle>> {
  for (let tries = 1; ; tries++) {
    const names = (await unlessMissing(readdir(directory), [])).filter((name) => packFile.test(name)).sort();
    const opened = new Map<string, FileHandle>();
    try {
      for (const name of names) opened.set(name, await open(join(directory, name)));
      return opened;
    } catch (error) {
      await Promise.all(Array.from(opened.values(), (file) => file.close()));
      if (errnoOf(error) !== "ENOENT" || tries === maxAttempts) throw error;
    }
  }
}

async function describe(path: string, file: FileHandle): Promise<ObjectFile> {
  const { size } = await file.stat();
  return { path, sizeBytes: size, content: contentOf(file, size) };
}

async function* contentOf(file: FileHandle, sizeBytes: number): AsyncGenerator<Uint8Array> {
  for (let at = 0; at < sizeBytes; ) {
    const { bytesRead, buffer } = await file.read(Buffer.allocUnsafe(Math.min(chunkBytes, sizeBytes - at)), 0, undefined, at);
    if (bytesRead === 0) return;
    at += bytesRead;
    yield buffer.subarray(0, bytesRead);
  }
}

async function unlessMissing<T, U>(found: Promise<T>, otherwise: U): Promise<T | U> {
  return await found.catch((error: unknown) => {
    if (errnoOf(error) === "ENOENT") return otherwise;
    throw error;
  });
}
