// Original file: proto/gitaly_gossip/v1/cluster.proto


export interface _gitaly_gossip_v1_DialBackResponse_PathResult {
  'path'?: (string);
  'result'?: (string);
}

export interface _gitaly_gossip_v1_DialBackResponse_PathResult__Output {
  'path': (string);
  'result': (string);
}

export interface DialBackResponse {
  'results'?: (_gitaly_gossip_v1_DialBackResponse_PathResult)[];
}

export interface DialBackResponse__Output {
  'results': (_gitaly_gossip_v1_DialBackResponse_PathResult__Output)[];
}
