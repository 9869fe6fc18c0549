// Original file: proto/gitaly_gossip/v1/cluster.proto

import type { Long } from '@grpc/proto-loader';

export interface RevokeRepositoryTokenResponse {
  'repositoryId'?: (string);
  'write'?: (boolean);
  'expiresAtMs'?: (number | string | Long);
}

export interface RevokeRepositoryTokenResponse__Output {
  'repositoryId': (string);
  'write': (boolean);
  'expiresAtMs': (string);
}
