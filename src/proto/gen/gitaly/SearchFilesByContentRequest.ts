// Original file: proto/repository.proto

import type { Repository as _gitaly_Repository, Repository__Output as _gitaly_Repository__Output } from '../gitaly/Repository.ts';

export interface SearchFilesByContentRequest {
  'repository'?: (_gitaly_Repository | null);
  'query'?: (string);
  'ref'?: (Buffer | Uint8Array | string);
  'limit'?: (number);
  'maxMatchBytes'?: (number);
  'pathspecs'?: (Buffer | Uint8Array | string)[];
}

export interface SearchFilesByContentRequest__Output {
  'repository': (_gitaly_Repository__Output | null);
  'query': (string);
  'ref': (Buffer);
  'limit': (number);
  'maxMatchBytes': (number);
  'pathspecs': (Buffer)[];
}
