import type { Child } from "hono/jsx";
import type { ByteString } from "../../../../base/index.ts";
import { isSymbolicLink, typeOfMode } from "../../../../git/index.ts";
import { type ChangedFile, decodeText, type FileDiff } from "../../../../operations/read/index.ts";
import { encodeBytes } from "../../../site/index.ts";
import { type LinkedRepository, pageUrl } from "../../layout/page-url.ts";
import { plainText } from "../../layout/plain-text.ts";
import { patchLines } from "./patch-lines.ts";
import { PatchTable } from "./patch-table.tsx";
import type { ReadableDiff } from "./readable-diff.ts";

interface FileSectionProps {
  readonly repository: LinkedRepository;
  readonly diff: ReadableDiff;
  /** The commits that have the file before and after the change. Undefined where there is none. */
  readonly oldCommit: string | undefined;
  readonly newCommit: string;
  /** The diff page of this file alone. Undefined if this is that page. */
  readonly ownUrl: string | undefined;
  /** The URL of the diff as plain text. */
  readonly plainUrl: string;
  readonly isSplit: boolean;
  /** Whether this section has the path's anchor. */
  readonly isTarget: boolean;
}

/** A page with many files omits patches of this size or more. */
export const longPatchBytes = 64 * 1024;

/** The anchor of a file on a diff page. */
export function fileAnchor(path: ByteString): string {
  return `file/${encodeBytes(path)}`;
}

/** The diff of one file. */
export function FileSection(props: FileSectionProps): Child {
  const { repository, diff, oldCommit, newCommit, isSplit, isTarget } = props;
  const { file, patch } = diff;
  const commit = file.status === "D" ? oldCommit : newCommit;
  const isFile = typeOfMode(file.status === "D" ? file.oldMode : file.mode) === "blob";
  const reason = missingReason(diff);
  return (
    <section class="changed-file" id={isTarget ? fileAnchor(file.path) : undefined}>
      {isFile && commit !== undefined && <a href={pageUrl(repository, "blob", commit, file.path)}>View file</a>}
      <details open>
        <summary>
          <ChangedPath file={file} />
          <span class="quiet">{describeChange(diff)}</span>
          <LineCounts added={patch.linesAdded} removed={patch.linesRemoved} />
        </summary>
        {reason === undefined ? (
          <PatchTable lines={patchLines(patch.content, diff.encodings)} isSplit={isSplit} />
        ) : (
          <p class="quiet">
            {reason} <FullDiffLink {...props} />
          </p>
        )}
      </details>
    </section>
  );
}

/** Line counts, as in `+3 −1`. Zero counts are omitted. */
export function LineCounts({ added, removed }: { readonly added: number; readonly removed: number }): Child {
  return (
    <span class="counts">
      {added > 0 && <span class="plus">+{added}</span>} {removed > 0 && <span class="minus">−{removed}</span>}
    </span>
  );
}

/** The path of a file, with its old path if it was renamed or copied. */
export function ChangedPath({ file }: { readonly file: Pick<ChangedFile, "path" | "oldPath"> }): Child {
  const path = plainText(decodeText(file.path));
  return <code>{file.oldPath === file.path ? path : `${plainText(decodeText(file.oldPath))} → ${path}`}</code>;
}

function FullDiffLink({ diff, ownUrl, plainUrl }: FileSectionProps): Child {
  if (diff.patch.isBinary || diff.patch.sizeBytes === 0) return null;
  return ownUrl === undefined ? <a href={plainUrl}>View the diff as plain text</a> : <a href={ownUrl}>Show diff</a>;
}

/** Why no lines are shown. */
function missingReason({ file, patch, ...limitStatus }: FileDiff): string | undefined {
  if (patch.isBinary) return "This file is binary.";
  if (limitStatus.isTooLarge || (limitStatus.isCollapsed && patch.sizeBytes >= longPatchBytes))
    return `Large diff: ${Math.ceil(patch.sizeBytes / 1024)} KiB.`;
  if (limitStatus.isCollapsed || limitStatus.isOverflow) return "Diff collapsed to limit the page size.";
  if (patch.content.length > 0) return undefined;
  if (file.status === "A" || file.status === "D") return "The file is empty.";
  return "Content unchanged.";
}

const statusLabels: Readonly<Record<ChangedFile["status"], string>> = { A: "new", C: "copied", D: "deleted", M: "", R: "renamed", T: "" };

/** How the file changed besides its content, in a few words. */
function describeChange({ file: { status, oldMode, mode }, encodingChange }: ReadableDiff): string {
  const isModeChanged = oldMode !== 0 && mode !== 0 && oldMode !== mode;
  const executable = isModeChanged ? ((mode & 0o111) !== 0 ? "now executable" : "no longer executable") : "";
  return [statusLabels[status], typeLabel(mode || oldMode), executable, encodingChange].filter(Boolean).join(", ");
}

function typeLabel(mode: number): string {
  if (isSymbolicLink(mode)) return "symbolic link";
  return typeOfMode(mode) === "commit" ? "submodule" : "";
}
