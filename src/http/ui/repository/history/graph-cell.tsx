import type { Child } from "hono/jsx";
import type { GraphRow } from "./commit-graph.ts";

const laneWidth = 12;
/** The rows of the list have this height in `pages.css`. */
const rowHeight = 48;
const middle = rowHeight / 2;
/** Lanes beyond this one are drawn on top of it. */
const lastLane = 11;
const colours = 6;

/** The part of the graph beside one commit. `lanes` is the widest row of the page. */
export function GraphCell({ row, lanes }: { readonly row: GraphRow; readonly lanes: number }): Child {
  const lines = new Map<string, string>();
  const add = (lane: number, path: string) => {
    const colour = `lane${Math.min(lane, lastLane) % colours}`;
    const known = lines.get(colour) ?? "";
    if (!known.includes(path)) lines.set(colour, known + path);
  };
  const x = laneX(row.lane);
  for (const lane of row.beside) add(lane, `M${laneX(lane)} 0V${rowHeight}`);
  for (const lane of row.above)
    add(lane, lane === row.lane ? `M${x} 0V${middle}` : `M${laneX(lane)} 0Q${laneX(lane)} ${middle} ${x} ${middle}`);
  for (const lane of row.below) {
    add(lane, lane === row.lane ? `M${x} ${middle}V${rowHeight}` : `M${x} ${middle}Q${laneX(lane)} ${middle} ${laneX(lane)} ${rowHeight}`);
  }
  return (
    <svg class="graph" width={Math.min(lanes, lastLane + 1) * laneWidth + 4} height={rowHeight} aria-hidden="true">
      {[...lines].map(([colour, path]) => (
        <path class={colour} d={path} />
      ))}
      <circle class={`lane${Math.min(row.lane, lastLane) % colours}`} cx={x} cy={middle} r="4" />
    </svg>
  );
}

/** How many lanes a row needs. */
export function lanesOf({ lane, above, below, beside }: GraphRow): number {
  return Math.max(lane, ...above, ...below, ...beside) + 1;
}

function laneX(lane: number): number {
  return Math.min(lane, lastLane) * laneWidth + 8;
}
