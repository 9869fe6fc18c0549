// Original file: proto/commit.proto

import type { Repository as _gitaly_Repository, Repository__Output as _gitaly_Repository__Output } from '../gitaly/Repository.ts';
import type { LineRange as _gitaly_LineRange, LineRange__Output as _gitaly_LineRange__Output } from '../gitaly/LineRange.ts';
import type { Long } from '@grpc/proto-loader';

export interface TreeEntryRequest {
  'repository'?: (_gitaly_Repository | null);
  'revision'?: (Buffer | Uint8Array | string);
  'path'?: (Buffer | Uint8Array | string);
  'limit'?: (number | string | Long);
  'maxSize'?: (number | string | Long);
  'lineRange'?: (_gitaly_LineRange | null);
}

export interface TreeEntryRequest__Output {
  'repository': (_gitaly_Repository__Output | null);
  'revision': (Buffer);
  'path': (Buffer);
  'limit': (string);
  'maxSize': (string);
  'lineRange': (_gitaly_LineRange__Output | null);
}
