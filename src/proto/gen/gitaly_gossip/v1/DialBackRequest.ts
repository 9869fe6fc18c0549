// Original file: proto/gitaly_gossip/v1/cluster.proto

import type { Endpoints as _gitaly_gossip_v1_Endpoints, Endpoints__Output as _gitaly_gossip_v1_Endpoints__Output } from '../../gitaly_gossip/v1/Endpoints.ts';

export interface DialBackRequest {
  'endpoints'?: (_gitaly_gossip_v1_Endpoints | null);
}

export interface DialBackRequest__Output {
  'endpoints': (_gitaly_gossip_v1_Endpoints__Output | null);
}
