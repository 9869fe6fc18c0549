import type { ServerNode } from "./server-fixture.ts";

/** How many generations of a node committed more than one push, and how many pushes they had. */
export async function sharedCommits(node: ServerNode): Promise<{ readonly batches: number; readonly pushes: number }> {
  const lines = (await node.metrics()).split("\n");
  const read = (suffix: string) =>
    Number(lines.find((line) => line.startsWith(`gitaly_storage_commit_group_size_${suffix} `))?.split(" ")[1] ?? 0);
  const single = read('bucket{le="1"}');
  return { batches: read("count") - single, pushes: read("sum") - single };
}
