// Original file: proto/diff.proto

import type { Repository as _gitaly_Repository, Repository__Output as _gitaly_Repository__Output } from '../gitaly/Repository.ts';

// Original file: proto/diff.proto

export const _gitaly_DiffStatsRequest_WhitespaceChanges = {
  WHITESPACE_CHANGES_UNSPECIFIED: 'WHITESPACE_CHANGES_UNSPECIFIED',
  WHITESPACE_CHANGES_IGNORE: 'WHITESPACE_CHANGES_IGNORE',
  WHITESPACE_CHANGES_IGNORE_ALL: 'WHITESPACE_CHANGES_IGNORE_ALL',
} as const;

export type _gitaly_DiffStatsRequest_WhitespaceChanges =
  | 'WHITESPACE_CHANGES_UNSPECIFIED'
  | 0
  | 'WHITESPACE_CHANGES_IGNORE'
  | 1
  | 'WHITESPACE_CHANGES_IGNORE_ALL'
  | 2

export type _gitaly_DiffStatsRequest_WhitespaceChanges__Output = typeof _gitaly_DiffStatsRequest_WhitespaceChanges[keyof typeof _gitaly_DiffStatsRequest_WhitespaceChanges]

export interface DiffStatsRequest {
  'repository'?: (_gitaly_Repository | null);
  'leftCommitId'?: (string);
  'rightCommitId'?: (string);
  'whitespaceChanges'?: (_gitaly_DiffStatsRequest_WhitespaceChanges);
}

export interface DiffStatsRequest__Output {
  'repository': (_gitaly_Repository__Output | null);
  'leftCommitId': (string);
  'rightCommitId': (string);
  'whitespaceChanges': (_gitaly_DiffStatsRequest_WhitespaceChanges__Output);
}
