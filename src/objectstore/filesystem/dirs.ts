import { mkdir, open } from "node:fs/promises";
import { dirname } from "node:path";
import { CodedError, errnoOf, makeDir } from "../../base/index.ts";

export async function makeDirs(dir: string): Promise<void> {
  await makeDir(dir, 0o700).catch((error: unknown) => {
    // The caller would interpret EEXIST as an occupied key.
    if (errnoOf(error) === "EEXIST") throw new CodedError("invalid_argument", "the key lies below another key", {});
    throw error;
  });
}

/** Makes a directory's entries durable. Returns an id that distinguishes it from earlier or later directories of the same name. */
export async function fsyncDir(dir: string): Promise<string> {
  await using handle = await open(dir, "r");
  const [{ ino, birthtimeNs }] = await Promise.all([handle.stat({ bigint: true }), handle.sync()]);
  return `${ino}.${birthtimeNs}`;
}

/**
 * Creates a directory and its ancestors; returns the topmost that is new, if any. Node's recursive mkdir loops for ever on file systems
 * such as /proc, which say that a directory does not exist although its parent does.
 */
export async function makeRoot(dir: string): Promise<string | undefined> {
  const make = () =>
    mkdir(dir, { mode: 0o700 }).then(
      () => dir,
      (error: unknown) => {
        if (errnoOf(error) !== "EEXIST") throw error;
        return undefined;
      },
    );
  try {
    return await make();
  } catch (error) {
    if (errnoOf(error) !== "ENOENT" || dir === dirname(dir)) throw error;
    const first = await makeRoot(dirname(dir));
    const own = await make();
    return first ?? own;
  }
}

/** Makes the names of `directory` and of its ancestors durable, up to `made`, the topmost that is new. */
export async function syncParents(directory: string, made: string): Promise<void> {
  for (let dir = directory; dir !== dirname(dir); dir = dirname(dir)) {
    await fsyncDir(dirname(dir)).catch((error: unknown) => {
      // A process that may not read the parent did not create this directory in it.
      if (errnoOf(error) !== "EACCES") throw error;
    });
    if (dir.length <= made.length) return;
  }
}
