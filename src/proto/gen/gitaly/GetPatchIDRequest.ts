// Original file: proto/diff.proto

import type { Repository as _gitaly_Repository, Repository__Output as _gitaly_Repository__Output } from '../gitaly/Repository.ts';

export interface GetPatchIDRequest {
  'repository'?: (_gitaly_Repository | null);
  'oldRevision'?: (Buffer | Uint8Array | string);
  'newRevision'?: (Buffer | Uint8Array | string);
  'contextFree'?: (boolean);
  'wholeDiffHash'?: (boolean);
}

export interface GetPatchIDRequest__Output {
  'repository': (_gitaly_Repository__Output | null);
  'oldRevision': (Buffer);
  'newRevision': (Buffer);
  'contextFree': (boolean);
  'wholeDiffHash': (boolean);
}
