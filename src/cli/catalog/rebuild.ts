import { configInput } from "../config-options.ts";
import type { CliContext, CliRebuildCounts } from "../context.ts";
import { formatJson, formatPairs, plain } from "../output.ts";
import type { Stage } from "../progress.ts";
import { runUntilStopped } from "../run-until-stopped.ts";

/** Options of `catalog rebuild`, and those that name the store and the database. */
export interface RebuildOptions extends Readonly<Record<string, unknown>> {
  readonly dryRun?: boolean;
  readonly takeOver?: boolean;
  readonly json?: boolean;
}

const zeroCounts: CliRebuildCounts = {
  stored: 0,
  rows: 0,
  lookedUp: 0,
  added: 0,
  noted: 0,
  corrected: 0,
  removed: 0,
  overtaken: 0,
  damaged: 0,
};

/**
 * Makes the catalog list exactly the repositories in the store, and prints the changes. Returns 1 if it was stopped
 * early or a repository cannot be read.
 */
export async function runCatalogRebuild(options: RebuildOptions, context: CliContext): Promise<number> {
  const { dryRun = false, takeOver = false, json, ...flags } = options;
  const { deps, io } = context;
  const config = deps.loadConfig(configInput(flags, context));
  let counts = zeroCounts;
  const result = await runUntilStopped(context, (progress, signal) =>
    deps.rebuildCatalog(
      config,
      {
        dryRun,
        takeOver,
        onProgress: (current) => {
          counts = { ...current };
          progress.show(() => rebuildStage(counts));
        },
        onDamaged: (repository) =>
          progress.log(`gitaly: ${plain(repository)}: its newest record in the store is damaged; its row stays as it is`),
      },
      signal,
    ),
  );
  const complete = result !== undefined;
  counts = result ?? counts;
  io.stdout(json ? formatJson(toJson(counts, dryRun, complete)) : summary(counts, dryRun, complete));
  return complete && counts.damaged === 0 ? 0 : 1;
}

function toJson(counts: CliRebuildCounts, dryRun: boolean, complete: boolean) {
  const { stored, rows, added, noted, corrected, removed, overtaken, damaged } = counts;
  return { complete, dry_run: dryRun, stored, rows, added, corrected, removed, removals_noted: noted, overtaken, damaged };
}

function summary(counts: CliRebuildCounts, dryRun: boolean, complete: boolean): string {
  const outcome = dryRun ? "nothing was written; it would be" : "done";
  const heading = complete ? outcome : "interrupted; run it again";
  return `${heading}\n\n${formatPairs([
    ["names in the store", counts.stored],
    ["rows compared", counts.rows],
    ["added", counts.added],
    ["corrected", counts.corrected],
    ["removed", counts.removed],
    ["removals noted", counts.noted],
    ["changed concurrently", counts.overtaken],
    ["damaged, skipped", counts.damaged],
  ])}`;
}

/** Estimates the progress of a rebuild. The number of rows is unknown, but most names have one. */
function rebuildStage({ stored, rows, lookedUp }: CliRebuildCounts): Stage {
  return { share: stored === 0 ? 0 : (Math.min(rows, stored) + lookedUp) / (2 * stored), text: text({ stored, rows, lookedUp }) };
}

function text({ stored, rows, lookedUp }: Pick<CliRebuildCounts, "stored" | "rows" | "lookedUp">): string {
  if (lookedUp > 0) return `${lookedUp} of ${stored} names looked up`;
  return rows > 0 ? `${rows} rows compared, ${stored} names in the store` : `${stored} names in the store so far`;
}
