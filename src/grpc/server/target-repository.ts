import { CodedError, checkRelativePath, type RequestedRepository } from "../../base/index.ts";
import type { Repository__Output } from "../../proto/gen/gitaly/Repository.ts";
import { type MethodRoute, valueAt } from "../../proto/index.ts";

/**
 * Checks the repository that a request names. `storageNames` lists this node's storages. Errors: `invalid_argument`,
 * `invalid_path`.
 */
export function targetRepository(
  repository: (Pick<Repository__Output, "storageName" | "relativePath"> & Partial<Repository__Output>) | null | undefined,
  storageNames: readonly string[],
): RequestedRepository {
  if (!repository || (repository.storageName === "" && repository.relativePath === "")) {
    throw new CodedError("invalid_argument", "repository not set");
  }
  const { storageName, relativePath, gitObjectDirectory: path = "", gitAlternateObjectDirectories = [] } = repository;
  if (storageName === "") throw new CodedError("invalid_argument", "storage name not set");
  checkStorageName(storageName, storageNames);
  const name = { storageName, relativePath: checkRelativePath(relativePath) };
  return path === "" ? name : { ...name, quarantine: { path, isQuarantineOnly: gitAlternateObjectDirectories.length === 0 } };
}

/** Checks the repository by which a call is routed and limited. Errors: those of `targetRepository`. */
export function targetOf(first: object, { target = [], fallback }: MethodRoute, storageNames: readonly string[]): RequestedRepository {
  const at = (path: readonly string[]) => valueAt(first, path) as Repository__Output | null;
  const storageName = at(target)?.storageName;
  const isForeign = !!storageName && !storageNames.includes(storageName);
  return targetRepository(at(isForeign && fallback ? fallback : target), storageNames);
}

/** Checks that this node has the storage. Errors: `invalid_argument`. */
export function checkStorageName(storageName: string, storageNames: readonly string[]): void {
  if (storageNames.includes(storageName)) return;
  throw new CodedError("invalid_argument", "storage name not found", { storageName: storageName.slice(0, 200) });
}
