import { CodedError } from "../../../../base/index.ts";
import type { ObjectInfo } from "../../../../git/index.ts";
import type { RepositoryView } from "../repository-view.ts";
import { entryAt } from "./entry-at.ts";

/** Finds the file that the view's path names. Errors: `not_found`, also for directories and submodules. */
export async function blobAt(view: RepositoryView, signal: AbortSignal): Promise<ObjectInfo> {
  const { type, oid } = await entryAt(view, signal);
  const blob = type === "blob" ? await view.version.describeObject(oid, {}, signal) : undefined;
  if (!blob) throw new CodedError("not_found", "there is no file at this path");
  return blob;
}
