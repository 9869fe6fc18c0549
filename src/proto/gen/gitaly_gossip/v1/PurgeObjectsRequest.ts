// Original file: proto/gitaly_gossip/v1/cluster.proto

import type { Repository as _gitaly_Repository, Repository__Output as _gitaly_Repository__Output } from '../../gitaly/Repository.ts';

export interface PurgeObjectsRequest {
  'repository'?: (_gitaly_Repository | null);
  'objects'?: (string)[];
  'lfsObjects'?: (string)[];
}

export interface PurgeObjectsRequest__Output {
  'repository': (_gitaly_Repository__Output | null);
  'objects': (string)[];
  'lfsObjects': (string)[];
}
