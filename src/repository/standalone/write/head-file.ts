import { lstat, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { type ByteString, toByteString, undefinedIfNotFound } from "../../../base/index.ts";
import { toPath } from "../file-stamp.ts";
import type { RefMoveDeps, RefMoveTarget } from "./ref-move.ts";
import { writeSymbolicRef } from "./symbolic-ref-file.ts";

/** A marker file in the repository: HEAD was set explicitly. */
const chosenMarker = "gitaly-head-chosen";

/** Points HEAD to `head`. Errors: those of `writeSymbolicRef`. */
export async function writeHead(target: RefMoveTarget, head: ByteString, deps: RefMoveDeps, signal: AbortSignal): Promise<void> {
  await writeSymbolicRef(target, { ref: "HEAD", target: head }, deps, signal);
}

/** Makes the first push keep HEAD. */
export async function markHeadChosen(gitDir: string): Promise<void> {
  await writeFile(join(gitDir, chosenMarker), "");
}

/** Whether HEAD was set explicitly through this server. */
export async function isHeadChosen(gitDir: string): Promise<boolean> {
  return (await lstat(toPath(toByteString(join(gitDir, chosenMarker)))).catch(undefinedIfNotFound)) !== undefined;
}
