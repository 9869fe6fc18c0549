// Original file: proto/gitaly_gossip/v1/cluster.proto


export interface ProbeResponse {
  'node'?: (string);
  'clusterId'?: (string);
  'suspects'?: (string)[];
  'storeFailing'?: (boolean);
  'cacheFailing'?: (boolean);
}

export interface ProbeResponse__Output {
  'node': (string);
  'clusterId': (string);
  'suspects': (string)[];
  'storeFailing': (boolean);
  'cacheFailing': (boolean);
}
