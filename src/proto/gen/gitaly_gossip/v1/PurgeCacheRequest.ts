// Original file: proto/gitaly_gossip/v1/cluster.proto


export interface PurgeCacheRequest {
  'relativePath'?: (string);
}

export interface PurgeCacheRequest__Output {
  'relativePath': (string);
}
