import { runSeed } from "./run.ts";

/** A run ends at whichever limit comes first. */
export interface SeedRange {
  readonly firstSeed: number;
  readonly minutes: number;
  readonly sequences: number;
}

/** Runs consecutive seeds, every fourth with background compaction. Reports the counts each minute and at the end. Returns the operations. */
export async function runSeeds({ firstSeed, minutes, sequences }: SeedRange, report: (line: string) => void): Promise<number> {
  const startedMs = performance.now();
  const elapsed = () => (performance.now() - startedMs) / 60_000;
  const counts = new Map<string, number>();
  let [done, operations, downloads, reported, batches, batched] = [0, 0, 0, 0, 0, 0];
  const totals = () =>
    `${done} sequences from seed ${firstSeed}, ${operations} operations, ${batches} batches of ${batched} writes, ${elapsed().toFixed(1)} minutes, no failure`;
  while (done < sequences && elapsed() < minutes) {
    const seed = firstSeed + done;
    const { applied, uriDownloads, shared } = await runSeed(seed, seed % 4 === 0);
    for (const name of applied) counts.set(name, (counts.get(name) ?? 0) + 1);
    done++;
    operations += applied.length;
    batches += shared?.batches ?? 0;
    batched += shared?.pushes ?? 0;
    downloads += uriDownloads;
    if (elapsed() >= reported + 1) report(totals());
    reported = Math.floor(elapsed());
  }
  report([...[...counts].map(([name, count]) => `${name} ${count}`).sort(), `packs cloned by URI ${downloads}`].join(", "));
  report(totals());
  return operations;
}
