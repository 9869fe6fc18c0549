import { beforeEach, expect, test } from "vitest";
import { neverAborted, systemClock, systemRandom, unknownCaller } from "../../../../src/base/index.ts";
import type { OutboxEntry } from "../../../../src/hooks/index.ts";
import { noMetrics, silentLogger } from "../../../../src/observability/index.ts";
import type { RefUpdate } from "../../../../src/refs/index.ts";
import { StoredOutbox } from "../../../../src/repository/clustered/stored-outbox.ts";
import { createRepositoryStorage, type RepositoryStorage } from "../../../../src/storage/index.ts";
import { readAll } from "../../../support/base/read-all.ts";
import { MemoryObjectStore } from "../../../support/storage/memory-object-store.ts";

const zero = "0".repeat(40);
const [one, two] = ["1".repeat(40), "2".repeat(40)];
const hourMs = 3_600_000;
const path = "a.git";

let nowMs: number;
let store: MemoryObjectStore;
let storage: RepositoryStorage;

beforeEach(async () => {
  nowMs = Date.now();
  store = new MemoryObjectStore({ now: () => nowMs });
  const clock = { ...systemClock, now: () => nowMs };
  storage = createRepositoryStorage({ writer: "n1" }, { store, clock, random: systemRandom, logger: silentLogger, metrics: noMetrics });
  await storage.selfTest(neverAborted);
  await storage.create(path, { objectFormat: "sha1", head: "refs/heads/main" }, neverAborted);
});

const noticesOf = (self: string, nodes: Readonly<Record<string, boolean>>, isMine = true) =>
  new StoredOutbox({
    ...{ store, storage, logger: silentLogger, clock: { ...systemClock, now: () => nowMs } },
    cluster: { self, nodes: () => new Map(Object.entries(nodes)), isMine: () => isMine },
  });

const command = (name: string, oldOid: string, newOid: string): RefUpdate => ({ ref: `refs/heads/${name}`, oldOid, newOid });

const notice = (change: Partial<OutboxEntry> = {}): OutboxEntry => ({
  ...{ id: "1", node: "n1", base: 1, writtenAtMs: nowMs, listeners: ["scripts"], moved: false },
  ...{ repository: { storageName: "default", relativePath: path }, caller: unknownCaller, pushOptions: [] },
  commands: [command("a", zero, one)],
  ...change,
});

async function push(...updates: RefUpdate[]): Promise<void> {
  const base = await storage.newest(path, neverAborted);
  if (!base) throw new Error("no repository");
  await storage.publish({ path, base, updates, atomic: false, packs: [], disconnected: async () => [] }, neverAborted);
}

test("a node looks after what it left itself, and after what dead nodes left if the repository is its own", async () => {
  await noticesOf("n1", {}).put(notice(), neverAborted);
  const left = async (...args: Parameters<typeof noticesOf>) => {
    const found = await readAll(noticesOf(...args).pending((id) => id === "busy", neverAborted));
    return (await Promise.all(found.map((read) => read(neverAborted)))).flatMap((read) => read?.id ?? []);
  };
  expect(await left("n1", { n1: true })).toEqual(["1"]);
  expect(await left("n2", { n1: true, n2: true })).toEqual([]);
  expect(await left("n2", { n1: false, n2: true })).toEqual(["1"]);
  expect(await left("n2", { n1: false, n2: true }, false)).toEqual([]);
  // Gossip may not know yet that the node lives.
  expect(await left("n2", { n2: true })).toEqual([]);
  nowMs += 2 * hourMs;
  expect(await left("n2", { n2: true })).toEqual(["1"]);
  await noticesOf("n1", {}).put(notice({ id: "busy" }), neverAborted);
  expect(await left("n1", { n1: true })).toEqual(["1"]);
  await noticesOf("n2", {}).remove(notice(), neverAborted);
  expect(await left("n1", { n1: true })).toEqual([]);
});

test("the generations after the base show which refs a push has moved, also when others have pushed since", async () => {
  const moved = async (change: Partial<OutboxEntry> = {}) =>
    (await noticesOf("n2", {}).appliedCommands(notice(change), neverAborted))?.map(({ ref }) => ref);
  expect(await moved()).toBeUndefined();
  await push(command("other", zero, two));
  expect(await moved()).toBeUndefined();
  await push(command("a", zero, one));
  await push(command("a", one, two));
  expect(await moved()).toEqual(["refs/heads/a"]);
  expect(await moved({ commands: [command("a", zero, one), command("b", zero, one)] })).toEqual(["refs/heads/a"]);
  expect(await moved({ base: 4, commands: [command("a", two, zero)] })).toBeUndefined();
  await push(command("a", two, zero));
  expect(await moved({ base: 4, commands: [command("a", two, zero)] })).toEqual(["refs/heads/a"]);
  const never = { commands: [command("c", zero, one)] };
  expect(await moved({ ...never, writtenAtMs: nowMs - 2 * hourMs })).toEqual([]);
  await storage.remove(path, neverAborted);
  expect(await moved(never)).toEqual([]);
});

test("each generation is looked at once, however often a push is looked for", async () => {
  let looks = 0;
  const historyPastDamage: typeof storage.historyPastDamage = (...args) => {
    looks++;
    return storage.historyPastDamage(...args);
  };
  const refTable: typeof storage.refTable = (...args) => storage.refTable(...args);
  const clock = { ...systemClock, now: () => nowMs };
  const cluster = { self: "n1", nodes: () => new Map(), isMine: () => true };
  const notices = new StoredOutbox({ store, storage: { historyPastDamage, refTable }, logger: silentLogger, clock, cluster });
  for (let i = 0; i < 5; i++) await push(command(`other${i}`, zero, two));
  expect(await notices.appliedCommands(notice(), neverAborted)).toBeUndefined();
  looks = 0;
  expect(await notices.appliedCommands(notice(), neverAborted)).toBeUndefined();
  expect(looks).toBe(1);
  await push(command("a", zero, one));
  for (let i = 0; i < 2; i++) expect(await notices.appliedCommands(notice(), neverAborted)).toHaveLength(1);
});
