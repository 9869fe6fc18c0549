// Original file: proto/gitaly_gossip/v1/cluster.proto

import type { RefMove as _gitaly_gossip_v1_RefMove, RefMove__Output as _gitaly_gossip_v1_RefMove__Output } from '../../gitaly_gossip/v1/RefMove.ts';
import type { Long } from '@grpc/proto-loader';

export interface _gitaly_gossip_v1_ListGenerationsResponse_Change {
  'generation'?: (number | string | Long);
  'kind'?: (string);
  'actor'?: (string);
  'node'?: (string);
  'writtenAtMs'?: (number | string | Long);
  'refs'?: (_gitaly_gossip_v1_ListGenerationsResponse_MovedRef)[];
  'collected'?: (boolean);
  'previousGeneration'?: (number | string | Long);
  'omitsLosses'?: (boolean);
}

export interface _gitaly_gossip_v1_ListGenerationsResponse_Change__Output {
  'generation': (string);
  'kind': (string);
  'actor': (string);
  'node': (string);
  'writtenAtMs': (string);
  'refs': (_gitaly_gossip_v1_ListGenerationsResponse_MovedRef__Output)[];
  'collected': (boolean);
  'previousGeneration': (string);
  'omitsLosses': (boolean);
}

export interface _gitaly_gossip_v1_ListGenerationsResponse_MovedRef {
  'name'?: (Buffer | Uint8Array | string);
  'oldOid'?: (string);
  'newOid'?: (string);
  'move'?: (_gitaly_gossip_v1_RefMove);
}

export interface _gitaly_gossip_v1_ListGenerationsResponse_MovedRef__Output {
  'name': (Buffer);
  'oldOid': (string);
  'newOid': (string);
  'move': (_gitaly_gossip_v1_RefMove__Output);
}

export interface ListGenerationsResponse {
  'changes'?: (_gitaly_gossip_v1_ListGenerationsResponse_Change)[];
}

export interface ListGenerationsResponse__Output {
  'changes': (_gitaly_gossip_v1_ListGenerationsResponse_Change__Output)[];
}
