import { Readable } from "node:stream";
import { expect, test } from "vitest";
import { forEachInSlices, neverAborted, runInSlices, sortSteps } from "../../src/base/index.ts";
import { lsRefs } from "../../src/git/fetch/ls-refs.ts";
import { makePack, type NewObject } from "../../src/git/objects/make-pack.ts";
import { PktReader } from "../../src/git/protocol/pkt-line.ts";
import { MutableTree } from "../../src/operations/write/files/mutable-tree.ts";
import { TreeDraft } from "../../src/operations/write/files/tree-draft.ts";
import { emptyRefTable, mergeUpdates, RefOverlay, RefStack, type RefView } from "../../src/refs/index.ts";
import { readAll } from "../support/base/read-all.ts";

// Long computations let the event loop run. Each test counts units of work between two turns of the loop.
const count = 20_000;
const [zero, oid] = ["0".repeat(40), "1".repeat(40)];
const empty = RefStack.of(emptyRefTable("sha1"), "sha1");
const updates = (suffix = "", length = count) =>
  Array.from({ length }, (_, at) => ({ ref: `refs/heads/${at}${suffix}`, oldOid: zero, newOid: oid }));

/** Runs `work`, which calls `tick` for each unit. Returns the share of all units that the busiest turn had. */
async function largestShare(work: (tick: () => void) => Promise<unknown>): Promise<number> {
  let [all, inTurn, most] = [0, 0, 0];
  const onTurn = () => {
    inTurn = 0;
    next = setImmediate(onTurn);
  };
  let next = setImmediate(onTurn);
  await work(() => {
    all++;
    most = Math.max(most, ++inTurn);
  }).finally(() => clearImmediate(next));
  return most / all;
}

function counting(refs: RefView, tick: () => void): RefView {
  return {
    get: (name) => {
      tick();
      return refs.get(name);
    },
    *withPrefix(prefix, from) {
      for (const entry of refs.withPrefix(prefix, from)) {
        tick();
        yield entry;
      }
    },
  };
}

/** Counts each read of a field. */
const watched = <T extends object>(value: T, tick: () => void): T =>
  new Proxy(value, {
    get: (target, key) => {
      tick();
      return Reflect.get(target, key);
    },
  });

test.each([
  ["many refs", updates()],
  ["few deep refs", updates("/d".repeat(2000), 100)],
])("merging %s", async (_what, all) => {
  const share = await largestShare(async (tick) => {
    const overlay = new RefOverlay(counting(empty, tick), zero, new Map());
    const merged = await runInSlices(mergeUpdates(overlay, "sha1", { updates: all, atomic: true, disconnected: new Set() }));
    expect(merged.applied).toBe(all.length);
  });
  expect(share).toBeLessThan(0.1);
});

test("many long computations take turns", async () => {
  const share = await largestShare((tick) =>
    Promise.all(Array.from({ length: 8 }, () => forEachInSlices(Array(count), (_item, at) => void (at > 1000 && tick())))),
  );
  expect(share).toBeLessThan(0.01);
});

test("sorting", async () => {
  const items = Array.from({ length: 100_000 }, (_, at) => (at * 7919) % 100_000);
  const share = await largestShare(async (tick) => {
    const compare = (a: number, b: number) => {
      tick();
      return a - b;
    };
    expect((await runInSlices(sortSteps(items, compare))).every((item, at) => item === at)).toBe(true);
  });
  expect(share).toBeLessThan(0.15);
});

test("listing refs", async () => {
  const refs = empty.update(updates());
  const share = await largestShare((tick) => {
    const view = { objectFormat: "sha1", head: "refs/heads/main", symbolicRefs: new Map(), refs: counting(refs, tick) } as const;
    return lsRefs(view, new PktReader({ maxBytes: 4 }, Readable.from([Buffer.from("0000")])));
  });
  expect(share).toBeLessThan(0.15);
});

test("reading the packets of one chunk", async () => {
  const share = await largestShare(async (tick) => {
    const reader = new PktReader({ maxBytes: 4 * count }, Readable.from([Buffer.from("0004".repeat(count))]));
    while (await reader.next()) tick();
  });
  expect(share).toBeLessThan(0.15);
});

test("changing files", async () => {
  const draft = new TreeDraft({ objectFormat: "sha1", readObject: async () => undefined }, undefined);
  const share = await largestShare(async (tick) => {
    for (let at = 0; at < count; at++) await draft.set(`${at}`, watched({ mode: 0o100644, oid }, tick), neverAborted);
  });
  expect(share).toBeLessThan(0.15);
});

test("writing trees", async () => {
  const share = await largestShare((tick) => {
    const tree = new MutableTree();
    for (let at = 0; at < count; at++) tree.set(`${at}`, watched({ name: `${at}`, mode: 0o100644, oid }, tick));
    return tree.write("sha1", new Map());
  });
  expect(share).toBeLessThan(0.15);
});

test("packing objects", async () => {
  const blob: NewObject = { type: "blob", content: Buffer.from("content") };
  expect(await largestShare((tick) => readAll(makePack(Array(3000).fill(watched(blob, tick)), "sha1")))).toBeLessThan(0.15);
});
