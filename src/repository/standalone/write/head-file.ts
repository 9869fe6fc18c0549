import { lstat, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { type ByteString, isNotFound, toByteString } from "../../../base/index.ts";
import { toPath } from "../file-stamp.ts";
import type { RefMoveTarget } from "./ref-move.ts";
import { type SymbolicRefFileDeps, writeSymbolicRef } from "./symbolic-ref-file.ts";

/** A marker file in the repository: HEAD was set explicitly. */
const chosenMarker = "gitaly-head-chosen";

/** Points HEAD to `head`. Errors: those of `writeSymbolicRef`. */
export async function writeHead(target: RefMoveTarget, head: ByteString, deps: SymbolicRefFileDeps, signal: AbortSignal): Promise<void> {
  await writeSymbolicRef(target, { ref: "HEAD", target: head }, deps, signal);
}

/** Makes the first push keep HEAD. */
export async function markHeadChosen(gitDir: string): Promise<void> {
  await writeFile(join(gitDir, chosenMarker), "");
}

/** Whether HEAD was set explicitly through this server. */
export async function isHeadChosen(gitDir: string): Promise<boolean> {
  try {
    await lstat(toPath(toByteString(join(gitDir, chosenMarker))));
    return true;
  } catch (error) {
    if (isNotFound(error)) return false;
    throw error;
  }
}
