import { existsSync, mkdirSync, mkdtempSync, rmdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { persistPeersTask, readPersistedPeers } from "../../../../src/cluster/state/persisted-peers.ts";
import { silentLogger } from "../../../../src/observability/index.ts";
import { SimClock } from "../../../support/base/sim-clock.ts";
import { noJitter } from "../../../support/base/sim-random.ts";

let dir: string;
let stop: AbortController;
let clock: SimClock;
beforeEach(() => {
  dir = mkdtempSync(join(tmpdir(), "kept-peers-"));
  stop = new AbortController();
  clock = new SimClock();
});
afterEach(() => {
  stop.abort();
  rmSync(dir, { recursive: true });
});

test("the file lists at most sixteen live members of one cluster, and keeps the last ones when this node is alone", async () => {
  let live: string[] = Array.from({ length: 20 }, (_, i) => `10.0.0.${i}:7946`);
  let recordFormat = 2;
  const loop = persistPeersTask(dir, "c1", () => ({ gossip: live, recordFormat, pins: [] }), {
    clock,
    random: noJitter,
    logger: silentLogger,
  }).run(stop.signal);
  await clock.advance(1000);
  expect(readPersistedPeers(dir, "c1")).toMatchObject({ gossip: { length: 16 } });
  expect(readPersistedPeers(dir, "c2")).toBeUndefined();
  live = ["10.0.0.7:7946"];
  await clock.advance(1000);
  live = [];
  await clock.advance(5000);
  expect(readPersistedPeers(dir, "c1")).toMatchObject({ gossip: ["10.0.0.7:7946"], recordFormat: 2 });
  recordFormat = 3;
  await clock.advance(1000);
  expect(readPersistedPeers(dir, "c1")).toMatchObject({ gossip: ["10.0.0.7:7946"], recordFormat: 3 });
  stop.abort();
  await loop;
});

test("a failed write is logged once, and retried with backoff", async () => {
  const warnings: string[] = [];
  let live = ["a:1"];
  mkdirSync(join(dir, "peers.json"));
  const logger = { ...silentLogger, warn: (message: string) => void warnings.push(message) };
  const loop = persistPeersTask(dir, "c1", () => ({ gossip: live, recordFormat: 3, pins: [] }), { clock, random: noJitter, logger }).run(
    stop.signal,
  );
  await clock.advance(3000);
  expect(warnings).toHaveLength(1);
  rmdirSync(join(dir, "peers.json"));
  live = ["b:1"];
  await clock.advance(4000);
  expect(readPersistedPeers(dir, "c1")).toMatchObject({ gossip: ["b:1"] });
  stop.abort();
  await loop;
});

test("a node that never knew another member writes no file", async () => {
  const loop = persistPeersTask(dir, "c1", () => ({ gossip: [], recordFormat: 3, pins: [] }), {
    clock,
    random: noJitter,
    logger: silentLogger,
  }).run(stop.signal);
  await clock.advance(10_000);
  expect(existsSync(join(dir, "peers.json"))).toBe(false);
  stop.abort();
  await loop;
});
