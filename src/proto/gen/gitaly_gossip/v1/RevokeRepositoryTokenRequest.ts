// Original file: proto/gitaly_gossip/v1/cluster.proto


export interface RevokeRepositoryTokenRequest {
  'token'?: (string);
}

export interface RevokeRepositoryTokenRequest__Output {
  'token': (string);
}
