// Original file: proto/gitaly_gossip/v1/cluster.proto

import type { Repository as _gitaly_Repository, Repository__Output as _gitaly_Repository__Output } from '../../gitaly/Repository.ts';
import type { Long } from '@grpc/proto-loader';

export interface UploadLfsObjectRequest {
  'repository'?: (_gitaly_Repository | null);
  'oid'?: (string);
  'size'?: (number | string | Long);
  'data'?: (Buffer | Uint8Array | string);
}

export interface UploadLfsObjectRequest__Output {
  'repository': (_gitaly_Repository__Output | null);
  'oid': (string);
  'size': (string);
  'data': (Buffer);
}
