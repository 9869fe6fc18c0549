// Original file: proto/gitaly_gossip/v1/cluster.proto

import type { Long } from '@grpc/proto-loader';

export interface RecallLeaseRequest {
  'leaseId'?: (string);
  'relativePath'?: (string);
  'generation'?: (number | string | Long);
}

export interface RecallLeaseRequest__Output {
  'leaseId': (string);
  'relativePath': (string);
  'generation': (string);
}
