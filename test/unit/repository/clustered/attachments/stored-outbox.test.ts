import { beforeEach, expect, test, vi } from "vitest";
import { neverAborted, randomHex, systemClock, systemRandom, unknownCaller } from "../../../../../src/base/index.ts";
import type { OutboxEntry } from "../../../../../src/hooks/index.ts";
import { committedEntry } from "../../../../../src/hooks/outbox.ts";
import { noMetrics, silentLogger } from "../../../../../src/observability/index.ts";
import { parseRefTable, type RefUpdate } from "../../../../../src/refs/index.ts";
import { StoredOutbox } from "../../../../../src/repository/clustered/attachments/stored-outbox.ts";
import { createRepositoryStorage, formatOf, type PublishRequest, type RepositoryStorage } from "../../../../../src/storage/index.ts";
import { encodeRepositoryPath, slotKey } from "../../../../../src/storage/records/keys.ts";
import { readAll } from "../../../../support/base/read-all.ts";
import { MemoryObjectStore } from "../../../../support/storage/memory-object-store.ts";
import { provenStorage } from "../../../../support/storage/scratch-storage.ts";

const zero = "0".repeat(40);
const [one, two] = ["1".repeat(40), "2".repeat(40)];
const hourMs = 3_600_000;
const path = "a.git";

let nowMs: number;
let format: number;
let store: MemoryObjectStore;
let storage: RepositoryStorage;
const clock = { ...systemClock, now: () => nowMs };

beforeEach(async () => {
  nowMs = Date.now();
  format = formatOf.outbox;
  store = new MemoryObjectStore({ now: () => nowMs });
  const deps = { store, clock, random: systemRandom, logger: silentLogger, metrics: noMetrics, sharedRecordFormat: () => format };
  storage = createRepositoryStorage({ writer: "n1" }, deps);
  await storage.selfTest(neverAborted);
  await storage.create(path, { objectFormat: "sha1", head: "refs/heads/main" }, neverAborted);
});

const outboxOf = (self: string, nodes: Readonly<Record<string, boolean>> = {}, isMine = true) =>
  new StoredOutbox({
    ...{ store, storage, clock },
    cluster: { self, nodes: () => new Map(Object.entries(nodes)), isMine: () => isMine },
  });

const command = (name: string, oldOid: string, newOid: string): RefUpdate => ({ ref: `refs/heads/${name}`, oldOid, newOid });
const [a, b] = [command("a", zero, one), command("b", zero, one)];

const entryOf = (commands: readonly RefUpdate[], change: Partial<OutboxEntry> = {}): OutboxEntry => ({
  ...{ id: randomHex(systemRandom, 16), node: "n1", base: 1, writtenAtMs: nowMs, listeners: ["scripts"], moved: false, commands },
  ...{ repository: { storageName: "default", relativePath: path }, caller: unknownCaller, pushOptions: [] },
  ...change,
});

/** Commits the pushes of these entries as one group. */
async function push(...entries: OutboxEntry[]): Promise<void> {
  const base = await storage.newest(path, neverAborted);
  if (!base) throw new Error("no repository");
  const publish = (entry: OutboxEntry) => {
    const committedEntries: PublishRequest["committedEntries"] = (results) =>
      committedEntry(entry, new Set(entry.commands.filter((_, at) => results[at]?.status === "ok")));
    const request = { path, base, updates: entry.commands, atomic: false, packs: [], disconnected: async () => [], committedEntries };
    return storage.publish(request, neverAborted);
  };
  await Promise.all(entries.map(publish));
}

const applied = (entry: OutboxEntry) => outboxOf("n2").appliedCommands(entry, neverAborted);

test("a node delivers its own entries, and those of dead or unknown nodes if it is the repository's first owner", async () => {
  const entry = entryOf([a]);
  await outboxOf("n1").put(entry, neverAborted);
  const left = async (...args: Parameters<typeof outboxOf>) => {
    const found = await readAll(outboxOf(...args).pending(neverAborted));
    return (await Promise.all(found.map(({ read }) => read(neverAborted)))).filter(Boolean);
  };
  expect(await left("n1", { n1: true }, false)).toEqual([entry]);
  expect(await left("n2", { n1: true, n2: true })).toEqual([]);
  expect(await left("n2", { n1: false, n2: true })).toEqual([entry]);
  expect(await left("n2", { n1: false, n2: true }, false)).toEqual([]);
  expect(await left("n2", { n2: true })).toEqual([entry]);
  await outboxOf("n2").remove(entry, neverAborted);
  expect(await left("n1", { n1: true })).toEqual([]);
});

test("the record says which refs a push has moved, whatever others have written", async () => {
  const many = Array.from({ length: 20 }, (_, i) => command(`c${i}`, zero, one));
  const entry = entryOf([a, ...many, b]);
  await push(entryOf([a, b]));
  expect(await applied(entry)).toEqual({ commands: [], openAfter: 2 });
  await push(entry);
  expect(await applied(entry)).toEqual({ commands: many });
});

test("pushes of one group that undo each other have a record", async () => {
  const entries = [entryOf([a]), entryOf([command("a", one, zero)])];
  await push(...entries);
  for (const entry of entries) expect(await applied(entry)).toEqual({ commands: entry.commands });
});

test("the record of a creation commits its entry, and no other", async () => {
  const entry = entryOf([a], { base: 0, repository: { storageName: "default", relativePath: "new.git" } });
  const refs = parseRefTable(Buffer.from(`# pack-refs with: peeled fully-peeled sorted \n${one} ${a.ref}\n`), "sha1");
  const content = { refs, packs: [], attach: async () => {}, outbox: committedEntry(entry, new Set([a])) };
  await storage.create("new.git", { objectFormat: "sha1", head: a.ref, content }, neverAborted);
  expect(await applied(entry)).toEqual({ commands: [a] });
  expect(await applied({ ...entry, id: "0".repeat(32) })).toEqual({ commands: [], openAfter: 1 });
});

test("a record with entries needs no newer reader than one without", async () => {
  await push(entryOf([a]));
  await using released = provenStorage(store, { recordFormat: formatOf.outbox - 1 });
  const newest = await released.newest(path, neverAborted);
  expect(newest).toMatchObject({ n: 2, format: formatOf.checksum });
  expect(newest?.later).toBeUndefined();
});

test("below format 8, each ref counts that may have moved, and the search goes on for the others", async () => {
  format = formatOf.outbox - 1;
  const entry = entryOf([a, b]);
  await push(entryOf([a]));
  expect((await storage.newest(path, neverAborted))?.change).toEqual({ kind: "push", actor: "" });
  expect(await applied(entry)).toEqual({ commands: [a], openAfter: 2 });
  // No generation has the value that the push gave to b.
  await push(entry, entryOf([command("b", one, two)]));
  expect(await applied(entry)).toEqual({ commands: [a, b] });
  expect(await applied({ ...entry, base: 2 })).toEqual({ commands: [b], openAfter: 3 });
  expect(await applied({ ...entry, base: 2, inferred: [1] })).toEqual({ commands: [], openAfter: 3 });
  expect(await applied({ ...entry, node: "n3" })).toEqual({ commands: [a], openAfter: 3 });
});

test.each([7, 8])("in format %i, an entry counts however late it is committed, and ends after an hour or a removal", async (shared) => {
  format = shared;
  const [late, never] = [entryOf([a]), entryOf([b])];
  nowMs += 2 * hourMs;
  await push(late);
  expect(await applied(late)).toEqual({ commands: [a] });
  expect(await applied(never)).toEqual({ commands: [] });
  await storage.remove(path, neverAborted);
  expect(await applied(entryOf([b]))).toEqual({ commands: [] });
});

test("each record is read once, however many entries are looked for and how often", async () => {
  const outbox = outboxOf("n2");
  const entry = entryOf([a]);
  for (let i = 0; i < 5; i++) await push(entryOf([command(`other${i}`, zero, two)]));
  const [gets, refTables] = [vi.spyOn(store, "get"), vi.spyOn(storage, "refTable")];
  await outbox.appliedCommands(entry, neverAborted);
  expect([gets.mock.calls.length, refTables.mock.calls.length]).toEqual([6, 0]);
  const reads = vi.spyOn(storage, "generationAt");
  for (const one of [entry, entryOf([b])]) expect(await outbox.appliedCommands(one, neverAborted)).toEqual({ commands: [], openAfter: 6 });
  expect(reads.mock.calls.map(([, n]) => n)).toEqual([7, 7]);
});

test("an entry counts as committed if a record that may commit it is lost", async () => {
  for (const name of ["x", "y"]) await push(entryOf([command(name, zero, two)]));
  await store.delete(slotKey(encodeRepositoryPath(path), 2), neverAborted);
  expect(await applied(entryOf([a]))).toEqual({ commands: [a] });
});
