import type { ByteString } from "../../../base/index.ts";
import { isSymbolicLink, objectIdOf, typeOfMode } from "../../../git/index.ts";
import { FileRefused } from "./file-refused.ts";
import type { NewContent } from "./new-contents.ts";
import type { TreeDraft } from "./tree-draft.ts";

/** One change to a file. Paths may contain `.`, `..` and leading or trailing slashes. */
export type FileChange =
  | { readonly kind: "create"; readonly path: ByteString; readonly content: NewContent; readonly isExecutable: boolean }
  /** Git does not track empty directories, so it gets an empty file. */
  | { readonly kind: "create directory"; readonly path: ByteString }
  | { readonly kind: "update"; readonly path: ByteString; readonly content: NewContent }
  /** Creates or replaces a file. Undefined `isExecutable` keeps the old mode. */
  | { readonly kind: "write"; readonly path: ByteString; readonly content: NewContent; readonly isExecutable: boolean | undefined }
  /** Without `content`, the old content is kept. */
  | { readonly kind: "move"; readonly from: ByteString; readonly path: ByteString; readonly content: NewContent | undefined }
  | { readonly kind: "delete"; readonly path: ByteString }
  | { readonly kind: "change mode"; readonly path: ByteString; readonly isExecutable: boolean }
  /** Points an existing submodule at another commit. */
  | { readonly kind: "move submodule"; readonly path: ByteString; readonly commit: string };

/** The placeholder file in an otherwise empty directory. */
const keepFile = ".gitkeep";
/** The content of that file. */
export const emptyBlob = { type: "blob", content: new Uint8Array() } as const;

/** Validates and normalizes the paths of a change. Errors: `FileRefused`. */
export function cleanChange(change: FileChange): FileChange {
  const path = cleanPath(change.path);
  const cleaned = change.kind === "move" ? { ...change, path, from: cleanPath(change.from) } : { ...change, path };
  // `applyChange` has a better error for a directory.
  if (path === "" && change.kind !== "create directory") throw new FileRefused("reserved path", ".");
  return cleaned;
}

/** Applies a change with normalized paths. Errors: `FileRefused`. */
export async function applyChange(draft: TreeDraft, change: FileChange, signal: AbortSignal): Promise<void> {
  const { path } = change;
  switch (change.kind) {
    case "create":
      if (await isFile(draft, path, signal)) throw new FileRefused("file exists", path);
      return await draft.set(path, { mode: modeOf(change.isExecutable), oid: change.content.oid }, signal);
    case "create directory":
      if (path === "" || (await draft.find(path, signal))) {
        throw new FileRefused(path !== "" && (await isFile(draft, path, signal)) ? "file exists" : "directory exists", path);
      }
      return await draft.set(`${path}/${keepFile}`, { mode: modeOf(false), oid: objectIdOf(emptyBlob, draft.objectFormat) }, signal);
    case "update":
      return await draft.set(path, { mode: (await fileAt(draft, path, signal)).mode, oid: change.content.oid }, signal);
    case "write": {
      const old = await draft.find(path, signal);
      if (old && typeOfMode(old.mode) !== "blob") throw new FileRefused("directory exists", path);
      const mode = modeOf(change.isExecutable ?? old?.mode === modeOf(true));
      return await draft.set(path, { mode, oid: change.content.oid }, signal);
    }
    case "move": {
      const { mode, oid } = await fileAt(draft, change.from, signal);
      if (await isFile(draft, path, signal)) throw new FileRefused("file exists", path);
      await draft.remove(change.from, signal);
      return await draft.set(path, { mode, oid: change.content?.oid ?? oid }, signal);
    }
    case "delete":
      if (!(await draft.find(path, signal))) throw new FileRefused("file missing", path);
      return await draft.remove(path, signal);
    case "move submodule": {
      const found = path === "" ? undefined : await draft.find(path, signal);
      if (!found || typeOfMode(found.mode) !== "commit") throw new FileRefused("no submodule", path);
      if (found.oid === change.commit) throw new FileRefused("same commit", path);
      return await draft.set(path, { mode: found.mode, oid: change.commit }, signal);
    }
    case "change mode": {
      const { mode, oid } = await fileAt(draft, path, signal);
      const isLink = isSymbolicLink(mode);
      return await draft.set(path, { mode: isLink && !change.isExecutable ? mode : modeOf(change.isExecutable), oid }, signal);
    }
  }
}

function modeOf(isExecutable: boolean): number {
  return isExecutable ? 0o100755 : 0o100644;
}

async function isFile(draft: TreeDraft, path: ByteString, signal: AbortSignal): Promise<boolean> {
  const found = await draft.find(path, signal);
  return found !== undefined && typeOfMode(found.mode) === "blob";
}

async function fileAt(draft: TreeDraft, path: ByteString, signal: AbortSignal): Promise<{ readonly mode: number; readonly oid: string }> {
  const found = path === "" ? undefined : await draft.find(path, signal);
  if (!found || found.oid === undefined || typeOfMode(found.mode) !== "blob") throw new FileRefused("file missing", path);
  return { mode: found.mode, oid: found.oid };
}

/** Linux's PATH_MAX. */
const maxPathBytes = 4096;

/**
 * Normalizes a path: resolves `.` and `..` and drops empty components. "" is the root. Errors: `FileRefused`, also for components that git
 * does not check out because they could be taken for `.git`.
 */
function cleanPath(path: ByteString): ByteString {
  if (path === "") throw new FileRefused("empty path", path);
  if (path.includes("//") || path.includes("\0") || path.length > maxPathBytes) throw new FileRefused("invalid path", path);
  const parts: ByteString[] = [];
  for (const part of path.split("/")) {
    if (part === "" || part === ".") continue;
    if (part !== "..") parts.push(part);
    else if (parts.pop() === undefined) throw new FileRefused("outside the repository", path);
  }
  if (parts.some((part) => part.toLowerCase() === ".git")) throw new FileRefused("reserved path", parts.join("/"));
  return parts.join("/");
}
