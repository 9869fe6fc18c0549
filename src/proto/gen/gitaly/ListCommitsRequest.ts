// Original file: proto/commit.proto

import type { Repository as _gitaly_Repository, Repository__Output as _gitaly_Repository__Output } from '../gitaly/Repository.ts';
import type { PaginationParameter as _gitaly_PaginationParameter, PaginationParameter__Output as _gitaly_PaginationParameter__Output } from '../gitaly/PaginationParameter.ts';
import type { Timestamp as _google_protobuf_Timestamp, Timestamp__Output as _google_protobuf_Timestamp__Output } from '../google/protobuf/Timestamp.ts';
import type { GlobalOptions as _gitaly_GlobalOptions, GlobalOptions__Output as _gitaly_GlobalOptions__Output } from '../gitaly/GlobalOptions.ts';

// Original file: proto/commit.proto

export const _gitaly_ListCommitsRequest_Order = {
  NONE: 'NONE',
  TOPO: 'TOPO',
  DATE: 'DATE',
} as const;

export type _gitaly_ListCommitsRequest_Order =
  | 'NONE'
  | 0
  | 'TOPO'
  | 1
  | 'DATE'
  | 2

export type _gitaly_ListCommitsRequest_Order__Output = typeof _gitaly_ListCommitsRequest_Order[keyof typeof _gitaly_ListCommitsRequest_Order]

export interface ListCommitsRequest {
  'repository'?: (_gitaly_Repository | null);
  'revisions'?: (string)[];
  'paginationParams'?: (_gitaly_PaginationParameter | null);
  'order'?: (_gitaly_ListCommitsRequest_Order);
  'maxParents'?: (number);
  'disableWalk'?: (boolean);
  'firstParent'?: (boolean);
  'after'?: (_google_protobuf_Timestamp | null);
  'before'?: (_google_protobuf_Timestamp | null);
  'author'?: (Buffer | Uint8Array | string);
  'reverse'?: (boolean);
  'ignoreCase'?: (boolean);
  'commitMessagePatterns'?: (Buffer | Uint8Array | string)[];
  'skip'?: (number);
  'paths'?: (Buffer | Uint8Array | string)[];
  'globalOptions'?: (_gitaly_GlobalOptions | null);
  'trailers'?: (boolean);
  'follow'?: (boolean);
  'honorMailmap'?: (boolean);
}

export interface ListCommitsRequest__Output {
  'repository': (_gitaly_Repository__Output | null);
  'revisions': (string)[];
  'paginationParams': (_gitaly_PaginationParameter__Output | null);
  'order': (_gitaly_ListCommitsRequest_Order__Output);
  'maxParents': (number);
  'disableWalk': (boolean);
  'firstParent': (boolean);
  'after': (_google_protobuf_Timestamp__Output | null);
  'before': (_google_protobuf_Timestamp__Output | null);
  'author': (Buffer);
  'reverse': (boolean);
  'ignoreCase': (boolean);
  'commitMessagePatterns': (Buffer)[];
  'skip': (number);
  'paths': (Buffer)[];
  'globalOptions': (_gitaly_GlobalOptions__Output | null);
  'trailers': (boolean);
  'follow': (boolean);
  'honorMailmap': (boolean);
}
