import { checkJson, exitCodeOf, formatCheck } from "../checks.ts";
import type { CliContext } from "../context.ts";
import { formatBytes, formatJson, formatPairs, formatSeconds } from "../output.ts";
import { type AddrOptions, withClient } from "../with-client.ts";

/** Prints the state of the queried node; 1 when one of its checks fails. */
export async function runStatus(options: AddrOptions, context: CliContext): Promise<number> {
  const status = await withClient(options, context, (client, signal) => client.cluster.status({ refresh: true }, { signal }));
  const formatted = {
    node: status.node,
    cluster_id: status.clusterId,
    state: status.state,
    version: status.version,
    git_version: status.gitVersion,
    uptime_seconds: Number(status.uptimeSeconds),
    fingerprint: status.ringFingerprint,
    members: status.memberCount,
    sites: status.siteCount,
    object_storage: status.objectStorage,
    database: status.database,
    cache_bytes: Number(status.cacheBytes),
    disks: status.disks.map(({ name, roomBytes, sizeBytes }) => ({
      name,
      room_bytes: Number(roomBytes),
      size_bytes: Number(sizeBytes),
    })),
    checks: status.checks.map(checkJson),
    standalone: status.standalone,
    storages: status.storages.map(({ name, httpUrl }) => ({ name, http: httpUrl })),
  };
  if (options.json) {
    context.io.stdout(formatJson(formatted));
    return exitCodeOf(formatted.checks);
  }
  const clusterPairs: [string, string | number][] = [
    ["cluster", formatted.cluster_id],
    ["ring", `${formatted.fingerprint}, ${formatted.sites} of ${formatted.members} members ready`],
    ["object store", formatted.object_storage],
    ["database", formatted.database],
    ["cache", formatBytes(formatted.cache_bytes)],
  ];
  const storages = formatted.storages.map(({ name, http }): [string, string] => [`storage ${name}`, http]);
  const disks = formatted.disks.map((disk): [string, string] => [
    `disk ${disk.name}`,
    `${formatBytes(disk.room_bytes)} free of ${formatBytes(disk.size_bytes)}`,
  ]);
  context.io.stdout(
    formatPairs([
      ["node", formatted.node],
      ["state", formatted.state],
      ["version", `${formatted.version}, git ${formatted.git_version}`],
      ["up", formatSeconds(formatted.uptime_seconds)],
      ...(formatted.standalone ? storages : clusterPairs),
      ...disks,
    ]),
  );
  if (formatted.checks.length > 0) context.io.stdout("\n");
  for (const check of formatted.checks) context.io.stdout(formatCheck(check));
  return exitCodeOf(formatted.checks);
}
