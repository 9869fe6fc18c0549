// Original file: proto/gitaly_gossip/v1/cluster.proto

import type { Repository as _gitaly_Repository, Repository__Output as _gitaly_Repository__Output } from '../../gitaly/Repository.ts';
import type { Long } from '@grpc/proto-loader';

export interface RestoreGenerationRequest {
  'repository'?: (_gitaly_Repository | null);
  'generation'?: (number | string | Long);
  'refs'?: (Buffer | Uint8Array | string)[];
  'dryRun'?: (boolean);
  'confirmedDigest'?: (string);
}

export interface RestoreGenerationRequest__Output {
  'repository': (_gitaly_Repository__Output | null);
  'generation': (string);
  'refs': (Buffer)[];
  'dryRun': (boolean);
  'confirmedDigest': (string);
}
