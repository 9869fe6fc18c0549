// Original file: proto/gitaly_gossip/v1/cluster.proto

import type { Repository as _gitaly_Repository, Repository__Output as _gitaly_Repository__Output } from '../../gitaly/Repository.ts';

export interface WarmRepositoriesRequest {
  'repositories'?: (_gitaly_Repository)[];
  'strictBudget'?: (boolean);
}

export interface WarmRepositoriesRequest__Output {
  'repositories': (_gitaly_Repository__Output)[];
  'strictBudget': (boolean);
}
