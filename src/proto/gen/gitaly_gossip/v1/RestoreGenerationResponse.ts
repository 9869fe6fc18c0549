// Original file: proto/gitaly_gossip/v1/cluster.proto

import type { RestorePreview as _gitaly_gossip_v1_RestorePreview, RestorePreview__Output as _gitaly_gossip_v1_RestorePreview__Output } from '../../gitaly_gossip/v1/RestorePreview.ts';
import type { Long } from '@grpc/proto-loader';

export interface RestoreGenerationResponse {
  'generation'?: (number | string | Long);
  'preview'?: (_gitaly_gossip_v1_RestorePreview | null);
}

export interface RestoreGenerationResponse__Output {
  'generation': (string);
  'preview': (_gitaly_gossip_v1_RestorePreview__Output | null);
}
