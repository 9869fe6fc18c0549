// Original file: proto/gitaly_gossip/v1/cluster.proto

import type { Long } from '@grpc/proto-loader';

export interface _gitaly_gossip_v1_BackupQuery_List {
  'prefix'?: (string);
  'continuation'?: (string);
  'maxKeys'?: (number);
  'folders'?: (boolean);
}

export interface _gitaly_gossip_v1_BackupQuery_List__Output {
  'prefix': (string);
  'continuation': (string);
  'maxKeys': (number);
  'folders': (boolean);
}

export interface _gitaly_gossip_v1_BackupQuery_Read {
  'key'?: (string);
  'offset'?: (number | string | Long);
  'length'?: (number);
}

export interface _gitaly_gossip_v1_BackupQuery_Read__Output {
  'key': (string);
  'offset': (string);
  'length': (number);
}

export interface BackupQuery {
  'read'?: (_gitaly_gossip_v1_BackupQuery_Read | null);
  'list'?: (_gitaly_gossip_v1_BackupQuery_List | null);
  'expectedBytes'?: (number | string | Long);
  'kind'?: "read"|"list";
}

export interface BackupQuery__Output {
  'read'?: (_gitaly_gossip_v1_BackupQuery_Read__Output | null);
  'list'?: (_gitaly_gossip_v1_BackupQuery_List__Output | null);
  'expectedBytes': (string);
  'kind'?: "read"|"list";
}
