// Original file: proto/gitaly_gossip/v1/cluster.proto


export interface PurgeObjectsResponse {
  'deletedFiles'?: (number);
  'notFound'?: (string)[];
  'holders'?: (string)[];
  'problems'?: (string)[];
  'keptBy'?: (string);
  '_keptBy'?: "keptBy";
}

export interface PurgeObjectsResponse__Output {
  'deletedFiles': (number);
  'notFound': (string)[];
  'holders': (string)[];
  'problems': (string)[];
  'keptBy'?: (string);
  '_keptBy'?: "keptBy";
}
