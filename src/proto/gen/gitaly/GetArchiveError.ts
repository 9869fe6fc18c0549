// Original file: proto/repository.proto

import type { PathNotFoundError as _gitaly_PathNotFoundError, PathNotFoundError__Output as _gitaly_PathNotFoundError__Output } from '../gitaly/PathNotFoundError.ts';

export interface _gitaly_GetArchiveError_EmptyRootTreeError {
}

export interface _gitaly_GetArchiveError_EmptyRootTreeError__Output {
}

export interface _gitaly_GetArchiveError_ExcludePathNotFoundError {
  'index'?: (number);
  'path'?: (Buffer | Uint8Array | string);
}

export interface _gitaly_GetArchiveError_ExcludePathNotFoundError__Output {
  'index': (number);
  'path': (Buffer);
}

export interface GetArchiveError {
  'archivePathNotFound'?: (_gitaly_PathNotFoundError | null);
  'excludePathNotFound'?: (_gitaly_GetArchiveError_ExcludePathNotFoundError | null);
  'emptyRootTree'?: (_gitaly_GetArchiveError_EmptyRootTreeError | null);
  'error'?: "archivePathNotFound"|"excludePathNotFound"|"emptyRootTree";
}

export interface GetArchiveError__Output {
  'archivePathNotFound'?: (_gitaly_PathNotFoundError__Output | null);
  'excludePathNotFound'?: (_gitaly_GetArchiveError_ExcludePathNotFoundError__Output | null);
  'emptyRootTree'?: (_gitaly_GetArchiveError_EmptyRootTreeError__Output | null);
  'error'?: "archivePathNotFound"|"excludePathNotFound"|"emptyRootTree";
}
