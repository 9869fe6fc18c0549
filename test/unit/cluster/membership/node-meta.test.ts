import fc from "fast-check";
import { expect, test } from "vitest";
import { clusterIdCodec, decodeNodeMeta, encodeNodeMeta, type NodeFacts } from "../../../../src/cluster/membership/node-meta.ts";
import type { NodeMeta, NodeMeta__Output } from "../../../../src/proto/gen/gitaly_gossip/v1/NodeMeta.ts";
import { messageCodec } from "../../../../src/proto/index.ts";
import { ringHashVersion } from "../../../../src/ring/index.ts";

const clusterId = "00112233445566778899aabbccddeeff";
const facts: NodeFacts = {
  grpcAddress: "127.0.0.1:8075",
  grpcTls: false,
  httpUrl: "http://127.0.0.1:8076",
  weight: 2,
  zone: "a",
  state: "ready",
  version: "0.1.0",
  clusterId,
};

test("metadata survives the trip, and names the first 8 bytes of the cluster id", () => {
  expect(decodeNodeMeta(encodeNodeMeta(facts))).toEqual({
    grpcAddress: facts.grpcAddress,
    grpcTls: false,
    httpUrl: facts.httpUrl,
    weight: 2,
    ringHashVersion,
    zone: "a",
    state: "ready",
    version: "0.1.0",
    clusterIdPrefix: Buffer.from("0011223344556677", "hex"),
    recordFormat: 8,
    warmedPercent: 0,
    loadPercent: 0,
  });
});

test("a node says how busy it is, also if it is idle; one of an older version does not", () => {
  const codec = messageCodec<NodeMeta, NodeMeta__Output>("gitaly_gossip.v1.NodeMeta");
  const { loadPercent, _loadPercent, ...older } = codec.decode(encodeNodeMeta({ ...facts, loadPercent: 0 }));
  expect(loadPercent).toBe(0);
  expect(decodeNodeMeta(codec.encode(older))?.loadPercent).toBeUndefined();
  expect(decodeNodeMeta(encodeNodeMeta({ ...facts, loadPercent: 70 }))?.loadPercent).toBe(70);
});

test("metadata of more than 512 bytes is refused, never cut", () => {
  expect(() => encodeNodeMeta({ ...facts, zone: "z".repeat(500) })).toThrowError(expect.objectContaining({ code: "limit_exceeded" }));
});

test("metadata names the cluster by its first 8 bytes, and a foreign member's names none", () => {
  expect(clusterIdCodec.metaIdOfMeta(encodeNodeMeta(facts))).toBe("0011223344556677");
  expect(clusterIdCodec.metaIdOf(clusterId)).toBe("0011223344556677");
  for (const foreign of [new Uint8Array(), Buffer.from("role=web")]) expect(clusterIdCodec.metaIdOfMeta(foreign)).toBe("");
});

test("any bytes decode to a node or to nothing", () => {
  fc.assert(fc.property(fc.uint8Array({ maxLength: 512 }), (bytes) => void decodeNodeMeta(bytes)));
});

test("push/pull state carries the whole cluster id", () => {
  expect(clusterIdCodec.clusterIdOfUserState(clusterIdCodec.encodeUserState(clusterId))).toBe(clusterId);
  expect(clusterIdCodec.clusterIdOfUserState(new Uint8Array())).toBe("");
});

test("a pin limits members that know no pins, and does not make its node look old", () => {
  const bytes = encodeNodeMeta({ ...facts, pinnedFormat: 4 });
  expect(messageCodec<NodeMeta, NodeMeta__Output>("gitaly_gossip.v1.NodeMeta").decode(bytes).recordFormat).toBe(4);
  expect(decodeNodeMeta(bytes)).toMatchObject({ recordFormat: 8, pinnedFormat: 4 });
  expect(encodeNodeMeta({ ...facts, pinnedFormat: 1000 })).toEqual(encodeNodeMeta(facts));
});

test("a pin holds even if the addresses leave no space for it", () => {
  const long = { ...facts, zone: "z".repeat(200) };
  const full = { ...facts, zone: "z".repeat(200 + 512 - encodeNodeMeta(long).length) };
  expect(encodeNodeMeta(full)).toHaveLength(512);
  expect(decodeNodeMeta(encodeNodeMeta({ ...full, pinnedFormat: 4 }))).toMatchObject({ recordFormat: 4 });
});
