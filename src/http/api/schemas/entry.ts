import * as z from "zod";
import type { PathEntry } from "../../../operations/read/index.ts";
import { oidSchema } from "./commit.ts";
import { formatText, textSchema } from "./text.ts";

/** The schema of a tree entry. */
export const entrySchema = z
  .object({
    ...textSchema("path", "The path from the root of the repository."),
    type: z.enum(["blob", "tree", "commit"]).describe("A file or symlink, a directory, or the commit of a submodule."),
    mode: z.string().describe("Git's mode, for example `100644`, or `100755` for an executable."),
    id: oidSchema("The id of the object."),
  })
  .meta({ id: "Entry", description: "A file, directory or submodule." });

/** Formats a tree entry for a response. */
export function formatEntry({ path, type, mode, oid }: PathEntry): z.input<typeof entrySchema> {
  return { ...formatText("path", path), type, mode: formatMode(mode), id: oid };
}

/** A mode as git writes it, for example `100644`. */
export function formatMode(mode: number): string {
  return mode.toString(8).padStart(6, "0");
}
