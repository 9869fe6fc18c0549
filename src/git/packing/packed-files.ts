import { open, stat } from "node:fs/promises";
import { CodedError, errnoOf } from "../../base/index.ts";
import type { LocalPack } from "../../refs/index.ts";

/** The files of a pack that git wrote. `base` is their path without a suffix. Errors: `git_failed` if pack or index are missing. */
export async function packedFiles(base: string): Promise<LocalPack> {
  const [pack, index, reverse, bitmap] = await Promise.all([".pack", ".idx", ".rev", ".bitmap"].map((suffix) => exists(base + suffix)));
  if (!pack || !index) throw new CodedError("git_failed", "git wrote no pack");
  const packFile = `${base}.pack`;
  return {
    packFile,
    indexFile: `${base}.idx`,
    objectCount: await objectCountOf(packFile),
    ...(reverse ? { reverseIndexFile: `${base}.rev` } : {}),
    ...(bitmap ? { bitmapFile: `${base}.bitmap` } : {}),
  };
}

async function objectCountOf(packFile: string): Promise<number> {
  await using file = await open(packFile, "r");
  const header = Buffer.alloc(12);
  await file.read(header, 0, 12, 0);
  return header.readUInt32BE(8);
}

/** Errors: those of the platform. */
export async function exists(path: string): Promise<boolean> {
  return await stat(path).then(
    () => true,
    (error: unknown) => {
      if (errnoOf(error) === "ENOENT") return false;
      throw error;
    },
  );
}
