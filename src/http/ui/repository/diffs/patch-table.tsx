import { raw } from "hono/html";
import { type Child, Fragment } from "hono/jsx";
import { afterPollPhase } from "../../../../base/index.ts";
import { plainText } from "../../layout/plain-text.ts";
import { type ChangedSpan, changedSpan } from "./changed-span.ts";
import { type LinePair, linePairs } from "./line-pairs.ts";
import type { PatchLine } from "./patch-lines.ts";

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
