// Original file: proto/blob.proto

import type { Repository as _gitaly_Repository, Repository__Output as _gitaly_Repository__Output } from '../gitaly/Repository.ts';
import type { LineRange as _gitaly_LineRange, LineRange__Output as _gitaly_LineRange__Output } from '../gitaly/LineRange.ts';
import type { Long } from '@grpc/proto-loader';

export interface GetBlobRequest {
  'repository'?: (_gitaly_Repository | null);
  'oid'?: (string);
  'limit'?: (number | string | Long);
  'lineRange'?: (_gitaly_LineRange | null);
}

export interface GetBlobRequest__Output {
  'repository': (_gitaly_Repository__Output | null);
  'oid': (string);
  'limit': (string);
  'lineRange': (_gitaly_LineRange__Output | null);
}
