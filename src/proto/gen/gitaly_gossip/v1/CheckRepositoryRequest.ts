// Original file: proto/gitaly_gossip/v1/cluster.proto

import type { Repository as _gitaly_Repository, Repository__Output as _gitaly_Repository__Output } from '../../gitaly/Repository.ts';

export interface CheckRepositoryRequest {
  'repository'?: (_gitaly_Repository | null);
  'content'?: (boolean);
  'repair'?: (boolean);
}

export interface CheckRepositoryRequest__Output {
  'repository': (_gitaly_Repository__Output | null);
  'content': (boolean);
  'repair': (boolean);
}
