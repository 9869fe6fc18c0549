import { expect, test } from "vitest";
import { type GossipRecord, MemberViews, toMemberView } from "../../../../src/cluster/membership/member-view.ts";
import { encodeNodeMeta, type NodeState } from "../../../../src/cluster/membership/node-meta.ts";
import type { NodeMeta, NodeMeta__Output } from "../../../../src/proto/gen/gitaly_gossip/v1/NodeMeta.ts";
import { messageCodec } from "../../../../src/proto/index.ts";
import { ringHashVersion } from "../../../../src/ring/index.ts";

const settings = { replicas: 2, hashSeed: 0n };

const codec = messageCodec<NodeMeta, NodeMeta__Output>("gitaly_gossip.v1.NodeMeta");

function record(name: string, state: GossipRecord["state"], node: NodeState | undefined, weight = 1): GossipRecord {
  const meta = node
    ? encodeNodeMeta({
        grpcAddress: `${name}:1`,
        grpcTls: false,
        httpUrl: `http://${name}:2`,
        weight,
        zone: "z",
        state: node,
        version: "1",
        clusterId: "ab".repeat(16),
      })
    : new Uint8Array();
  return { name, host: "10.0.0.1", port: 7946, meta, state };
}

test("only nodes that are ready own repositories, suspects among them included", () => {
  const view = toMemberView(
    "b",
    [
      record("f", "left", "ready"),
      record("e", "dead", "ready"),
      record("d", "alive", undefined),
      record("c", "suspect", "ready"),
      record("b", "alive", "ready"),
      record("a", "alive", "warming"),
      record("g", "alive", "draining"),
      record("h", "suspect", "draining"),
    ],
    settings,
  );
  expect(view.members.map(({ name, status }) => [name, status])).toEqual([
    ["a", "warming"],
    ["b", "ready"],
    ["c", "suspect"],
    ["d", "alive"],
    ["e", "failed"],
    ["f", "left"],
    ["g", "draining"],
    ["h", "suspect"],
  ]);
  expect(view.ring.sites.map(({ name }) => name)).toEqual(["b", "c"]);
  expect(view.ring.replicas).toBe(2);
});

test.each([-1, Number.NaN, Number.POSITIVE_INFINITY])(
  "a node that announces the weight %d owns nothing, and the view says why",
  (weight) => {
    const { members, ring } = toMemberView("a", [record("a", "alive", "ready", weight)], settings);
    expect(ring.sites).toEqual([]);
    expect(members[0]).toMatchObject({ weight: 0, note: `owns nothing: it announces the weight ${weight}` });
  },
);

test("a node that announces the weight 0 has withdrawn from the ring", () => {
  const { members, ring } = toMemberView("a", [record("a", "alive", "ready", 0)], settings);
  expect(ring.sites).toEqual([]);
  expect(members[0]).toMatchObject({ status: "ready", weight: 0, note: expect.stringContaining("withdrawn from the ring") });
});

test("a node that announces more than the largest weight has the largest weight, and the view says so", () => {
  const { members, ring } = toMemberView("a", [record("a", "alive", "ready", 1e12), record("b", "alive", "ready", 1e6)], settings);
  expect(ring.sites).toEqual([
    { name: "a", weight: 1e6, zone: "z" },
    { name: "b", weight: 1e6, zone: "z" },
  ]);
  expect(members.map(({ weight, note }) => [weight, note])).toEqual([
    [1e6, "weight limited to 1000000: it announces 1000000000000"],
    [1e6, ""],
  ]);
});

test("a node that computes its ring with another version of the hash owns nothing", () => {
  const known = record("a", "alive", "ready");
  const meta = codec.encode({ ...codec.decode(known.meta), ringHashVersion: ringHashVersion + 1 });
  const { members, ring } = toMemberView("b", [{ ...known, meta }], settings);
  expect(ring.sites).toEqual([]);
  expect(members[0]).toMatchObject({ status: "ready", weight: 0, note: "owns nothing: its ring hash has version 2, this node's has 1" });
});

test("the view says why a member that is not ready owns nothing", () => {
  const notes = toMemberView(
    "a",
    [
      record("a", "alive", "warming"),
      record("b", "alive", "draining"),
      record("c", "dead", "ready"),
      record("d", "left", "draining"),
      record("e", "alive", undefined),
      record("f", "suspect", "ready"),
    ],
    settings,
  ).members.map(({ note }) => note);
  expect(notes).toEqual([
    "owns nothing: it is starting",
    "owns nothing: it is shutting down",
    "owns nothing: it failed",
    "owns nothing: it left the cluster",
    "owns nothing: not a Gitaly node",
    "",
  ]);
});

test("the view says how far a warming node is", () => {
  const known = record("a", "alive", "warming");
  const meta = codec.encode({ ...codec.decode(known.meta), warmedPercent: 40 });
  expect(toMemberView("b", [{ ...known, meta }], settings).members[0]).toMatchObject({
    status: "warming",
    note: "owns nothing: it fetches the repositories that it will own, 40 % are there",
  });
});

/** A field of bytes that no version has yet. */
const futureField = Buffer.from([0xfa, 0x3f, 3, 1, 2, 3]);

test("what a newer node says in new fields is ignored, and the rest counts", () => {
  const known = record("a", "alive", "ready", 2);
  const { members, ring } = toMemberView("b", [{ ...known, meta: Buffer.concat([futureField, known.meta, futureField]) }], settings);
  expect(members).toEqual(toMemberView("b", [known], settings).members);
  expect(ring.sites).toEqual([{ name: "a", weight: 2, zone: "z" }]);
});

test("a newer node in a state that this version does not know is alive, owns nothing, and is not taken for other software", () => {
  const known = record("a", "alive", "ready");
  // The field `state` has the number 6. The last value of a field counts.
  const meta = Buffer.concat([known.meta, Buffer.from([6 << 3, 9])]);
  const { members, ring } = toMemberView("b", [{ ...known, meta }], settings);
  expect(ring.sites).toEqual([]);
  expect(members[0]).toMatchObject({
    status: "alive",
    grpcAddress: "a:1",
    note: "owns nothing: it is in a state that this version does not know",
  });
});

test("views built from the same members in another order have one fingerprint", () => {
  const records = [record("a", "alive", "ready"), record("b", "alive", "ready", 3)];
  expect(toMemberView("a", records, settings).ring.fingerprint).toBe(toMemberView("b", [...records].reverse(), settings).ring.fingerprint);
});

test("listeners are called for each new view until they are disposed", () => {
  const views = new MemberViews("a");
  const seen: number[] = [];
  const subscription = views.onChange(() => seen.push(views.current.members.length));
  views.publish(toMemberView("a", [record("a", "alive", "ready")], settings));
  subscription[Symbol.dispose]();
  views.publish(toMemberView("a", [], settings));
  expect(seen).toEqual([1]);
});
