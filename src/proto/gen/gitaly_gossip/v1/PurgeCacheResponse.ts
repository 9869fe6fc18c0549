// Original file: proto/gitaly_gossip/v1/cluster.proto


export interface PurgeCacheResponse {
  'node'?: (string);
}

export interface PurgeCacheResponse__Output {
  'node': (string);
}
