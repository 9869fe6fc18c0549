// Original file: proto/gitaly_gossip/v1/cluster.proto


export interface CheckRepositoryResponse {
  'problems'?: (string)[];
  'repairedFiles'?: (number);
  'generations'?: (number);
  'artifacts'?: (number);
  'repairs'?: (string)[];
}

export interface CheckRepositoryResponse__Output {
  'problems': (string)[];
  'repairedFiles': (number);
  'generations': (number);
  'artifacts': (number);
  'repairs': (string)[];
}
