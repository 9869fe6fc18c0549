// Original file: proto/gitaly_gossip/v1/cluster.proto

import type { Repository as _gitaly_Repository, Repository__Output as _gitaly_Repository__Output } from '../../gitaly/Repository.ts';

export interface FindMissingLfsObjectsRequest {
  'repository'?: (_gitaly_Repository | null);
  'oids'?: (string)[];
}

export interface FindMissingLfsObjectsRequest__Output {
  'repository': (_gitaly_Repository__Output | null);
  'oids': (string)[];
}
