import { formatNumber } from "../figures.ts";

/** The cost of one operation on one build, averaged over one round. */
export interface Sample {
  readonly cpuMs: number;
  readonly wallMs?: number;
  readonly perSecond?: number;
  readonly pushesPerBatch?: number;
}

/** The samples of one row, by round. A release that lacks the operation has none. */
export interface RowResult {
  readonly title: string;
  readonly ours: readonly Sample[];
  readonly releases: readonly { readonly name: string; readonly samples: readonly Sample[] }[];
}

export interface Comparison {
  /** The geometric mean of the rounds' ratios. */
  readonly ratio: number;
  /** The 99% confidence interval of that mean, as a factor of at least 1. Undefined with too few rounds. */
  readonly noise: number | undefined;
}

const minRounds = 3;
/** The standard errors in a 99% confidence interval, from `minRounds` rounds on. With more rounds, three are enough. */
const studentT = [9.92, 5.84, 4.6, 4.03, 3.71, 3.5, 3.36, 3.25, 3.17, 3.11, 3.05];
/** A smaller change is not reported, however well the rounds agree: the kernel counts CPU time in steps of 10 ms. */
const minChange = 1.05;

const measures = [
  { key: "cpuMs", name: "CPU", unit: " ms", isCost: true },
  { key: "wallMs", name: "wall", unit: " ms", isCost: true },
  { key: "perSecond", name: "rate", unit: "/s", isCost: false },
  { key: "pushesPerBatch", name: "pushes per batch", unit: "", isCost: false },
] as const;

/** Compares values round by round, which cancels changes in the machine's speed. Undefined if a value is too small to measure. */
export function compare(ours: readonly number[], theirs: readonly number[]): Comparison | undefined {
  const logs = ours.map((value, round) => Math.log(value / (theirs[round] ?? Number.NaN)));
  if (logs.length === 0 || !logs.every(Number.isFinite)) return undefined;
  const center = mean(logs);
  const variance = logs.reduce((sum, log) => sum + (log - center) ** 2, 0) / (logs.length - 1);
  return {
    ratio: Math.exp(center),
    noise: logs.length < minRounds ? undefined : Math.exp((studentT[logs.length - minRounds] ?? 3) * Math.sqrt(variance / logs.length)),
  };
}

export function tableHeader(releases: readonly string[]): readonly string[] {
  const cells = ["Operation", "Measure", "This build", ...releases.flatMap((name) => [name, "Ratio"])];
  return [tableRow(cells), tableRow(cells.map(() => "---"))];
}

/** One Markdown row for each measure of an operation. */
export function tableRows(result: RowResult): readonly string[] {
  return comparisonsOf(result).map(({ name, unit, ours, releases }) => {
    const cells = releases.flatMap(({ values, comparison }) =>
      values.length === 0 ? ["not supported", ""] : [formatNumber(mean(values)) + unit, comparison ? describe(comparison) : "too small"],
    );
    return tableRow([result.title, name, formatNumber(mean(ours)) + unit, ...cells]);
  });
}

/** Names the measures that are worse than a release's beyond the noise, and those that cannot be judged. */
export function verdict(results: readonly RowResult[]): readonly string[] {
  const worse: string[] = [];
  const unknown = new Set<string>();
  for (const result of results) {
    for (const { name, isCost, releases } of comparisonsOf(result)) {
      for (const { release, values, comparison } of releases) {
        if (values.length === 0) continue;
        if (comparison?.noise === undefined) unknown.add(result.title);
        else if ((isCost ? comparison.ratio : 1 / comparison.ratio) > Math.max(minChange, comparison.noise))
          worse.push(`Worse than ${release}: ${result.title}: ${name} ${describe(comparison)}`);
      }
    }
  }
  if (unknown.size > 0) return [...worse, `Not judged, with under ${minRounds} rounds or too little work: ${[...unknown].join("; ")}`];
  return worse.length > 0 ? worse : ["No row is worse beyond the noise between rounds."];
}

function comparisonsOf(result: RowResult) {
  return measures.flatMap((measure) => {
    const valuesOf = (samples: readonly Sample[]) => samples.flatMap((sample) => sample[measure.key] ?? []);
    const ours = valuesOf(result.ours);
    const releases = result.releases.map(({ name, samples }) => {
      const values = valuesOf(samples);
      return { release: name, values, comparison: compare(ours, values) };
    });
    return ours.length === 0 ? [] : [{ ...measure, ours, releases }];
  });
}

function describe({ ratio, noise }: Comparison): string {
  return ratio.toFixed(2) + (noise === undefined ? "" : ` ±${((noise - 1) * 100).toFixed(0)}%`);
}

function mean(values: readonly number[]): number {
  return values.reduce((sum, value) => sum + value, 0) / values.length;
}

function tableRow(cells: readonly string[]): string {
  return `| ${cells.join(" | ")} |`;
}
