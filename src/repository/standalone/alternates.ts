import { link, open, readdir, rename, rm } from "node:fs/promises";
import { dirname, join } from "node:path";
import { CodedError, errnoOf, makeDir } from "../../base/index.ts";
import { allAlternates, alternatesFile } from "../../git/index.ts";
import { fsyncPath } from "./migrate-pack.ts";

/** A repack of the alternate may replace files while they are linked. */
const maxAttempts = 5;

/** Lets `objectDir` borrow from one other directory, which `path` names relative to it. */
export async function writeAlternate(objectDir: string, path: string): Promise<void> {
  const file = alternatesFile(objectDir);
  await makeDir(dirname(file));
  {
    await using draft = await open(`${file}.new`, "w");
    await draft.writeFile(path);
    await draft.sync();
  }
  await rename(`${file}.new`, file);
  await fsyncPath(dirname(file));
}

/**
 * Hard-links all borrowed objects into `objectDir`, then removes its `alternates` file. The repository is complete at every step. Errors:
 * `failed_precondition` if an alternate is missing or on another file system.
 */
export async function dissociate(objectDir: string, signal: AbortSignal): Promise<void> {
  const alternates = await allAlternates(objectDir);
  if (alternates.length === 0) return;
  for (const alternate of alternates) await linkObjects(alternate, objectDir, signal);
  await rm(alternatesFile(objectDir));
  await fsyncPath(dirname(alternatesFile(objectDir)));
  // A push may have used an object that an alternate received in the meantime.
  for (const alternate of alternates) await linkObjects(alternate, objectDir, signal);
}

async function linkObjects(from: string, to: string, signal: AbortSignal): Promise<void> {
  for (let attempt = 1; ; attempt++) {
    try {
      // Objects move from loose files into packs, so packs come last.
      const looseDirs = (await readdir(from)).filter((name) => /^[0-9a-f]{2}$/.test(name));
      for (const dir of looseDirs) await linkFiles(join(from, dir), join(to, dir), [/^[0-9a-f]{38,62}$/], signal);
      // Git sees a pack once it has an index.
      await linkFiles(join(from, "pack"), join(to, "pack"), [/^pack-.+\.(?:pack|rev|mtimes)$/, /^pack-.+\.idx$/], signal);
      return await fsyncPath(to);
    } catch (cause) {
      const errno = errnoOf(cause);
      if (errno !== "ENOENT" && errno !== "EXDEV") throw cause;
      if (errno === "ENOENT" && attempt < maxAttempts) continue;
      throw new CodedError("failed_precondition", "the objects of an alternate cannot be linked", { errno }, { cause });
    }
  }
}

/** Links the files whose names match, in the order of the patterns. */
async function linkFiles(from: string, to: string, patterns: readonly RegExp[], signal: AbortSignal): Promise<void> {
  const names = await readdir(from);
  await makeDir(to);
  for (const name of patterns.flatMap((pattern) => names.filter((one) => pattern.test(one)))) {
    signal.throwIfAborted();
    await link(join(from, name), join(to, name)).catch((error: unknown) => {
      if (errnoOf(error) !== "EEXIST") throw error;
    });
  }
  await fsyncPath(to);
}
