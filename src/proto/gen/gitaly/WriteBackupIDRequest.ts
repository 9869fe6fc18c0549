// Original file: proto/backup.proto


export interface WriteBackupIDRequest {
  'storageName'?: (string);
  'backupId'?: (string);
  'pathPrefix'?: (string);
}

export interface WriteBackupIDRequest__Output {
  'storageName': (string);
  'backupId': (string);
  'pathPrefix': (string);
}
