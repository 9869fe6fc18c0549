import { realpath } from "node:fs/promises";
import { dirname, join, relative, resolve } from "node:path";
import { CodedError, type RepositoryName, toByteString, undefinedIfNotFound } from "../../base/index.ts";
import { allAlternates, readAlternates } from "../../git/index.ts";
import { isObjectPool, type ObjectPools } from "../object-pools.ts";
import { dissociate, writeAlternate } from "./alternates.ts";
import type { DiskAccess } from "./disk-access.ts";
import { missingParts } from "./is-repository.ts";
import { listRepositories } from "./list-repositories.ts";
import type { StorageDirectory } from "./storage-directory.ts";

/** Object pools as Gitaly keeps them: a member's `alternates` file names the pool's object directory. */
export function diskObjectPools(disk: DiskAccess): ObjectPools {
  return {
    holdObjects: true,
    poolOf: async (member, signal) => {
      const { storage, repository } = await disk.find(member, signal);
      const objectDir = join(repository.gitDir, "objects");
      const [alternate] = await readAlternates(objectDir);
      if (alternate === undefined) return undefined;
      const poolDir = dirname(resolve(objectDir, alternate));
      const pool = { storageName: member.storageName, relativePath: relative(storage.path, poolDir) };
      const isValid = !pool.relativePath.startsWith("../") && isObjectPool(pool);
      return isValid && (await missingParts(toByteString(poolDir))).length === 0 ? pool : undefined;
    },
    link: async (member, pool, signal) => {
      const poolObjects = join((await disk.find(pool, signal)).repository.gitDir, "objects");
      const link = async (objectDir: string) => {
        const alternates = await readAlternates(objectDir);
        if (alternates.length === 0) await writeAlternate(objectDir, relative(objectDir, poolObjects));
        else if (resolve(objectDir, alternates[0] as string) !== poolObjects) {
          throw new CodedError("failed_precondition", "the repository borrows objects from another repository already");
        }
      };
      await disk.change(member, ({ repository }) => link(join(repository.gitDir, "objects")), signal);
    },
    unlink: (member, signal) => disk.change(member, ({ repository }) => dissociate(join(repository.gitDir, "objects"), signal), signal),
  };
}

/**
 * Makes all members of a pool independent of it. A pool does not know its members, so this walks the storage. Errors: those of
 * `ObjectPools.unlink`.
 */
export async function unlinkMembers(
  pools: ObjectPools,
  storage: StorageDirectory,
  pool: RepositoryName,
  signal: AbortSignal,
): Promise<void> {
  const resolved = (path: string) => realpath(path).catch(undefinedIfNotFound);
  // A broken pool lends its objects too.
  const poolObjects = await resolved(join(await storage.locate(pool.relativePath), "objects"));
  if (poolObjects === undefined) return;
  for await (const relativePath of listRepositories(storage.path, { prefix: "", after: "" }, signal)) {
    const alternates = await allAlternates(join(storage.path, relativePath, "objects"));
    if (!(await Promise.all(alternates.map(resolved))).includes(poolObjects)) continue;
    await pools.unlink({ storageName: pool.storageName, relativePath }, signal).catch((error: unknown) => {
      if (!CodedError.is(error, "repository_not_found")) throw error;
    });
  }
}
