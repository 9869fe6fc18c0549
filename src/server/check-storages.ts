import { accessSync, constants, statSync } from "node:fs";
import { userInfo } from "node:os";
import { CodedError, errnoOf } from "../base/index.ts";
import type { StorageDirectory } from "../config/index.ts";

/**
 * Validates the storage directories before anything is written there. A read-only disk is accepted, since it can still serve reads. Errors:
 * `bad_config` with every problem.
 */
export function checkStorages(storages: readonly StorageDirectory[]): void {
  const problems = storages.flatMap((storage) => {
    const message = problemWithStorage(storage);
    return message === undefined ? [] : [{ where: "", name: `storage "${storage.name}"`, message }];
  });
  if (problems.length > 0) throw new CodedError("bad_config", "a storage cannot be used", { problems });
}

/** Why the directory of a storage cannot be used; undefined if it can. */
export function problemWithStorage({ path }: StorageDirectory): string | undefined {
  try {
    if (!statSync(path).isDirectory()) return `${path} is not a directory`;
    accessSync(path, constants.R_OK | constants.X_OK);
    accessSync(path, constants.W_OK);
    return undefined;
  } catch (error) {
    const errno = errnoOf(error);
    if (errno === "EROFS") return undefined;
    if (errno === "ENOENT") return `${path} does not exist`;
    if (errno === "EACCES") return `the user ${userName()} may not read and write ${path}`;
    return `${path} cannot be used: ${errno}`;
  }
}

function userName(): string {
  try {
    return userInfo().username;
  } catch {
    // The user has no passwd entry, as in some containers.
    return `with the id ${process.getuid?.()}`;
  }
}
