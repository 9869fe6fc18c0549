// Original file: proto/remote.proto


export interface FindRemoteRepositoryRequest {
  'remote'?: (string);
  'storageName'?: (string);
  'resolvedAddress'?: (string);
}

export interface FindRemoteRepositoryRequest__Output {
  'remote': (string);
  'storageName': (string);
  'resolvedAddress': (string);
}
