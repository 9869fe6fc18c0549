import { CodedError, type RepositoryName } from "../../../base/index.ts";
import type { ObjectPool__Output } from "../../../proto/gen/gitaly/ObjectPool.ts";
import { isObjectPool, type Repositories } from "../../../repository/index.ts";
import { targetRepository } from "../../server/index.ts";

/** Checks the pool that a request names. Errors: `invalid_argument`, `invalid_path`. */
export function poolName(pool: ObjectPool__Output | null, storageNames: readonly string[]): RepositoryName {
  if (!pool?.repository) throw new CodedError("invalid_argument", "no object pool repository");
  const { storageName, relativePath } = targetRepository(pool.repository, storageNames);
  const name = { storageName, relativePath };
  if (!isObjectPool(name)) throw new CodedError("invalid_argument", "invalid object pool directory");
  return name;
}

/** Checks that a pool exists and can share objects with a repository. Errors: `invalid_argument`, `failed_precondition`, `repository_not_found`. */
export async function checkPoolFor(
  repositories: Repositories,
  pool: RepositoryName,
  member: RepositoryName,
  signal: AbortSignal,
): Promise<void> {
  if (pool.storageName !== member.storageName)
    throw new CodedError("invalid_argument", "the repository and the pool are in different storages");
  if (isObjectPool(member)) throw new CodedError("invalid_argument", "a pool cannot be a member of a pool");
  if (!(await repositories.exists(pool, signal))) throw new CodedError("failed_precondition", "object pool is not a valid git repository");
  await using poolVersion = await repositories.open(pool, signal);
  await using memberVersion = await repositories.open(member, signal);
  if (poolVersion.objectFormat !== memberVersion.objectFormat) {
    throw new CodedError("failed_precondition", "the repository and the pool have different object formats");
  }
}
