// Original file: proto/gitaly_gossip/v1/cluster.proto


export interface RecallLeaseResponse {
  'confirmed'?: (boolean);
}

export interface RecallLeaseResponse__Output {
  'confirmed': (boolean);
}
