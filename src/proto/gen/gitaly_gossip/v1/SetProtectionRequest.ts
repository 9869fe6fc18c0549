// Original file: proto/gitaly_gossip/v1/cluster.proto

import type { Repository as _gitaly_Repository, Repository__Output as _gitaly_Repository__Output } from '../../gitaly/Repository.ts';

export interface SetProtectionRequest {
  'repository'?: (_gitaly_Repository | null);
  'protect'?: (Buffer | Uint8Array | string)[];
  'unprotect'?: (Buffer | Uint8Array | string)[];
}

export interface SetProtectionRequest__Output {
  'repository': (_gitaly_Repository__Output | null);
  'protect': (Buffer)[];
  'unprotect': (Buffer)[];
}
