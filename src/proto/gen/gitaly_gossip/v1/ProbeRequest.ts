// Original file: proto/gitaly_gossip/v1/cluster.proto

import type { Endpoints as _gitaly_gossip_v1_Endpoints, Endpoints__Output as _gitaly_gossip_v1_Endpoints__Output } from '../../gitaly_gossip/v1/Endpoints.ts';

export interface ProbeRequest {
  'caller'?: (_gitaly_gossip_v1_Endpoints | null);
  'clusterId'?: (string);
  'storeReached'?: (boolean);
  'suspects'?: (string)[];
}

export interface ProbeRequest__Output {
  'caller': (_gitaly_gossip_v1_Endpoints__Output | null);
  'clusterId': (string);
  'storeReached': (boolean);
  'suspects': (string)[];
}
