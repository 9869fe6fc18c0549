// Original file: proto/backup.proto


export interface ReadLatestBackupIDRequest {
  'storageName'?: (string);
  'pathPrefix'?: (string);
}

export interface ReadLatestBackupIDRequest__Output {
  'storageName': (string);
  'pathPrefix': (string);
}
