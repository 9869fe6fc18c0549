// Original file: proto/gitaly_gossip/v1/cluster.proto


export interface StatusRequest {
  'compareSettings'?: (boolean);
  'refresh'?: (boolean);
  '_compareSettings'?: "compareSettings";
  '_refresh'?: "refresh";
}

export interface StatusRequest__Output {
  'compareSettings'?: (boolean);
  'refresh'?: (boolean);
  '_compareSettings'?: "compareSettings";
  '_refresh'?: "refresh";
}
