import { createHash } from "node:crypto";
import { type ByteString, CodedError } from "../../../base/index.ts";
import type { Sides } from "./list-conflicts.ts";

/** The user's resolution of a file: its full content, or a side for each conflict. */
export interface Resolution {
  readonly path: ByteString;
  readonly content?: ByteString | undefined;
  /** The chosen side of each conflict, by its id. */
  readonly choices?: ReadonlyMap<string, "ours" | "theirs"> | undefined;
}

/** A conflict has no resolution, or one that changes nothing. */
export class UnresolvedConflict extends CodedError {
  constructor(message: string) {
    super("failed_precondition", message);
  }
}

/** The side that a line of a conflicted text belongs to. */
type Side = "both" | "ours" | "theirs";

/** Larger files must be merged locally with git. */
const maxBytes = 200 * 1024;

/**
 * Replaces each conflict with the chosen side. A conflict's id contains the numbers of its first line in their file and in ours. Errors:
 * `UnresolvedConflict`, `invalid_argument` if the text has stray conflict markers, `failed_precondition` if it is empty or too long.
 */
export function resolveText(text: ByteString, { ours, theirs }: Sides, { path, choices }: Resolution): ByteString {
  if (text === "" || text.length > maxBytes) throw new CodedError("failed_precondition", "merging is not supported for file", { path });
  const isMarker = (line: ByteString, marker: ByteString) => line === marker || line.startsWith(`${marker}:`);
  const pathHash = createHash("sha1").update(path, "latin1").digest("hex");
  const resolved: ByteString[] = [];
  let side: Side = "both";
  let choice: "ours" | "theirs" | undefined;
  let [oldLine, newLine] = [1, 1];
  const enter = (next: Side, from: Side): Side => {
    if (side !== from) throw new CodedError("invalid_argument", "unexpected conflict delimiter", { path });
    return next;
  };
  for (const rawLine of text.split(/(?<=\n)/)) {
    const line = rawLine.replace(/\r?\n$/, "");
    if (isMarker(line, `<<<<<<< ${ours}`)) {
      side = enter("ours", "both");
      const id = `${pathHash}_${oldLine}_${newLine}`;
      choice = choices?.get(id);
      if (!choice) throw new UnresolvedConflict(`Missing resolution for section ID: ${id}`);
    } else if (line === "=======") side = enter("theirs", "ours");
    else if (isMarker(line, `>>>>>>> ${theirs}`)) side = enter("both", "theirs");
    else {
      if (side === "both" || side === choice) resolved.push(rawLine);
      if (side !== "ours") oldLine++;
      if (side !== "theirs") newLine++;
    }
  }
  enter("both", "both");
  return resolved.join("");
}
