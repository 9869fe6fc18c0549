// Original file: proto/repository.proto

import type { Repository as _gitaly_Repository, Repository__Output as _gitaly_Repository__Output } from '../gitaly/Repository.ts';
import type { ReferenceBackend as _gitaly_ReferenceBackend, ReferenceBackend__Output as _gitaly_ReferenceBackend__Output } from '../gitaly/ReferenceBackend.ts';

export interface RestoreRepositoryRequest {
  'repository'?: (_gitaly_Repository | null);
  'vanityRepository'?: (_gitaly_Repository | null);
  'backupId'?: (string);
  'alwaysCreate'?: (boolean);
  'useLatest'?: (boolean);
  'pathPrefix'?: (string);
  'referenceBackend'?: (_gitaly_ReferenceBackend);
}

export interface RestoreRepositoryRequest__Output {
  'repository': (_gitaly_Repository__Output | null);
  'vanityRepository': (_gitaly_Repository__Output | null);
  'backupId': (string);
  'alwaysCreate': (boolean);
  'useLatest': (boolean);
  'pathPrefix': (string);
  'referenceBackend': (_gitaly_ReferenceBackend__Output);
}
