import { CodedError, defaultStorageName } from "../../base/index.ts";
import { type ClusterIdCodec, maxMetaBytes } from "../../gossip/index.ts";
import type { NodeMeta, NodeMeta__Output } from "../../proto/gen/gitaly_gossip/v1/NodeMeta.ts";
import type { PushPullState, PushPullState__Output } from "../../proto/gen/gitaly_gossip/v1/PushPullState.ts";
import { messageCodec } from "../../proto/index.ts";
import { ringHashVersion } from "../../ring/index.ts";
import { generationLimits, type Lease, newestRecordFormat } from "../../storage/index.ts";
import type { SharedSettings } from "./setting-conflicts.ts";

export type NodeState = "warming" | "ready" | "draining";

/** What a node announces about itself through gossip. */
export interface NodeFacts {
  /** HOST:PORT */
  readonly grpcAddress: string;
  /** Whether the node speaks TLS there. */
  readonly grpcTls: boolean;
  readonly httpUrl: string;
  readonly weight: number;
  readonly zone: string;
  readonly state: NodeState;
  readonly version: string;
  readonly clusterId: string;
  /** How much of what it will own a warming node has fetched. Default 0. */
  readonly warmedPercent?: number;
  /** The node's load, from 0 to 100. Default 0. */
  readonly loadPercent?: number;
  /** Whether other hosts are not meant to reach the HTTP listener. Default false. */
  readonly httpOnLoopback?: boolean | undefined;
  /** Undefined for version 0.1.0. */
  readonly settings?: SharedSettings | undefined;
  /** Undefined if the node takes no read lease. */
  readonly lease?: Lease | undefined;
  /** The node's `storage.max_record_format`. One that limits nothing is not announced. */
  readonly pinnedFormat?: number | undefined;
}

const metaCodec = messageCodec<NodeMeta, NodeMeta__Output>("gitaly_gossip.v1.NodeMeta");
const stateCodec = messageCodec<PushPullState, PushPullState__Output>("gitaly_gossip.v1.PushPullState");

/** The configuration allows no more. */
const maxReplicas = 1000;

const wireStates = { warming: "STATE_WARMING", ready: "STATE_READY", draining: "STATE_DRAINING" } as const;
const states: Record<string, NodeState> = { STATE_WARMING: "warming", STATE_READY: "ready", STATE_DRAINING: "draining" };

/** First 8 bytes of a cluster id (32 hexadecimal digits). */
function idPrefix(clusterId: string): Buffer {
  return Buffer.from(clusterId.slice(0, 16), "hex");
}

/** Encodes a node's metadata. Errors: `limit_exceeded` above 512 bytes. */
export function encodeNodeMeta(facts: NodeFacts): Uint8Array {
  // Members of version 0.2.0 know no pins, but write nothing that an older node could not read.
  const recordFormat = Math.min(facts.pinnedFormat ?? newestRecordFormat, newestRecordFormat);
  const message: NodeMeta = {
    grpcAddress: facts.grpcAddress,
    grpcTls: facts.grpcTls,
    httpUrl: facts.httpUrl,
    weight: facts.weight,
    zone: facts.zone,
    state: wireStates[facts.state],
    ringHashVersion,
    version: facts.version,
    clusterIdPrefix: idPrefix(facts.clusterId),
    recordFormat,
    warmedPercent: facts.warmedPercent ?? 0,
    loadPercent: facts.loadPercent ?? 0,
    ...(facts.httpOnLoopback && { httpOnLoopback: true }),
    ...(facts.settings && { settings: settingsMessage(facts.settings) }),
    ...(facts.lease && { leaseId: Buffer.from(facts.lease.id, "hex"), leaseTermMs: facts.lease.termMs }),
  };
  const bytes = metaCodec.encode(recordFormat < newestRecordFormat ? { ...message, readableFormat: newestRecordFormat } : message);
  if (bytes.length <= maxMetaBytes) return bytes;
  // No record names a lease that is not announced.
  if (facts.lease) return encodeNodeMeta({ ...facts, lease: undefined });
  // Addresses that leave no space for the settings still work; peers then treat the node like one of version 0.1.0.
  if (facts.settings) return encodeNodeMeta({ ...facts, settings: undefined });
  // The pin still holds; peers take the node for an older one.
  const shortest = metaCodec.encode(message);
  if (shortest.length <= maxMetaBytes) return shortest;
  throw new CodedError("limit_exceeded", "node metadata is larger than 512 bytes", { sizeBytes: shortest.length });
}

function settingsMessage({ replicas, hashSeed, databaseId = "", storageName }: SharedSettings): NonNullable<NodeMeta["settings"]> {
  return {
    ...(replicas !== undefined && { replicas }),
    ...(hashSeed !== undefined && { hashSeed: String(hashSeed) }),
    databaseId: Buffer.from(databaseId, "hex"),
    ...(storageName !== undefined && storageName !== defaultStorageName && { storageName }),
  };
}

function settingsOf({ replicas, hashSeed, databaseId, storageName }: NonNullable<NodeMeta__Output["settings"]>): SharedSettings {
  return {
    replicas: replicas !== undefined && replicas >= 1 && replicas <= maxReplicas ? replicas : undefined,
    hashSeed: hashSeed === undefined ? undefined : BigInt(hashSeed),
    databaseId: databaseId.toString("hex") || undefined,
    storageName: storageName || defaultStorageName,
  };
}

function leaseOf({ leaseId, leaseTermMs: termMs }: NodeMeta__Output): Lease | undefined {
  const isValid = leaseId.length === 16 && termMs > 0 && termMs <= generationLimits.leaseTermMs;
  return isValid ? { id: leaseId.toString("hex"), termMs } : undefined;
}

/** Another node's decoded metadata. */
export interface AnnouncedFacts extends Omit<NodeFacts, "clusterId" | "state" | "loadPercent"> {
  /** A newer version may announce a state that this one does not know. */
  readonly state: NodeState | "unknown";
  readonly warmedPercent: number;
  /** Undefined if the node's version does not report it. */
  readonly loadPercent: number | undefined;
  /** Version of the hash that the node computes its ring with. */
  readonly ringHashVersion: number;
  readonly clusterIdPrefix: Buffer;
  /** The newest format of generation records that the node reads. */
  readonly recordFormat: number;
}

/** Decodes a member's metadata; undefined for a foreign memberlist member. */
export function decodeNodeMeta(bytes: Uint8Array): AnnouncedFacts | undefined {
  let message: NodeMeta__Output;
  try {
    message = metaCodec.decode(bytes);
  } catch {
    return undefined;
  }
  const state = states[message.state] ?? "unknown";
  if (message.state === "STATE_UNSPECIFIED" || !/^.{1,255}:\d{1,5}$/.test(message.grpcAddress) || message.clusterIdPrefix.length !== 8)
    return undefined;
  const allowedFormat = message.recordFormat || 1;
  return {
    grpcAddress: message.grpcAddress,
    grpcTls: message.grpcTls,
    httpUrl: message.httpUrl,
    weight: message.weight,
    ringHashVersion: message.ringHashVersion,
    zone: message.zone,
    state,
    version: message.version,
    clusterIdPrefix: message.clusterIdPrefix,
    recordFormat: Math.max(allowedFormat, message.readableFormat),
    pinnedFormat: message.readableFormat > allowedFormat ? allowedFormat : undefined,
    warmedPercent: Math.min(message.warmedPercent, 100),
    loadPercent: message.loadPercent === undefined ? undefined : Math.min(message.loadPercent, 100),
    httpOnLoopback: message.httpOnLoopback || undefined,
    settings: message.settings ? settingsOf(message.settings) : undefined,
    lease: leaseOf(message),
  };
}

/** Finds the cluster's id in what gossip carries. Metadata names its first 8 bytes; foreign members name none. */
export const clusterIdCodec: ClusterIdCodec = {
  encodeUserState: (clusterId) => stateCodec.encode({ clusterId }),
  clusterIdOfUserState: (bytes) => stateCodec.decode(bytes).clusterId,
  metaIdOf: (clusterId) => idPrefix(clusterId).toString("hex"),
  metaIdOfMeta: (meta) => decodeNodeMeta(meta)?.clusterIdPrefix.toString("hex") ?? "",
};
