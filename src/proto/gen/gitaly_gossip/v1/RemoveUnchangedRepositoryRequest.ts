// Original file: proto/gitaly_gossip/v1/cluster.proto

import type { Repository as _gitaly_Repository, Repository__Output as _gitaly_Repository__Output } from '../../gitaly/Repository.ts';

export interface RemoveUnchangedRepositoryRequest {
  'repository'?: (_gitaly_Repository | null);
  'refsDigest'?: (string);
}

export interface RemoveUnchangedRepositoryRequest__Output {
  'repository': (_gitaly_Repository__Output | null);
  'refsDigest': (string);
}
