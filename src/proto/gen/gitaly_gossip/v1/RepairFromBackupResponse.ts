// Original file: proto/gitaly_gossip/v1/cluster.proto

import type { BackupQuery as _gitaly_gossip_v1_BackupQuery, BackupQuery__Output as _gitaly_gossip_v1_BackupQuery__Output } from '../../gitaly_gossip/v1/BackupQuery.ts';
import type { CheckRepositoryResponse as _gitaly_gossip_v1_CheckRepositoryResponse, CheckRepositoryResponse__Output as _gitaly_gossip_v1_CheckRepositoryResponse__Output } from '../../gitaly_gossip/v1/CheckRepositoryResponse.ts';

export interface RepairFromBackupResponse {
  'query'?: (_gitaly_gossip_v1_BackupQuery | null);
  'result'?: (_gitaly_gossip_v1_CheckRepositoryResponse | null);
}

export interface RepairFromBackupResponse__Output {
  'query': (_gitaly_gossip_v1_BackupQuery__Output | null);
  'result': (_gitaly_gossip_v1_CheckRepositoryResponse__Output | null);
}
