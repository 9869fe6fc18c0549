// Original file: proto/commit.proto

import type { Repository as _gitaly_Repository, Repository__Output as _gitaly_Repository__Output } from '../gitaly/Repository.ts';

export interface GetCommitSignaturesRequest {
  'repository'?: (_gitaly_Repository | null);
  'commitIds'?: (string)[];
  'verificationKeys'?: (Buffer | Uint8Array | string)[];
}

export interface GetCommitSignaturesRequest__Output {
  'repository': (_gitaly_Repository__Output | null);
  'commitIds': (string)[];
  'verificationKeys': (Buffer)[];
}
