import { decodeLfsPointer, lfsPointerCutoffBytes } from "../../../base/index.ts";
import type { RepositoryVersion } from "../../../repository/index.ts";
import { readObjects } from "../read-objects.ts";
import { listReachable } from "./list-objects.ts";

/** Whether any file of a commit is an LFS pointer. Errors: those of `listReachable`. */
export async function hasLfsPointers(version: RepositoryVersion, commitOid: string, signal: AbortSignal): Promise<boolean> {
  async function* smallBlobs(): AsyncGenerator<string> {
    const options = { type: "blob", belowBytes: lfsPointerCutoffBytes } as const;
    for await (const { oid } of listReachable(version, [`${commitOid}^{tree}`], options, signal)) yield oid;
  }
  for await (const { object } of readObjects(version, smallBlobs(), {}, signal)) {
    if (object && decodeLfsPointer(object.content)) return true;
  }
  return false;
}
