// Original file: proto/repository.proto

import type { Repository as _gitaly_Repository, Repository__Output as _gitaly_Repository__Output } from '../gitaly/Repository.ts';

export interface BackupRepositoryRequest {
  'repository'?: (_gitaly_Repository | null);
  'vanityRepository'?: (_gitaly_Repository | null);
  'backupId'?: (string);
  'incremental'?: (boolean);
  'latestBackupId'?: (string);
  'pathPrefix'?: (string);
}

export interface BackupRepositoryRequest__Output {
  'repository': (_gitaly_Repository__Output | null);
  'vanityRepository': (_gitaly_Repository__Output | null);
  'backupId': (string);
  'incremental': (boolean);
  'latestBackupId': (string);
  'pathPrefix': (string);
}
