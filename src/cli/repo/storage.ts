import { defaultStorageName } from "../../base/index.ts";
import type { CliClient } from "../client.ts";
import type { AddrOptions } from "../with-client.ts";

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
