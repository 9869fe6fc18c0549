import { decodeAs } from "../../../../operations/read/index.ts";

/** One line of a patch, for display. */
export interface PatchLine {
  /** `heading` is a hunk header; `note` is a remark by git, for example that the file is binary. */
  readonly kind: "heading" | "same" | "added" | "removed" | "note";
  /** Without git's prefix character. */
  readonly text: string;
  /** The line's number before and after the change, where it exists. */
  readonly oldNumber?: number;
  readonly newNumber?: number;
}

const hunk = /^@@ -(\d+)(?:,\d+)? \+(\d+)(?:,\d+)? @@ ?(.*)$/s;

/** The encodings of a file before and after a change. */
export interface PatchEncodings {
  readonly before: string;
  readonly after: string;
}

/** The encodings of most patches. */
export const utf8Encodings: PatchEncodings = { before: "utf-8", after: "utf-8" };

/** Reads the hunks of one file, as `Patch.content` has them. */
export function patchLines(content: Buffer, { before, after }: PatchEncodings = utf8Encodings): readonly PatchLine[] {
  const newTexts = decodeAs(after, content).split("\n");
  const oldTexts = before === after ? newTexts : decodeAs(before, content).split("\n");
  const texts = newTexts.map((text, at) => (text.startsWith("-") ? (oldTexts[at] ?? text) : text));
  if (texts.at(-1) === "") texts.pop();
  // Hide carriage returns if every line ends with one.
  const changed = texts.filter((text) => /^[ +-]/.test(text));
  const cut = changed.length > 0 && changed.every((text) => text.endsWith("\r")) ? -1 : undefined;
  const lines: PatchLine[] = [];
  let oldNumber = 0;
  let newNumber = 0;
  for (const line of texts) {
    const text = line.slice(1, cut);
    const heading = line.startsWith("@") ? hunk.exec(line) : null;
    if (heading) {
      oldNumber = Number(heading[1]);
      newNumber = Number(heading[2]);
      lines.push({ kind: "heading", text: heading[3] ?? "" });
    } else if (line.startsWith("+")) lines.push({ kind: "added", text, newNumber: newNumber++ });
    else if (line.startsWith("-")) lines.push({ kind: "removed", text, oldNumber: oldNumber++ });
    else if (line.startsWith(" ")) lines.push({ kind: "same", text, oldNumber: oldNumber++, newNumber: newNumber++ });
    else lines.push({ kind: "note", text: line.startsWith("\\ ") ? line.slice(2) : line });
  }
  return lines;
}
