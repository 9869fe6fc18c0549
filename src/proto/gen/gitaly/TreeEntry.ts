// Original file: proto/commit.proto

import type { GitCommit as _gitaly_GitCommit, GitCommit__Output as _gitaly_GitCommit__Output } from '../gitaly/GitCommit.ts';

// Original file: proto/commit.proto

export const _gitaly_TreeEntry_EntryType = {
  BLOB: 'BLOB',
  TREE: 'TREE',
  COMMIT: 'COMMIT',
} as const;

export type _gitaly_TreeEntry_EntryType =
  | 'BLOB'
  | 0
  | 'TREE'
  | 1
  | 'COMMIT'
  | 3

export type _gitaly_TreeEntry_EntryType__Output = typeof _gitaly_TreeEntry_EntryType[keyof typeof _gitaly_TreeEntry_EntryType]

export interface TreeEntry {
  'oid'?: (string);
  'path'?: (Buffer | Uint8Array | string);
  'type'?: (_gitaly_TreeEntry_EntryType);
  'mode'?: (number);
  'commitOid'?: (string);
  'flatPath'?: (Buffer | Uint8Array | string);
  'lastCommit'?: (_gitaly_GitCommit | null);
}

export interface TreeEntry__Output {
  'oid': (string);
  'path': (Buffer);
  'type': (_gitaly_TreeEntry_EntryType__Output);
  'mode': (number);
  'commitOid': (string);
  'flatPath': (Buffer);
  'lastCommit': (_gitaly_GitCommit__Output | null);
}
