import * as z from "zod";
import type { ByteString } from "../../../base/index.ts";
import { AttributeRefused, type FileChange, type FileProblem, FileRefused, type NewContents } from "../../../operations/write/index.ts";
import { ApiError } from "../api-error.ts";
import { formatText, textInputBytes, textInputSchema, textOrBase64 } from "../schemas/text.ts";

const path = textInputSchema("path", "From the root of the repository.", 4096);
const content = textInputSchema("content", "The whole new content.", Number.MAX_SAFE_INTEGER);
const executableDoc = "Whether the file is executable.";

/** The schema of a file change in a request. */
export const fileChangeSchema = z
  .discriminatedUnion("action", [
    textOrBase64(
      z.strictObject({
        action: z.literal("write").describe("Creates or replaces a file."),
        ...path,
        ...content,
        executable: z.boolean().optional().describe(`${executableDoc} Default: unchanged.`),
      }),
      ["path", "content"],
    ),
    textOrBase64(z.strictObject({ action: z.literal("delete").describe("Deletes a file or a directory."), ...path }), ["path"]),
    textOrBase64(
      z.strictObject({
        action: z.literal("move").describe("Moves a file."),
        ...textInputSchema("from", "Its old path.", 4096),
        ...path,
        ...textInputSchema("content", "The new content. Default: unchanged.", Number.MAX_SAFE_INTEGER),
      }),
      ["from", "path"],
      ["content"],
    ),
    textOrBase64(
      z.strictObject({
        action: z.literal("chmod").describe("Changes the mode."),
        ...path,
        executable: z.boolean().describe(executableDoc),
      }),
      ["path"],
    ),
  ])
  .meta({ id: "FileChange", description: "A file change. Changes are applied in order." });

/** Converts the changes of a request. The new file contents are stored in `contents`. */
export async function fileChanges(requested: readonly z.output<typeof fileChangeSchema>[], contents: NewContents): Promise<FileChange[]> {
  const changes: FileChange[] = [];
  for (const change of requested) {
    const path = textInputBytes(change, "path") ?? "";
    if (change.action === "delete") changes.push({ kind: "delete", path });
    else if (change.action === "chmod") changes.push({ kind: "change mode", path, isExecutable: change.executable });
    else {
      const bytes = textInputBytes(change, "content");
      const content = bytes === undefined ? undefined : await storeContent(bytes, contents);
      if (change.action === "move") changes.push({ kind: "move", from: textInputBytes(change, "from") ?? "", path, content });
      else if (content) changes.push({ kind: "write", path, content, isExecutable: change.executable });
    }
  }
  return changes;
}

async function storeContent(bytes: ByteString, contents: NewContents) {
  await contents.add(Buffer.from(bytes, "latin1"));
  return await contents.finish();
}

const problems: Readonly<Record<FileProblem, readonly [status: number, message: string]>> = {
  "empty path": [400, "a file needs a path"],
  "invalid path": [400, "git does not allow this path"],
  "outside the repository": [400, "this path leads out of the repository"],
  "reserved path": [400, "this path is reserved by git"],
  "directory exists": [409, "there is a directory at this path; delete it first"],
  "file exists": [409, "there is a file at this path, or above it; delete it first"],
  "file missing": [404, "there is no file at this path"],
  "no submodule": [404, "there is no submodule at this path"],
  "same commit": [409, "the submodule is at this commit already"],
};

/** Converts `FileRefused` and `AttributeRefused` to an `ApiError` that says what to do. Other errors are returned unchanged. */
export function toFileApiError(error: unknown): unknown {
  if (error instanceof AttributeRefused) return new ApiError(409, error.message, { details: formatText("path", error.path) });
  if (!(error instanceof FileRefused)) return error;
  const [status, message] = problems[error.problem];
  return new ApiError(status, message, { details: formatText("path", error.path) });
}
