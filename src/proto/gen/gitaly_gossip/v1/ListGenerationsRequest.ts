// Original file: proto/gitaly_gossip/v1/cluster.proto

import type { Repository as _gitaly_Repository, Repository__Output as _gitaly_Repository__Output } from '../../gitaly/Repository.ts';
import type { Long } from '@grpc/proto-loader';

export interface ListGenerationsRequest {
  'repository'?: (_gitaly_Repository | null);
  'from'?: (number | string | Long);
  'limit'?: (number);
  'withMoves'?: (boolean);
}

export interface ListGenerationsRequest__Output {
  'repository': (_gitaly_Repository__Output | null);
  'from': (string);
  'limit': (number);
  'withMoves': (boolean);
}
