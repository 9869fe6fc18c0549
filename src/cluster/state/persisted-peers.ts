import { existsSync } from "node:fs";
import { join } from "node:path";
import * as z from "zod";
import { readFileIfExists, splitHostPort, writeFileAtomic } from "../../base/index.ts";
import { PeriodicTask, type TaskDeps } from "../../tasks/index.ts";
import type { MemberPin } from "../membership/format-pins.ts";

/** Enough to find the cluster again, and few enough to contact all of them at a start. */
const maxPeers = 16;
/** How long a member that has left is remembered. */
const formerPeerMs = 7 * 24 * 3_600_000;
const writeIntervalMs = 1000;
/** The write blocks the event loop, and only a later start needs the file. */
const retry = { firstMs: 1000, maxMs: 60_000 };
const schema = z.object({
  clusterId: z.string(),
  gossip: z.array(z.string().max(300)).max(maxPeers),
  // Earlier versions did not write it.
  recordFormat: z.number().int().min(1).default(1),
  pins: z.array(z.object({ node: z.string(), format: z.number().int().min(1), goneAtMs: z.number().optional() })).default([]),
  former: z.record(z.string().max(300), z.number()).default({}),
});

export interface PersistedPeers {
  /** Gossip addresses, HOST:PORT. */
  readonly gossip: readonly string[];
  /** The newest format of generation records that all of them read. */
  readonly recordFormat: number;
  /** Lowest first. */
  readonly pins: readonly MemberPin[];
}

interface RememberedPeers extends PersistedPeers {
  /** When each earlier member left, by its gossip address. */
  readonly former: Readonly<Record<string, number>>;
}

const fileOf = (dataDir: string) => join(dataDir, "peers.json");

/**
 * Reads what this node knew of other members before it stopped. With their addresses, nodes that restart together without a join address find
 * each other. Undefined if it knew none, or if the file is damaged or belongs to another cluster.
 */
export function readPersistedPeers(dataDir: string, clusterId: string): PersistedPeers | undefined {
  return readFile(dataDir, clusterId);
}

/** Whether a node on this data directory has ever had a peer. */
export function hasHadPeers(dataDir: string): boolean {
  return existsSync(fileOf(dataDir));
}

/** The gossip addresses of the last members, and of those that left in the week before `nowMs`. */
export function rememberedPeers(dataDir: string, clusterId: string, nowMs: number): readonly string[] {
  const { gossip = [], former = {} } = readFile(dataDir, clusterId) ?? {};
  const recent = Object.entries(former).flatMap(([address, leftAtMs]) => (nowMs - leftAtMs < formerPeerMs ? [address] : []));
  return [...gossip, ...recent].filter((address) => splitHostPort(address) !== undefined);
}

function readFile(dataDir: string, clusterId: string): RememberedPeers | undefined {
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
  let written: RememberedPeers | undefined = readFile(dataDir, clusterId);
  const textOf = ({ gossip, recordFormat, pins, former }: RememberedPeers) =>
    `${JSON.stringify({ clusterId, gossip, recordFormat, pins, former })}\n`;
  const work = () => {
    const { gossip: live, recordFormat, pins } = current();
    const gossip = live.length > 0 ? [...live].sort().slice(0, maxPeers) : (written?.gossip ?? []);
    const left = (written?.gossip ?? []).map((address): [string, number] => [address, deps.clock.now()]);
    const absent = [...left, ...Object.entries(written?.former ?? {})].filter(([address]) => ![...gossip, ...live].includes(address));
    const next = { gossip, recordFormat, pins: pins.slice(0, maxPeers), former: Object.fromEntries(absent.slice(0, maxPeers)) };
    if (gossip.length === 0 || (written && textOf(next) === textOf(written))) return;
    writeFileAtomic(fileOf(dataDir), textOf(next));
    written = next;
  };
  const failureLog = { message: "cannot write the list of members for a later start" };
  return new PeriodicTask({ name: "peer_list", intervalMs: writeIntervalMs, retry, work, failureLog }, deps);
}
