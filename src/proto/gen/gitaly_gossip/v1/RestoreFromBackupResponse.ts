// Original file: proto/gitaly_gossip/v1/cluster.proto

import type { BackupQuery as _gitaly_gossip_v1_BackupQuery, BackupQuery__Output as _gitaly_gossip_v1_BackupQuery__Output } from '../../gitaly_gossip/v1/BackupQuery.ts';
import type { RestorePreview as _gitaly_gossip_v1_RestorePreview, RestorePreview__Output as _gitaly_gossip_v1_RestorePreview__Output } from '../../gitaly_gossip/v1/RestorePreview.ts';
import type { Long } from '@grpc/proto-loader';

export interface _gitaly_gossip_v1_RestoreFromBackupResponse_Result {
  'generation'?: (number | string | Long);
  'preview'?: (_gitaly_gossip_v1_RestorePreview | null);
  'restoredGeneration'?: (number | string | Long);
  'restoredWrittenAtMs'?: (number | string | Long);
}

export interface _gitaly_gossip_v1_RestoreFromBackupResponse_Result__Output {
  'generation': (string);
  'preview': (_gitaly_gossip_v1_RestorePreview__Output | null);
  'restoredGeneration': (string);
  'restoredWrittenAtMs': (string);
}

export interface RestoreFromBackupResponse {
  'query'?: (_gitaly_gossip_v1_BackupQuery | null);
  'result'?: (_gitaly_gossip_v1_RestoreFromBackupResponse_Result | null);
}

export interface RestoreFromBackupResponse__Output {
  'query': (_gitaly_gossip_v1_BackupQuery__Output | null);
  'result': (_gitaly_gossip_v1_RestoreFromBackupResponse_Result__Output | null);
}
