import type { CliContext } from "../context.ts";
import { formatAddress } from "../format-address.ts";
import { fetchReports } from "../member-reports.ts";
import { formatJson, formatTable, plain } from "../output.ts";
import { resolveStorage } from "../repo/storage.ts";
import { checkRepositoryPath } from "../repository-argument.ts";
import { type AddrOptions, withClient } from "../with-client.ts";

/** Prints the owners of a repository in order, and the fingerprint of every node's view of the ring. */
export async function runRoute(repo: string, options: AddrOptions, context: CliContext): Promise<number> {
  const relativePath = checkRepositoryPath(repo);
  const { owners, route, views } = await withClient(options, context, async (client, signal, connect) => {
    const repository = { storageName: (await resolveStorage({}, client, signal)).name, relativePath };
    const [route, { members }] = await Promise.all([
      client.cluster.route({ repository }, { signal }),
      client.cluster.listMembers({}, { signal }),
    ]);
    const present = members.filter((member) => member.status !== "left");
    const addresses = new Map(members.map((member) => [member.name, formatAddress(member)]));
    const owners = route.owners.map((owner) => ({ ...owner, grpc: addresses.get(owner.name) ?? owner.grpcAddress }));
    const reports = await fetchReports(present, connect, context, signal);
    return { owners, route, views: new Map([...reports].map(([name, report]) => [name, report?.fingerprint ?? null])) };
  });
  const { stdout } = context.io;
  if (options.json) {
    const { replicas, ringFingerprint, usualReplicas } = route;
    const zone = { zone: route.zone || null, zone_pinned: route.zonePinned };
    const ownersJson = owners.map(({ name, grpc, httpUrl }) => ({ name, grpc, http: httpUrl }));
    stdout(
      formatJson({
        repository: repo,
        replicas,
        usual_replicas: usualReplicas,
        ...zone,
        owners: ownersJson,
        fingerprint: ringFingerprint,
        views: Object.fromEntries(views),
      }),
    );
    return 0;
  }
  stdout(
    `${plain(repo)}: repository hash ${plain(route.repositoryHash)}, ${route.replicas} to own it, ring ${plain(route.ringFingerprint)}\n\n`,
  );
  if (route.replicas > route.usualReplicas) {
    stdout(`hot repository; normally it has ${route.usualReplicas} ${route.usualReplicas === 1 ? "owner" : "owners"}\n\n`);
  }
  if (route.zone !== "") stdout(`its zone is ${plain(route.zone)}, ${route.zonePinned ? "pinned" : "preferred"}\n\n`);
  const rows = owners.map((owner) => [
    owner.name,
    owner.grpc,
    owner.httpUrl,
    owner.zone,
    owner.weight,
    owner.siteHash,
    owner.cost.toPrecision(8),
  ]);
  stdout(formatTable(["OWNER", "GRPC", "HTTP", "ZONE", "WEIGHT", "SITE HASH", "COST"], rows));
  stdout("\n");
  stdout(
    formatTable(
      ["NODE", "ITS RING"],
      [...views].map(([name, fingerprint]) => [name, fingerprint ?? "no response"]),
    ),
  );
  if (new Set([...views.values(), route.ringFingerprint].filter((view) => view !== null)).size > 1)
    stdout("\nthe nodes do not see the same ring yet\n");
  return 0;
}
