// Original file: proto/gitaly_gossip/v1/cluster.proto

import type { Repository as _gitaly_Repository, Repository__Output as _gitaly_Repository__Output } from '../../gitaly/Repository.ts';
import type { BackupReply as _gitaly_gossip_v1_BackupReply, BackupReply__Output as _gitaly_gossip_v1_BackupReply__Output } from '../../gitaly_gossip/v1/BackupReply.ts';

export interface RepairFromBackupRequest {
  'repository'?: (_gitaly_Repository | null);
  'reply'?: (_gitaly_gossip_v1_BackupReply | null);
}

export interface RepairFromBackupRequest__Output {
  'repository': (_gitaly_Repository__Output | null);
  'reply': (_gitaly_gossip_v1_BackupReply__Output | null);
}
