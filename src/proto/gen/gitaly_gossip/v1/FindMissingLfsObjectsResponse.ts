// Original file: proto/gitaly_gossip/v1/cluster.proto


export interface FindMissingLfsObjectsResponse {
  'oids'?: (string)[];
}

export interface FindMissingLfsObjectsResponse__Output {
  'oids': (string)[];
}
