import { z } from "zod";
import type { ByteString } from "../../base/index.ts";
import { type FileChange, type FileProblem, FileRefused, type NewContents } from "../../edits/index.ts";
import { ApiFailure } from "../api-failure.ts";
import { givenBytes, givenText, oneForm, shownText } from "../shapes/text.ts";

const path = givenText("path", "From the root of the repository.", 4096);
const content = givenText("content", "The whole new content.", Number.MAX_SAFE_INTEGER);
const executableDoc = "Whether the file is executable.";

/** The schema of a change of a file in a request. */
export const fileChangeShape = z
  .discriminatedUnion("action", [
    oneForm(
      z.strictObject({
        action: z.literal("write").describe("Creates or replaces a file."),
        ...path,
        ...content,
        executable: z.boolean().optional().describe(`${executableDoc} Default: unchanged.`),
      }),
      ["path", "content"],
    ),
    oneForm(z.strictObject({ action: z.literal("delete").describe("Deletes a file or a directory."), ...path }), ["path"]),
    oneForm(
      z.strictObject({
        action: z.literal("move").describe("Moves a file."),
        ...givenText("from", "Its old path.", 4096),
        ...path,
        ...givenText("content", "The new content. Default: unchanged.", Number.MAX_SAFE_INTEGER),
      }),
      ["from", "path"],
      ["content"],
    ),
    oneForm(
      z.strictObject({
        action: z.literal("chmod").describe("Changes the mode."),
        ...path,
        executable: z.boolean().describe(executableDoc),
      }),
      ["path"],
    ),
  ])
  .meta({ id: "FileChange", description: "A file change. Changes are applied in order." });

/** Reads the changes of a request. The new contents stay in `contents`. */
export async function fileChanges(given: readonly z.output<typeof fileChangeShape>[], contents: NewContents): Promise<FileChange[]> {
  const changes: FileChange[] = [];
  for (const change of given) {
    const path = givenBytes(change, "path") ?? "";
    if (change.action === "delete") changes.push({ kind: "delete", path });
    else if (change.action === "chmod") changes.push({ kind: "change mode", path, isExecutable: change.executable });
    else {
      const bytes = givenBytes(change, "content");
      const content = bytes === undefined ? undefined : await taken(bytes, contents);
      if (change.action === "move") changes.push({ kind: "move", from: givenBytes(change, "from") ?? "", path, content });
      else if (content) changes.push({ kind: "write", path, content, isExecutable: change.executable });
    }
  }
  return changes;
}

async function taken(bytes: ByteString, contents: NewContents) {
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

/** Turns `FileRefused` into an error that says what to do. Any other error stays as it is. */
export function explainedFile(error: unknown): unknown {
  if (!(error instanceof FileRefused)) return error;
  const [status, message] = problems[error.problem];
  return new ApiFailure(status, message, { details: shownText("path", error.path) });
}
