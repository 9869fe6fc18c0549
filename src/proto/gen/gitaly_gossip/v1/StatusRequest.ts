// Original file: proto/gitaly_gossip/v1/cluster.proto


export interface StatusRequest {
  'refresh'?: (boolean);
  '_refresh'?: "refresh";
}

export interface StatusRequest__Output {
  'refresh'?: (boolean);
  '_refresh'?: "refresh";
}
