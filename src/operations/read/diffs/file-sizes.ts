import { typeOfMode } from "../../../git/index.ts";
import type { RepositoryVersion } from "../../../repository/index.ts";
import { mapAhead } from "../map-ahead.ts";
import type { ChangedFile } from "./changed-file.ts";

/** A changed file with its blob: the new one, or the old one if the file was deleted. */
export interface SizedFile {
  readonly file: ChangedFile;
  /** Undefined for submodules, whose content is in another repository. */
  readonly blob: { readonly oid: string; readonly sizeBytes: number } | undefined;
}

/** Looks up the sizes of changed files. Errors: those of `RepositoryVersion.describeObject`. */
export function fileSizes(
  version: Pick<RepositoryVersion, "describeObject">,
  files: AsyncIterable<ChangedFile>,
  signal: AbortSignal,
): AsyncGenerator<SizedFile> {
  return mapAhead(files, async (file) => {
    const isDeleted = file.status === "D";
    if (typeOfMode(isDeleted ? file.oldMode : file.mode) === "commit") return { file, blob: undefined };
    return { file, blob: await version.describeObject(isDeleted ? file.oldOid : file.oid, {}, signal) };
  });
}
