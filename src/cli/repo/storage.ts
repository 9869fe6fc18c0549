import { defaultStorageName, type RepositoryName } from "../../base/index.ts";
import type { CliClient } from "../client.ts";
import type { CliContext } from "../context.ts";
import { type AddrOptions, withClient } from "../with-client.ts";

/** Options of every `repo` command. */
export interface RepoOptions extends AddrOptions {
  readonly storage?: string;
}

/** One storage of the queried node. */
interface Storage {
  readonly name: string;
  /** The base URL of its repositories; "" if the node does not send it. */
  readonly httpUrl: string;
  /** Identifies the cluster, or the storage of a standalone node. */
  readonly scopeId: string;
}

/** Returns the storage that the options name, or the node's default one. */
export async function resolveStorage({ storage }: Partial<RepoOptions>, client: CliClient, signal: AbortSignal): Promise<Storage> {
  const { storages, clusterId, node } = await client.cluster.status({}, { signal });
  // An older node does not list its only storage.
  const name = storage ?? storages[0]?.name ?? defaultStorageName;
  const httpUrl = storages.find((each) => each.name === name)?.httpUrl ?? "";
  return { name, httpUrl, scopeId: clusterId || `${node}/${name}` };
}

/** What a request about one repository needs. */
export interface RepositoryCall {
  readonly client: CliClient;
  readonly repository: RepositoryName;
  readonly signal: AbortSignal;
}

/** Like `withClient`, for a repository in the storage that the options name. */
export async function withRepository<T>(
  relativePath: string,
  options: RepoOptions,
  context: CliContext,
  fn: (call: RepositoryCall) => Promise<T>,
  timeoutMs?: number,
): Promise<T> {
  const work = async (client: CliClient, signal: AbortSignal) => {
    const { name: storageName } = await resolveStorage(options, client, signal);
    return await fn({ client, repository: { storageName, relativePath }, signal });
  };
  return await withClient(options, context, work, timeoutMs);
}
