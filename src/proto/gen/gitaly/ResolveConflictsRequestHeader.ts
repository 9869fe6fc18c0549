// Original file: proto/conflicts.proto

import type { Repository as _gitaly_Repository, Repository__Output as _gitaly_Repository__Output } from '../gitaly/Repository.ts';
import type { User as _gitaly_User, User__Output as _gitaly_User__Output } from '../gitaly/User.ts';
import type { Timestamp as _google_protobuf_Timestamp, Timestamp__Output as _google_protobuf_Timestamp__Output } from '../google/protobuf/Timestamp.ts';

export interface ResolveConflictsRequestHeader {
  'repository'?: (_gitaly_Repository | null);
  'ourCommitOid'?: (string);
  'targetRepository'?: (_gitaly_Repository | null);
  'theirCommitOid'?: (string);
  'sourceBranch'?: (Buffer | Uint8Array | string);
  'targetBranch'?: (Buffer | Uint8Array | string);
  'commitMessage'?: (Buffer | Uint8Array | string);
  'user'?: (_gitaly_User | null);
  'timestamp'?: (_google_protobuf_Timestamp | null);
  'sign'?: (boolean);
}

export interface ResolveConflictsRequestHeader__Output {
  'repository': (_gitaly_Repository__Output | null);
  'ourCommitOid': (string);
  'targetRepository': (_gitaly_Repository__Output | null);
  'theirCommitOid': (string);
  'sourceBranch': (Buffer);
  'targetBranch': (Buffer);
  'commitMessage': (Buffer);
  'user': (_gitaly_User__Output | null);
  'timestamp': (_google_protobuf_Timestamp__Output | null);
  'sign': (boolean);
}
