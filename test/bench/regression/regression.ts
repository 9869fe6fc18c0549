import { join } from "node:path";
import { tempDir } from "../../support/base/temp-dir.ts";
import { startPostgresCluster } from "../../support/db/postgres-cluster.ts";
import { type Build, currentBuild } from "../../support/releases/builds.ts";
import { startSlowStore } from "../slow-store.ts";
import { MeasuredNode } from "./measured-node.ts";
import { type RowResult, type Sample, tableHeader, tableRows, verdict } from "./report.ts";
import type { Row } from "./rows.ts";

export interface RegressionOptions {
  readonly releases: readonly { readonly name: string; readonly build: Build }[];
  readonly rows: readonly Row[];
  /** The rounds that count, after the warm-up. */
  readonly rounds: number;
  /** Multiplies the number of operations in a round. */
  readonly scale: number;
}

/** Measures each row on this build and on the releases' builds. Yields a Markdown table line by line, then the rows that are worse. */
export async function* benchRegression(options: RegressionOptions): AsyncGenerator<string> {
  const { releases, rows } = options;
  await using postgres = await startPostgresCluster({ replicas: 0 });
  await using dir = await tempDir();
  const nodes: MeasuredNode[] = [];
  const start = async (build: Build, name: string, env: Record<string, string> = {}) => {
    await postgres.sql(postgres.primary, `CREATE DATABASE ${name}`);
    return await MeasuredNode.start(build, join(dir.path, name), { ...env, GITALY_DATABASE_URL: new URL(name, postgres.primary.url).href });
  };
  const measure = async (row: Row) => {
    if (!row.isOnSlowStore) return await measureInTurns(row, nodes, options);
    await using store = await startSlowStore();
    await using ours = await start(currentBuild, `slow${rows.indexOf(row)}`, { GITALY_OBJECT_STORAGE_URL: store.url });
    return await measureInTurns(row, nodes.with(0, ours), options);
  };
  try {
    for (const build of [currentBuild, ...releases.map((release) => release.build)]) nodes.push(await start(build, `node${nodes.length}`));
    yield* tableHeader(releases.map(({ name }) => name));
    const results: RowResult[] = [];
    for (const row of rows) {
      const [ours = [], ...theirs] = await measure(row);
      if (ours.length === 0) throw new Error(`this build does not support the operation: ${row.title}`);
      const result = { title: row.title, ours, releases: releases.map(({ name }, index) => ({ name, samples: theirs[index] ?? [] })) };
      results.push(result);
      yield* tableRows(result);
    }
    yield* ["", ...verdict(results)];
  } finally {
    for (const node of nodes) await node[Symbol.asyncDispose]();
  }
}

/** Returns each node's samples. The order of the nodes is reversed in every other round. */
async function measureInTurns(row: Row, nodes: readonly MeasuredNode[], { rounds, scale }: RegressionOptions): Promise<Sample[][]> {
  const sides = nodes.map((node) => ({ node, samples: [] as Sample[] }));
  for (let round = -(row.warmUpRounds ?? 1); round < rounds; round++) {
    const measure = async ({ node, samples }: (typeof sides)[number]) => {
      const sample = await row.measure(node, (count) => Math.ceil(count * scale));
      if (sample && round >= 0) samples.push(sample);
    };
    if (row.isConcurrent) await Promise.all(sides.map(measure));
    else for (const side of round % 2 === 0 ? sides : [...sides].reverse()) await measure(side);
  }
  return sides.map(({ samples }) => samples);
}
