import { CodedError, grpcUrl } from "../../base/index.ts";
import type { CliClient } from "../client.ts";
import type { CliContext } from "../context.ts";
import { formatBytes, formatJson, formatTable } from "../output.ts";
import { Progress } from "../progress.ts";
import { checkRepositoryPath } from "../repository-argument.ts";
import { type AddrOptions, longCommandTimeoutMs, withClient } from "../with-client.ts";
import { resolveStorage } from "./storage.ts";

/** One repository on one of its owners. */
interface Row {
  readonly relative_path: string;
  readonly node: string;
  readonly fetched_bytes: number;
  readonly problem: string;
}

/** Prefetches repositories into their owners' caches. Fails if one of them could not be fetched. */
export async function runRepoWarm(repos: readonly string[], options: AddrOptions, context: CliContext): Promise<number> {
  const paths = [...new Set(repos.map(checkRepositoryPath))];
  const work = async (client: CliClient, signal: AbortSignal, connect: (address: string) => CliClient) => {
    const rows: Row[] = [];
    const progress = new Progress(context);
    const { name: storageName } = await resolveStorage({}, client, signal);
    const owners = await ownersOf(storageName, paths, client, signal);
    const total = [...owners.values()].reduce((sum, { paths: owned }) => sum + owned.length, 0);
    await Promise.all(
      [...owners].map(async ([node, { address, paths: owned }]) => {
        for await (const row of warmOn(node, connect(address), storageName, owned, signal)) {
          rows.push(row);
          progress.show(() => ({ share: rows.length / total, text: `${rows.length} of ${total} repositories fetched` }));
        }
      }),
    );
    progress.end();
    return rows;
  };
  const rows = await withClient(options, context, work, longCommandTimeoutMs);
  if (options.json) context.io.stdout(formatJson(rows));
  else {
    const result = ({ fetched_bytes, problem }: Row) =>
      problem || (fetched_bytes === 0 ? "already cached" : `fetched ${formatBytes(fetched_bytes)}`);
    const cells = rows.map((row) => [row.relative_path, row.node, result(row)]);
    context.io.stdout(formatTable(["REPOSITORY", "NODE", "RESULT"], cells));
  }
  return rows.some(({ problem }) => problem !== "") ? 1 : 0;
}

/** The repositories of each owner, in the given order. Errors: `node_unavailable` if a repository has no owner. */
async function ownersOf(
  storageName: string,
  paths: readonly string[],
  client: CliClient,
  signal: AbortSignal,
): Promise<ReadonlyMap<string, { readonly address: string; readonly paths: string[] }>> {
  const { members } = await client.cluster.listMembers({}, { signal });
  const addresses = new Map(members.map(({ name, grpcAddress, grpcTls }) => [name, grpcUrl(grpcAddress, grpcTls)]));
  const owners = new Map<string, { readonly address: string; readonly paths: string[] }>();
  for (const relativePath of paths) {
    const route = await client.cluster.route({ repository: { storageName, relativePath } }, { signal });
    if (route.owners.length === 0) throw new CodedError("node_unavailable", "no node owns repositories now", { relativePath });
    for (const { name, grpcAddress } of route.owners) {
      const owner = owners.get(name) ?? { address: addresses.get(name) ?? grpcUrl(grpcAddress, false), paths: [] };
      owner.paths.push(relativePath);
      owners.set(name, owner);
    }
  }
  return owners;
}

async function* warmOn(
  node: string,
  owner: CliClient,
  storageName: string,
  paths: readonly string[],
  signal: AbortSignal,
): AsyncGenerator<Row> {
  await using client = owner;
  const repositories = paths.map((relativePath) => ({ storageName, relativePath }));
  for await (const { relativePath, fetchedBytes, problem } of client.cluster.warmRepositories({ repositories }, { signal })) {
    yield { relative_path: relativePath, node, fetched_bytes: Number(fetchedBytes), problem };
  }
}
