import { expect, test } from "vitest";
import { neverAborted } from "../../../../src/base/index.ts";
import { AddressRecords } from "../../../../src/cluster/index.ts";
import { listAll } from "../../../../src/objectstore/index.ts";
import { silentLogger } from "../../../../src/observability/index.ts";
import { SimClock } from "../../../support/base/sim-clock.ts";
import { noJitter } from "../../../support/base/sim-random.ts";
import { damage } from "../../../support/storage/damage/key-kinds.ts";
import { MemoryObjectStore } from "../../../support/storage/memory-object-store.ts";

function world() {
  const clock = new SimClock();
  const store = new MemoryObjectStore({ now: () => clock.now() });
  const node = (address: string, isSolo = false, isWritable = true) => {
    const own = { address, isSolo };
    const deps = { clock, random: noJitter, logger: silentLogger, store };
    const records = new AddressRecords({ ...deps, own: () => own, isWritable: () => isWritable, onListed: () => {} });
    const refresh = () => records.task.runOnce().then(() => records.others);
    return { own, records, refresh };
  };
  const keys = async () => (await store.list({ prefix: "probe/" }, neverAborted)).objects.map(({ key }) => key);
  return { clock, store, node, keys };
}

test("the stored keys are frozen, other keys are ignored, and a node on a read-only store only lists", async () => {
  const { store, node, keys } = world();
  const [v4, v6] = [node("10.0.0.1:7946", true), node("[::ffff:0:1]:7946")];
  await v4.refresh();
  expect(await v6.refresh()).toEqual([v4.own]);
  expect(await keys()).toEqual(["probe/nodes/--ffff-0-1_7946", "probe/nodes/10.0.0.1_7946.solo"]);
  for (const name of ["abc.de_7946", "10.0.0.2_0", "10.0.0.2_65536", "10.0.0.2", "10.0.0.2_7946.new"])
    await store.put(`probe/nodes/${name}`, new Uint8Array(), neverAborted);
  // Only the key is read, so damage to the content is harmless.
  await damage(store, "probe/nodes/10.0.0.1_7946.solo", "flip");
  expect(await node("10.0.0.3:7946", false, false).refresh()).toEqual([v6.own, v4.own]);
  expect(await keys()).toHaveLength(7);
});

test("a record ends with a clean leave, or a day after its last refresh", async () => {
  const { clock, node, keys } = world();
  const [stays, killed, leaves] = [node("10.0.0.1:1"), node("10.0.0.2:1"), node("10.0.0.3:1")];
  for (const each of [killed, leaves]) await each.refresh();
  await leaves.records.remove(neverAborted);
  await leaves.refresh();
  await clock.advance(23 * 3_600_000);
  expect(await stays.refresh()).toEqual([{ ...killed.own, isOverdue: true }]);
  await clock.advance(2 * 3_600_000);
  expect(await stays.refresh()).toEqual([]);
  expect(await keys()).toEqual(["probe/nodes/10.0.0.1_1"]);
});

test("nodes that swap their addresses find each other", async () => {
  const { node } = world();
  const [a, b] = [node("10.0.0.1:1"), node("10.0.0.2:1")];
  for (const each of [a, b]) await each.refresh();
  [a.own.address, b.own.address] = [b.own.address, a.own.address];
  expect([await a.refresh(), await b.refresh()]).toEqual([[b.own], [a.own]]);
});

test("the records of killed nodes neither hide a live one nor stay for good, even if they fill a page", async () => {
  const { clock, store, node } = world();
  const stale = Array.from({ length: 1100 }, (_, i) => `probe/nodes/10.0.0.1_${i + 1}`);
  for (const key of stale) await store.put(key, new Uint8Array(), neverAborted);
  await clock.advance(25 * 3_600_000);
  const [a, b] = [node("10.0.0.2:1"), node("10.0.0.3:1")];
  await a.refresh();
  expect(await b.refresh()).toEqual([a.own]);
  expect(await listAll(store, "probe/nodes/10.0.0.1_", neverAborted)).toHaveLength(stale.length - 2 * 16);
});
