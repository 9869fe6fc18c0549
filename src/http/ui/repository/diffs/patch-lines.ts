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

/** Reads the hunks of one file, as `Patch.content` has them. Bytes that are not UTF-8 become U+FFFD. */
export function patchLines(content: Buffer): readonly PatchLine[] {
  const texts = content.toString("utf8").split("\n");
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
