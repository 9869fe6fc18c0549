// Original file: proto/gitaly_gossip/v1/generation.proto

import type { Long } from '@grpc/proto-loader';

export interface _gitaly_gossip_v1_Change_Entry {
  'id'?: (Buffer | Uint8Array | string);
  'moved'?: (Buffer | Uint8Array | string);
}

export interface _gitaly_gossip_v1_Change_Entry__Output {
  'id': (Buffer);
  'moved': (Buffer);
}

export interface _gitaly_gossip_v1_Change_Outbox {
  'entries'?: (_gitaly_gossip_v1_Change_Entry)[];
}

export interface _gitaly_gossip_v1_Change_Outbox__Output {
  'entries': (_gitaly_gossip_v1_Change_Entry__Output)[];
}

export interface Change {
  'txid'?: (string);
  'kind'?: (string);
  'actor'?: (string);
  'lastDrop'?: (number | string | Long);
  'outbox'?: (_gitaly_gossip_v1_Change_Outbox | null);
  '_lastDrop'?: "lastDrop";
}

export interface Change__Output {
  'txid': (string);
  'kind': (string);
  'actor': (string);
  'lastDrop'?: (string);
  'outbox': (_gitaly_gossip_v1_Change_Outbox__Output | null);
  '_lastDrop'?: "lastDrop";
}
