// Original file: proto/commit.proto

import type { CommitAuthor as _gitaly_CommitAuthor, CommitAuthor__Output as _gitaly_CommitAuthor__Output } from '../gitaly/CommitAuthor.ts';
import type { SignatureType as _gitaly_SignatureType, SignatureType__Output as _gitaly_SignatureType__Output } from '../gitaly/SignatureType.ts';
import type { Timestamp as _google_protobuf_Timestamp, Timestamp__Output as _google_protobuf_Timestamp__Output } from '../google/protobuf/Timestamp.ts';

// Original file: proto/commit.proto

export const _gitaly_GetCommitSignaturesResponse_Signer = {
  SIGNER_UNSPECIFIED: 'SIGNER_UNSPECIFIED',
  SIGNER_USER: 'SIGNER_USER',
  SIGNER_SYSTEM: 'SIGNER_SYSTEM',
} as const;

export type _gitaly_GetCommitSignaturesResponse_Signer =
  | 'SIGNER_UNSPECIFIED'
  | 0
  | 'SIGNER_USER'
  | 1
  | 'SIGNER_SYSTEM'
  | 2

export type _gitaly_GetCommitSignaturesResponse_Signer__Output = typeof _gitaly_GetCommitSignaturesResponse_Signer[keyof typeof _gitaly_GetCommitSignaturesResponse_Signer]

// Original file: proto/commit.proto

export const _gitaly_GetCommitSignaturesResponse_Verification = {
  VERIFICATION_UNSPECIFIED: 'VERIFICATION_UNSPECIFIED',
  VERIFICATION_UNVERIFIED: 'VERIFICATION_UNVERIFIED',
  VERIFICATION_VERIFIED: 'VERIFICATION_VERIFIED',
  VERIFICATION_REVOKED_KEY: 'VERIFICATION_REVOKED_KEY',
  VERIFICATION_EXPIRED_KEY: 'VERIFICATION_EXPIRED_KEY',
} as const;

export type _gitaly_GetCommitSignaturesResponse_Verification =
  | 'VERIFICATION_UNSPECIFIED'
  | 0
  | 'VERIFICATION_UNVERIFIED'
  | 1
  | 'VERIFICATION_VERIFIED'
  | 2
  | 'VERIFICATION_REVOKED_KEY'
  | 3
  | 'VERIFICATION_EXPIRED_KEY'
  | 4

export type _gitaly_GetCommitSignaturesResponse_Verification__Output = typeof _gitaly_GetCommitSignaturesResponse_Verification[keyof typeof _gitaly_GetCommitSignaturesResponse_Verification]

export interface GetCommitSignaturesResponse {
  'commitId'?: (string);
  'signature'?: (Buffer | Uint8Array | string);
  'signedText'?: (Buffer | Uint8Array | string);
  'signer'?: (_gitaly_GetCommitSignaturesResponse_Signer);
  'author'?: (_gitaly_CommitAuthor | null);
  'committer'?: (_gitaly_CommitAuthor | null);
  'signingKeyFingerprint'?: (string);
  'signatureType'?: (_gitaly_SignatureType);
  'verification'?: (_gitaly_GetCommitSignaturesResponse_Verification);
  'verifiedKeyFingerprint'?: (string);
  'signatureTime'?: (_google_protobuf_Timestamp | null);
}

export interface GetCommitSignaturesResponse__Output {
  'commitId': (string);
  'signature': (Buffer);
  'signedText': (Buffer);
  'signer': (_gitaly_GetCommitSignaturesResponse_Signer__Output);
  'author': (_gitaly_CommitAuthor__Output | null);
  'committer': (_gitaly_CommitAuthor__Output | null);
  'signingKeyFingerprint': (string);
  'signatureType': (_gitaly_SignatureType__Output);
  'verification': (_gitaly_GetCommitSignaturesResponse_Verification__Output);
  'verifiedKeyFingerprint': (string);
  'signatureTime': (_google_protobuf_Timestamp__Output | null);
}
