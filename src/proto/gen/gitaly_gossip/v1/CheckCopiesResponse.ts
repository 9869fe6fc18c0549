// Original file: proto/gitaly_gossip/v1/cluster.proto


export interface CheckCopiesResponse {
  'problems'?: (string)[];
  'repairs'?: (string)[];
  'artifacts'?: (string)[];
}

export interface CheckCopiesResponse__Output {
  'problems': (string)[];
  'repairs': (string)[];
  'artifacts': (string)[];
}
