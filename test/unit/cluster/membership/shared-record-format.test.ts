import { expect, test } from "vitest";
import { encodeNodeMeta } from "../../../../src/cluster/membership/node-meta.ts";
import { sharedRecordFormat, writableRecordFormat } from "../../../../src/cluster/membership/shared-record-format.ts";
import type { NodeMeta } from "../../../../src/proto/gen/gitaly_gossip/v1/NodeMeta.ts";
import { messageCodec } from "../../../../src/proto/index.ts";
import { newestRecordFormat } from "../../../../src/storage/index.ts";

const clusterId = "00112233445566778899aabbccddeeff";
const ours = encodeNodeMeta({
  grpcAddress: "a:1",
  grpcTls: false,
  httpUrl: "",
  weight: 1,
  zone: "",
  state: "ready",
  version: "0.2.0",
  clusterId,
});
// Versions that know only the first format say nothing about it.
const first = messageCodec<NodeMeta, object>("gitaly_gossip.v1.NodeMeta").encode({
  grpcAddress: "b:1",
  state: "STATE_READY",
  clusterIdPrefix: Buffer.from("0011223344556677", "hex"),
});

test("nodes share the newest record format that each of them reads", () => {
  expect(sharedRecordFormat([{ meta: ours, state: "alive" }])).toBe(newestRecordFormat);
  for (const state of ["alive", "suspect"] as const) {
    const members = [
      { meta: ours, state: "alive" },
      { meta: first, state },
    ] as const;
    expect(sharedRecordFormat(members)).toBe(1);
  }
});

test("a failed node of an older version counts, since it may come back; one that left and a foreign member do not", () => {
  const with_ = (meta: Uint8Array, state: "dead" | "left" | "alive") =>
    sharedRecordFormat([
      { meta: ours, state: "alive" },
      { meta, state },
    ]);
  expect(with_(first, "dead")).toBe(1);
  expect(with_(first, "left")).toBe(newestRecordFormat);
  expect(with_(Buffer.from("role=web"), "alive")).toBe(newestRecordFormat);
});

test("a node that has met no member yet writes what those read that it knew before; then only what it sees counts", () => {
  const membership = { alone: true, recordFormat: newestRecordFormat };
  const format = writableRecordFormat(membership, 1);
  expect(format()).toBe(1);
  expect(writableRecordFormat(membership, newestRecordFormat)()).toBe(newestRecordFormat);
  membership.alone = false;
  expect(format()).toBe(newestRecordFormat);
  membership.alone = true;
  expect(format()).toBe(newestRecordFormat);
});
