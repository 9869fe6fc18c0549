import type { Figure } from "../figures.ts";
import { type ForgeLatencyOptions, forgeFigures } from "./forge-figures.ts";
import { holderFigures } from "./holder-figures.ts";
import { type SmallPushOptions, smallPushFigures } from "./small-push-figures.ts";

export interface LatencyOptions extends ForgeLatencyOptions, SmallPushOptions {
  /** Only this part: forge, small or holder. Default: all. */
  readonly only?: string | undefined;
}

/** What the latency of a cloud store costs reads and writes. */
export async function* benchLatency(options: LatencyOptions): AsyncGenerator<Figure> {
  const parts = { forge: forgeFigures, small: smallPushFigures, holder: holderFigures };
  const chosen = Object.entries(parts).filter(([name]) => name === (options.only ?? name));
  if (chosen.length === 0) throw new Error(`--method takes ${Object.keys(parts).join(", ")}`);
  for (const [, figures] of chosen) yield* figures(options);
}
