import { z } from "zod";
import type { ByteString } from "../../base/index.ts";
import { oidShape } from "./commit.ts";
import { shownText, textShape } from "./text.ts";

/** The schema of something in a tree. */
export const entryShape = z
  .object({
    ...textShape("path", "The path from the root of the repository."),
    type: z.enum(["blob", "tree", "commit"]).describe("A file or symlink, a directory, or the commit of a submodule."),
    mode: z.string().describe("Git's mode, for example `100644`, or `100755` for an executable."),
    id: oidShape("The id of the object."),
  })
  .meta({ id: "Entry", description: "A file, directory or submodule." });

interface Entry {
  readonly path: ByteString;
  readonly mode: number;
  readonly type: "blob" | "tree" | "commit";
  readonly oid: string;
}

/** An entry in the form of an answer. */
export function shownEntry({ path, type, mode, oid }: Entry): z.input<typeof entryShape> {
  return { ...shownText("path", path), type, mode: shownMode(mode), id: oid };
}

/** A mode as git writes it, for example `100644`. */
export function shownMode(mode: number): string {
  return mode.toString(8).padStart(6, "0");
}
