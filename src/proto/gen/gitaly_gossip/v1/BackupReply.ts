// Original file: proto/gitaly_gossip/v1/cluster.proto

import type { Long } from '@grpc/proto-loader';

export interface _gitaly_gossip_v1_BackupReply_ListedKey {
  'key'?: (string);
  'size'?: (number | string | Long);
  'modifiedAtMs'?: (number | string | Long);
}

export interface _gitaly_gossip_v1_BackupReply_ListedKey__Output {
  'key': (string);
  'size': (string);
  'modifiedAtMs': (string);
}

export interface BackupReply {
  'found'?: (boolean);
  'size'?: (number | string | Long);
  'data'?: (Buffer | Uint8Array | string);
  'objects'?: (_gitaly_gossip_v1_BackupReply_ListedKey)[];
  'prefixes'?: (string)[];
  'next'?: (string);
}

export interface BackupReply__Output {
  'found': (boolean);
  'size': (string);
  'data': (Buffer);
  'objects': (_gitaly_gossip_v1_BackupReply_ListedKey__Output)[];
  'prefixes': (string)[];
  'next': (string);
}
