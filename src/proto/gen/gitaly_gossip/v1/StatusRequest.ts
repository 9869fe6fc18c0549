// Original file: proto/gitaly_gossip/v1/cluster.proto


export interface StatusRequest {
  'compareSettings'?: (boolean);
  '_compareSettings'?: "compareSettings";
}

export interface StatusRequest__Output {
  'compareSettings'?: (boolean);
  '_compareSettings'?: "compareSettings";
}
