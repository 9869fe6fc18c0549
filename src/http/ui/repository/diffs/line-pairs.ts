import type { PatchLine } from "./patch-lines.ts";

/** The versions of one line before and after a change. A hunk header, a note or a context line is paired with itself. */
export interface LinePair {
  readonly before: PatchLine | undefined;
  readonly after: PatchLine | undefined;
}

/** Puts removed lines beside the added ones that follow them. */
export function linePairs(lines: readonly PatchLine[]): readonly LinePair[] {
  const pairs: LinePair[] = [];
  for (let at = 0; at < lines.length; ) {
    const removed = runOf(lines, at, "removed");
    const added = runOf(lines, at + removed.length, "added");
    for (let row = 0; row < Math.max(removed.length, added.length); row++) pairs.push({ before: removed[row], after: added[row] });
    at += removed.length + added.length;
    if (removed.length + added.length > 0) continue;
    pairs.push({ before: lines[at], after: lines[at] });
    at++;
  }
  return pairs;
}

function runOf(lines: readonly PatchLine[], from: number, kind: PatchLine["kind"]): readonly PatchLine[] {
  let end = from;
  while (lines[end]?.kind === kind) end++;
  return lines.slice(from, end);
}
