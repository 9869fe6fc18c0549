// Original file: proto/operations.proto

import type { Repository as _gitaly_Repository, Repository__Output as _gitaly_Repository__Output } from '../gitaly/Repository.ts';
import type { User as _gitaly_User, User__Output as _gitaly_User__Output } from '../gitaly/User.ts';
import type { Timestamp as _google_protobuf_Timestamp, Timestamp__Output as _google_protobuf_Timestamp__Output } from '../google/protobuf/Timestamp.ts';

export interface _gitaly_UserRebaseConfirmableRequest_Header {
  'repository'?: (_gitaly_Repository | null);
  'user'?: (_gitaly_User | null);
  'rebaseId'?: (string);
  'branch'?: (Buffer | Uint8Array | string);
  'branchSha'?: (string);
  'remoteRepository'?: (_gitaly_Repository | null);
  'remoteBranch'?: (Buffer | Uint8Array | string);
  'gitPushOptions'?: (string)[];
  'timestamp'?: (_google_protobuf_Timestamp | null);
  'baseCommitId'?: (string);
}

export interface _gitaly_UserRebaseConfirmableRequest_Header__Output {
  'repository': (_gitaly_Repository__Output | null);
  'user': (_gitaly_User__Output | null);
  'rebaseId': (string);
  'branch': (Buffer);
  'branchSha': (string);
  'remoteRepository': (_gitaly_Repository__Output | null);
  'remoteBranch': (Buffer);
  'gitPushOptions': (string)[];
  'timestamp': (_google_protobuf_Timestamp__Output | null);
  'baseCommitId': (string);
}

export interface UserRebaseConfirmableRequest {
  'header'?: (_gitaly_UserRebaseConfirmableRequest_Header | null);
  'apply'?: (boolean);
  'userRebaseConfirmableRequestPayload'?: "header"|"apply";
}

export interface UserRebaseConfirmableRequest__Output {
  'header'?: (_gitaly_UserRebaseConfirmableRequest_Header__Output | null);
  'apply'?: (boolean);
  'userRebaseConfirmableRequestPayload'?: "header"|"apply";
}
