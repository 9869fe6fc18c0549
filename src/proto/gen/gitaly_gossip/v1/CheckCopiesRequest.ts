// Original file: proto/gitaly_gossip/v1/cluster.proto

import type { Repository as _gitaly_Repository, Repository__Output as _gitaly_Repository__Output } from '../../gitaly/Repository.ts';

export interface CheckCopiesRequest {
  'repository'?: (_gitaly_Repository | null);
  'artifacts'?: (string)[];
  'repair'?: (boolean);
}

export interface CheckCopiesRequest__Output {
  'repository': (_gitaly_Repository__Output | null);
  'artifacts': (string)[];
  'repair': (boolean);
}
