// Original file: proto/gitaly_gossip/v1/cluster.proto


export interface Endpoints {
  'name'?: (string);
  'grpcAddress'?: (string);
  'grpcTls'?: (boolean);
  'httpUrl'?: (string);
  'gossipAddress'?: (string);
  'supportsProbe'?: (boolean);
}

export interface Endpoints__Output {
  'name': (string);
  'grpcAddress': (string);
  'grpcTls': (boolean);
  'httpUrl': (string);
  'gossipAddress': (string);
  'supportsProbe': (boolean);
}
