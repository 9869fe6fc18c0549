import type { ServerNode } from "./server-fixture.ts";

/** How many generations committed more than one push, and how many pushes they had. */
export interface BatchCounts {
  readonly batches: number;
  readonly pushes: number;
}

export async function batchCounts(...nodes: readonly ServerNode[]): Promise<BatchCounts> {
  const lines = (await Promise.all(nodes.map((node) => node.metrics()))).flatMap((text) => text.split("\n"));
  const total = (suffix: string) =>
    lines
      .filter((line) => line.startsWith(`gitaly_storage_commit_group_size_${suffix} `))
      .reduce((sum, line) => sum + Number(line.split(" ")[1]), 0);
  const single = total('bucket{le="1"}');
  return { batches: total("count") - single, pushes: total("sum") - single };
}
