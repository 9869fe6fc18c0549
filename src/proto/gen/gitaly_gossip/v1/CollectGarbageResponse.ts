// Original file: proto/gitaly_gossip/v1/cluster.proto

import type { Long } from '@grpc/proto-loader';

export interface CollectGarbageResponse {
  'deletedFiles'?: (number);
  'deletedBytes'?: (number | string | Long);
  'heldBackFiles'?: (number);
  'unaccountedFiles'?: (number);
}

export interface CollectGarbageResponse__Output {
  'deletedFiles': (number);
  'deletedBytes': (string);
  'heldBackFiles': (number);
  'unaccountedFiles': (number);
}
