// Original file: proto/gitaly_gossip/v1/cluster.proto

import type { Long } from '@grpc/proto-loader';

export interface _gitaly_gossip_v1_NodeMeta_Settings {
  'replicas'?: (number);
  'hashSeed'?: (number | string | Long);
  'databaseId'?: (Buffer | Uint8Array | string);
  'storageName'?: (string);
  '_replicas'?: "replicas";
  '_hashSeed'?: "hashSeed";
}

export interface _gitaly_gossip_v1_NodeMeta_Settings__Output {
  'replicas'?: (number);
  'hashSeed'?: (string);
  'databaseId': (Buffer);
  'storageName': (string);
  '_replicas'?: "replicas";
  '_hashSeed'?: "hashSeed";
}

// Original file: proto/gitaly_gossip/v1/cluster.proto

export const _gitaly_gossip_v1_NodeMeta_State = {
  STATE_UNSPECIFIED: 'STATE_UNSPECIFIED',
  STATE_WARMING: 'STATE_WARMING',
  STATE_READY: 'STATE_READY',
  STATE_DRAINING: 'STATE_DRAINING',
} as const;

export type _gitaly_gossip_v1_NodeMeta_State =
  | 'STATE_UNSPECIFIED'
  | 0
  | 'STATE_WARMING'
  | 1
  | 'STATE_READY'
  | 2
  | 'STATE_DRAINING'
  | 3

export type _gitaly_gossip_v1_NodeMeta_State__Output = typeof _gitaly_gossip_v1_NodeMeta_State[keyof typeof _gitaly_gossip_v1_NodeMeta_State]

export interface NodeMeta {
  'grpcAddress'?: (string);
  'grpcTls'?: (boolean);
  'httpUrl'?: (string);
  'weight'?: (number | string);
  'zone'?: (string);
  'state'?: (_gitaly_gossip_v1_NodeMeta_State);
  'ringHashVersion'?: (number);
  'version'?: (string);
  'clusterIdPrefix'?: (Buffer | Uint8Array | string);
  'recordFormat'?: (number);
  'warmedPercent'?: (number);
  'loadPercent'?: (number);
  'settings'?: (_gitaly_gossip_v1_NodeMeta_Settings | null);
  'httpOnLoopback'?: (boolean);
  'readableFormat'?: (number);
  'leaseId'?: (Buffer | Uint8Array | string);
  'leaseTermMs'?: (number);
  '_loadPercent'?: "loadPercent";
}

export interface NodeMeta__Output {
  'grpcAddress': (string);
  'grpcTls': (boolean);
  'httpUrl': (string);
  'weight': (number);
  'zone': (string);
  'state': (_gitaly_gossip_v1_NodeMeta_State__Output);
  'ringHashVersion': (number);
  'version': (string);
  'clusterIdPrefix': (Buffer);
  'recordFormat': (number);
  'warmedPercent': (number);
  'loadPercent'?: (number);
  'settings': (_gitaly_gossip_v1_NodeMeta_Settings__Output | null);
  'httpOnLoopback': (boolean);
  'readableFormat': (number);
  'leaseId': (Buffer);
  'leaseTermMs': (number);
  '_loadPercent'?: "loadPercent";
}
