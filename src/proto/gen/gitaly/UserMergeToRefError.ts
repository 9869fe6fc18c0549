// Original file: proto/operations.proto

import type { MergeConflictError as _gitaly_MergeConflictError, MergeConflictError__Output as _gitaly_MergeConflictError__Output } from '../gitaly/MergeConflictError.ts';

export interface UserMergeToRefError {
  'mergeConflict'?: (_gitaly_MergeConflictError | null);
  'error'?: "mergeConflict";
}

export interface UserMergeToRefError__Output {
  'mergeConflict'?: (_gitaly_MergeConflictError__Output | null);
  'error'?: "mergeConflict";
}
