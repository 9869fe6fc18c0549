// Original file: proto/commit.proto

import type { Repository as _gitaly_Repository, Repository__Output as _gitaly_Repository__Output } from '../gitaly/Repository.ts';
import type { PaginationParameter as _gitaly_PaginationParameter, PaginationParameter__Output as _gitaly_PaginationParameter__Output } from '../gitaly/PaginationParameter.ts';

// Original file: proto/commit.proto

export const _gitaly_GetTreeEntriesRequest_SortBy = {
  DEFAULT: 'DEFAULT',
  TREES_FIRST: 'TREES_FIRST',
  FILESYSTEM: 'FILESYSTEM',
  TREES_FIRST_FILESYSTEM: 'TREES_FIRST_FILESYSTEM',
} as const;

export type _gitaly_GetTreeEntriesRequest_SortBy =
  | 'DEFAULT'
  | 0
  | 'TREES_FIRST'
  | 1
  | 'FILESYSTEM'
  | 2
  | 'TREES_FIRST_FILESYSTEM'
  | 3

export type _gitaly_GetTreeEntriesRequest_SortBy__Output = typeof _gitaly_GetTreeEntriesRequest_SortBy[keyof typeof _gitaly_GetTreeEntriesRequest_SortBy]

export interface GetTreeEntriesRequest {
  'repository'?: (_gitaly_Repository | null);
  'revision'?: (Buffer | Uint8Array | string);
  'path'?: (Buffer | Uint8Array | string);
  'recursive'?: (boolean);
  'sort'?: (_gitaly_GetTreeEntriesRequest_SortBy);
  'paginationParams'?: (_gitaly_PaginationParameter | null);
  'skipFlatPaths'?: (boolean);
  'withLastCommit'?: (boolean);
  'offset'?: (number);
}

export interface GetTreeEntriesRequest__Output {
  'repository': (_gitaly_Repository__Output | null);
  'revision': (Buffer);
  'path': (Buffer);
  'recursive': (boolean);
  'sort': (_gitaly_GetTreeEntriesRequest_SortBy__Output);
  'paginationParams': (_gitaly_PaginationParameter__Output | null);
  'skipFlatPaths': (boolean);
  'withLastCommit': (boolean);
  'offset': (number);
}
