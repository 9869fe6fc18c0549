import { raw } from "hono/html";
import { type Child, Fragment } from "hono/jsx";
import { afterPollPhase } from "../../../../base/index.ts";
import { plainText } from "../../layout/plain-text.ts";
import type { PatchLine } from "./patch-lines.ts";

/** The span in which a line differs from its other version: from `start` up to `end`. */
interface ChangedSpan {
  readonly start: number;
  readonly end: number;
}

/** Longer lines get no inline highlighting. */
const maxLength = 1000;

/** The versions of one line before and after a change. A hunk header, a note or a context line is paired with itself. */
interface LinePair {
  readonly before: PatchLine | undefined;
  readonly after: PatchLine | undefined;
}

/** Yields to the event loop after rendering this many rows. */
const rowsPerYield = 300;

interface PatchTableProps {
  readonly lines: readonly PatchLine[];
  /** Whether the diff is shown side by side. */
  readonly isSplit: boolean;
}

/** The changed lines of a file, with their context. */
export async function PatchTable({ lines, isSplit }: PatchTableProps): Promise<Child> {
  const pairs = linePairs(lines);
  const parts = new Map(pairs.flatMap(spansOf));
  const blocks = isSplit
    ? await renderInBatches(pairs, ({ before, after }) => <SplitRow before={before} after={after} parts={parts} />)
    : await renderInBatches(lines, (line) => <UnifiedRow line={line} part={parts.get(line)} />);
  return (
    <table class="patch">
      <colgroup>
        <col class="number" />
        <col class={isSplit ? undefined : "number"} />
        {isSplit && <col class="number" />}
        <col />
      </colgroup>
      <tbody>{blocks}</tbody>
    </table>
  );
}

/** Renders many rows without blocking the event loop. */
async function renderInBatches<T>(items: readonly T[], row: (item: T) => Child): Promise<Child[]> {
  const blocks: Child[] = [];
  for (let at = 0; at < items.length; at += rowsPerYield) {
    await afterPollPhase();
    const rows = (<Fragment>{items.slice(at, at + rowsPerYield).map(row)}</Fragment>).toString();
    blocks.push(raw(await rows));
  }
  return blocks;
}

function spansOf({ before, after }: LinePair): (readonly [PatchLine, ChangedSpan])[] {
  const found = before && after && before !== after ? changedSpan(before.text, after.text) : undefined;
  return found ? [[before as PatchLine, found.before] as const, [after as PatchLine, found.after] as const] : [];
}

function UnifiedRow({ line, part }: { readonly line: PatchLine; readonly part: ChangedSpan | undefined }): Child {
  return (
    <tr class={line.kind}>
      <td data-n={line.oldNumber} />
      <td data-n={line.newNumber} />
      <td>{textOf(line, part)}</td>
    </tr>
  );
}

function SplitRow({ before, after, parts }: LinePair & { readonly parts: ReadonlyMap<PatchLine, ChangedSpan> }): Child {
  if (before === after && before?.kind !== "same") {
    return (
      <tr class={before?.kind}>
        <td />
        <td colspan={3}>{before && textOf(before, undefined)}</td>
      </tr>
    );
  }
  return (
    <tr>
      <td data-n={before?.oldNumber} />
      <td class={before?.kind ?? "none"}>{before && textOf(before, parts.get(before))}</td>
      <td data-n={after?.newNumber} />
      <td class={after?.kind ?? "none"}>{after && textOf(after, parts.get(after))}</td>
    </tr>
  );
}

function textOf({ text }: PatchLine, part: ChangedSpan | undefined): Child {
  if (!part || part.start === part.end) return plainText(text);
  return [
    plainText(text.slice(0, part.start)),
    <mark>{plainText(text.slice(part.start, part.end))}</mark>,
    plainText(text.slice(part.end)),
  ];
}

/**
 * Finds the span in which two versions of a line differ, in whole words. Undefined if they have too little in common to be versions of one
 * line.
 */
export function changedSpan(before: string, after: string): { readonly before: ChangedSpan; readonly after: ChangedSpan } | undefined {
  const shorter = Math.min(before.length, after.length);
  if (Math.max(before.length, after.length) > maxLength) return undefined;
  let start = 0;
  while (start < shorter && before[start] === after[start]) start++;
  while (start > 0 && (isInWord(before, start) || isInWord(after, start))) start--;
  let tail = 0;
  while (tail < shorter - start && before.at(-1 - tail) === after.at(-1 - tail)) tail++;
  while (tail > 0 && (isInWord(before, before.length - tail) || isInWord(after, after.length - tail))) tail--;
  const common = (before.slice(0, start) + before.slice(before.length - tail)).trim().length;
  if (common * 4 < shorter) return undefined;
  return { before: { start, end: before.length - tail }, after: { start, end: after.length - tail } };
}

/** Whether `at` is inside a word. All non-ASCII code units are treated as letters, so that no character is split either. */
function isInWord(text: string, at: number): boolean {
  return isLetter(text[at - 1]) && isLetter(text[at]);
}

function isLetter(unit: string | undefined): boolean {
  return unit !== undefined && /[\w\u0080-\uffff]/.test(unit);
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
