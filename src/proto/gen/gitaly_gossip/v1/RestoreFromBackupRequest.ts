// Original file: proto/gitaly_gossip/v1/cluster.proto

import type { Repository as _gitaly_Repository, Repository__Output as _gitaly_Repository__Output } from '../../gitaly/Repository.ts';
import type { BackupReply as _gitaly_gossip_v1_BackupReply, BackupReply__Output as _gitaly_gossip_v1_BackupReply__Output } from '../../gitaly_gossip/v1/BackupReply.ts';
import type { Long } from '@grpc/proto-loader';

export interface RestoreFromBackupRequest {
  'repository'?: (_gitaly_Repository | null);
  'sourcePath'?: (string);
  'generation'?: (number | string | Long);
  'refs'?: (Buffer | Uint8Array | string)[];
  'dryRun'?: (boolean);
  'confirmedDigest'?: (string);
  'includePurged'?: (boolean);
  'reply'?: (_gitaly_gossip_v1_BackupReply | null);
}

export interface RestoreFromBackupRequest__Output {
  'repository': (_gitaly_Repository__Output | null);
  'sourcePath': (string);
  'generation': (string);
  'refs': (Buffer)[];
  'dryRun': (boolean);
  'confirmedDigest': (string);
  'includePurged': (boolean);
  'reply': (_gitaly_gossip_v1_BackupReply__Output | null);
}
