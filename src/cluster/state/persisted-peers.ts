import { join } from "node:path";
import * as z from "zod";
import { readFileIfExists, writeFileAtomic } from "../../base/index.ts";
import { PeriodicTask, type TaskDeps } from "../../tasks/index.ts";

/** Enough to find the cluster again, and few enough to contact all of them at a start. */
const maxPeers = 16;
const writeIntervalMs = 1000;
/** The write blocks the event loop, and only a later start needs the file. */
const retry = { firstMs: 1000, maxMs: 60_000 };
const schema = z.object({
  clusterId: z.string(),
  gossip: z.array(z.string().max(300)).max(maxPeers),
  // Earlier versions did not write it.
  recordFormat: z.number().int().min(1).default(1),
});

export interface PersistedPeers {
  /** Gossip addresses, HOST:PORT. */
  readonly gossip: readonly string[];
  /** The newest format of generation records that all of them read. */
  readonly recordFormat: number;
}

const fileOf = (dataDir: string) => join(dataDir, "peers.json");

/**
 * Reads what this node knew of other members before it stopped. With their addresses, nodes that restart together without a join address find
 * each other. Undefined if it knew none, or if the file is damaged or belongs to another cluster.
 */
export function readPersistedPeers(dataDir: string, clusterId: string): PersistedPeers | undefined {
  try {
    const persisted = schema.parse(JSON.parse(readFileIfExists(fileOf(dataDir)) ?? "null"));
    return persisted.clusterId === clusterId && persisted.gossip.length > 0 ? persisted : undefined;
  } catch {
    return undefined;
  }
}

/**
 * Writes what is known of the live members whenever it changes, about once a second at most. When this node is the only one left, the
 * file keeps the addresses of the last members.
 */
export function persistPeersTask(dataDir: string, clusterId: string, current: () => PersistedPeers, deps: TaskDeps): PeriodicTask {
  let written = readPersistedPeers(dataDir, clusterId);
  const work = () => {
    const { gossip: live, recordFormat } = current();
    const gossip = live.length > 0 ? [...live].sort().slice(0, maxPeers) : (written?.gossip ?? []);
    if (gossip.length === 0 || (gossip.join() === written?.gossip.join() && recordFormat === written.recordFormat)) return;
    writeFileAtomic(fileOf(dataDir), `${JSON.stringify({ clusterId, gossip, recordFormat })}\n`);
    written = { gossip, recordFormat };
  };
  const failureLog = { message: "cannot write the list of members for a later start" };
  return new PeriodicTask({ name: "peer_list", intervalMs: writeIntervalMs, retry, work, failureLog }, deps);
}
