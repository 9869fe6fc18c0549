/** One line of a benchmark: a figure of this program next to the peer's, measured in the same run. */
export interface Figure {
  readonly name: string;
  readonly unit: string;
  readonly ours: number;
  readonly peer: number;
  readonly peerName: string;
  /** ours / peer, or the median of the pairs' ratios if there are pairs. Undefined if a ratio has no meaning. */
  readonly ratio: number | undefined;
  readonly aim: string;
}

/** The middle value, or the mean of the two middle values. */
export function median(values: readonly number[]): number {
  const sorted = [...values].sort((a, b) => a - b);
  const middle = sorted.length >> 1;
  return sorted.length % 2 === 1 ? (sorted[middle] as number) : ((sorted[middle - 1] as number) + (sorted[middle] as number)) / 2;
}

/** Measures two things in turn and swaps their order in each round. The first round does not count. */
export async function pairwise(
  rounds: number,
  ours: (round: number) => Promise<number>,
  peer: (round: number) => Promise<number>,
): Promise<{ ours: number; peer: number; ratio: number }> {
  const pairs: [number, number][] = [];
  for (let round = 0; round <= rounds; round++) {
    const first = round % 2 === 0 ? await ours(round) : await peer(round);
    const second = round % 2 === 0 ? await peer(round) : await ours(round);
    if (round > 0) pairs.push(round % 2 === 0 ? [first, second] : [second, first]);
  }
  return { ours: median(pairs.map(([a]) => a)), peer: median(pairs.map(([, b]) => b)), ratio: median(pairs.map(([a, b]) => a / b)) };
}

/** Returns the time that `work` takes, in milliseconds. */
export async function timed(work: () => unknown): Promise<number> {
  const start = process.hrtime.bigint();
  await work();
  return Number(process.hrtime.bigint() - start) / 1e6;
}

/** Three significant digits, or a whole number from 100 on. */
export function formatNumber(value: number): string {
  return value >= 100 || value === 0 ? value.toFixed(0) : value.toPrecision(3);
}

/** Writes a Markdown table for docs/benchmarks.md, each row as soon as it is available. With `withGoals`, a column has the goals. */
export async function printFigures(
  title: string,
  figures: Iterable<Figure> | AsyncIterable<Figure>,
  { write, withGoals }: { readonly write: (line: string) => void; readonly withGoals: boolean },
): Promise<void> {
  const row = (cells: readonly string[], goal: string) => write(`| ${[...cells, ...(withGoals ? [goal] : [])].join(" | ")} |`);
  write(`\n${title}\n`);
  row(["Figure", "Ours", "Peer", "Ratio"], "Goal");
  row(["---", "---", "---", "---"], "---");
  for await (const { name, unit, ours, peer, peerName, ratio, aim } of figures) {
    const peerText = peer === 0 && ratio === undefined ? "" : `${formatNumber(peer)} ${unit}, ${peerName}`;
    row([name.trim(), `${formatNumber(ours)} ${unit}`, peerText, ratio === undefined ? "" : formatNumber(ratio)], aim);
  }
}

/** A figure that has no peer. */
export function figureAlone(name: string, unit: string, ours: number, aim: string): Figure {
  return { name, unit, ours, peer: 0, peerName: "none", ratio: undefined, aim };
}
