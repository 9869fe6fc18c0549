import { GarbageSweep } from "../../../src/maintenance/index.ts";
import { noMetrics, silentLogger } from "../../../src/observability/index.ts";
import { writeChangeMark } from "../../../src/storage/changes/change-marks.ts";
import { SweepMarks } from "../../../src/storage/index.ts";
import { changeMarksPrefix, encodeRepositoryPath, markersCheckedKey } from "../../../src/storage/records/keys.ts";
import { markerKeys } from "../../../src/storage/records/markers.ts";
import { Client } from "./client.ts";
import { hourMs } from "./scene.ts";
import type { World } from "./world.ts";

const maxRounds = 8;

/**
 * Stops all nodes, then lets a fresh one work alone: it must be able to write to every repository, and after its collections the store holds
 * exactly what live repositories need. Files of a life whose marker or tombstone was lost may stay, if the collector reports them.
 */
export async function recover(world: World): Promise<void> {
  const { random, schedule, ledger, objects } = world;
  Object.assign(world.faults, { failure: 0, delay: 0, silence: false });
  world.stopAll();
  schedule.settleLate(random.int(2) === 0);
  await schedule.run(() => ledger.violation === undefined);
  world.trace(() => "recovery begins");
  const node = world.startNode();
  const client = new Client(world, node, 0, true);
  let unaccounted = 0;
  const work = async () => {
    await sweepMarkedPools(world, node);
    if ((await collectAll(client, true)).busy) return ledger.break("the sweeps leave garbage that only a full pass finds");
    for (const path of [...ledger.chains.keys()]) await writeTo(client, path);
    schedule.pass(50 * hourMs);
    // The first round also ends repositories that have expired. What they had is collected a day later.
    await collectAll(client, true);
    for (let round = 1; ; round++) {
      schedule.pass(25 * hourMs);
      const result = await collectAll(client, round % 2 === 0);
      unaccounted = result.unaccounted;
      if (!result.busy) return;
      if (round > maxRounds) return ledger.break(`the store is not clean after ${maxRounds} collections`);
    }
  };
  const working = work().catch((error: unknown) =>
    ledger.break(`recovery failed: ${error instanceof Error ? error.stack : String(error)}`),
  );
  await schedule.run(() => ledger.violation === undefined);
  if (ledger.violation !== undefined) return;
  await working;
  // Where no pool is left, no collection looks after the rest.
  const pools = [...objects.keys()].some((key) => key.startsWith("pools/"));
  const left = [...objects.keys()].filter((key) => pools && !isNeeded(world, key));
  const lostLife = world.lostMarker?.split("/").at(-1)?.slice(0, 32);
  for (const key of left) if (!key.includes(`/p/${lostLife}.`)) ledger.break(`${key} stays for ever`);
  if (unaccounted < left.length) ledger.break(`${left[0]} stays and is not reported`);
  if (unaccounted > 0 && lostLife === undefined) ledger.break("the collector cannot account for files, although nothing was lost");
}

/** Sweeps daily, without a full pass, until the last change mark is gone or has long outlived the retention. */
async function sweepMarkedPools(world: World, { storage, store, clock }: ReturnType<World["startNode"]>): Promise<void> {
  const parts = { store, clock, random: world.random, logger: silentLogger, metrics: noMetrics };
  for (const poolId of world.unconfirmedPools) await writeChangeMark({ poolId }, parts, world.signal);
  const marks = Object.assign(new SweepMarks(parts), { dueShards: async () => [] });
  const deps = { ...parts, storage, marks, isMine: () => true, areMarksComplete: () => true };
  const sweep = new GarbageSweep({ intervalMs: 0, fullPassIntervalMs: 0 }, deps);
  for (let round = 0; round < maxRounds && [...world.objects.keys()].some((key) => key.startsWith(changeMarksPrefix)); round++) {
    world.schedule.pass(25 * hourMs);
    await sweep.sweep(world.signal);
  }
}

/** `busy` says whether a collection deleted something or has to wait. */
async function collectAll({ world, node }: Client, atOnce: boolean): Promise<{ busy: boolean; unaccounted: number }> {
  const result = { busy: false, unaccounted: 0 };
  for await (const pools of node.storage.pools(world.signal)) {
    for (const poolId of pools) {
      const { deleted, heldBack, unaccounted } = await node.storage.collect(poolId, { atOnce }, world.signal);
      if (deleted + heldBack > 0) result.busy = true;
      result.unaccounted += unaccounted;
    }
  }
  return result;
}

async function writeTo(client: Client, path: string): Promise<void> {
  const { world } = client;
  const live = world.ledger.newest(path)?.generation.state === "live";
  if (!live && world.random.int(2) === 0) return;
  const before = world.ledger.newest(path)?.generation.n;
  if (live) await client.do("set HEAD", path);
  else await client.do("create", path);
  await client.do("push", path);
  if (!live && world.ledger.newest(path)?.generation.n === before) world.ledger.break(`${path}: nothing can be written after the recovery`);
}

function isNeeded({ ledger }: World, key: string): boolean {
  if (!key.startsWith("pools/")) return /^(repos|ended|changed)\//.test(key) || key === markersCheckedKey;
  for (const chain of ledger.chains.values()) {
    const newest = chain.at(-1);
    if (newest?.generation.state !== "live") continue;
    if (newest.needs.has(key)) return true;
    const { repoId, poolId, path, ancestors } = newest.generation;
    const first = chain.find(({ generation }) => generation.repoId === repoId);
    const life = { poolId, repoId, n: first?.generation.n ?? 0, encodedPath: encodeRepositoryPath(path) };
    if (markerKeys(life, ancestors.length > 0).includes(key)) return true;
  }
  return false;
}
