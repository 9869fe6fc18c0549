// Original file: proto/gitaly_gossip/v1/cluster.proto


export interface _gitaly_gossip_v1_SetPlacementResponse_Owner {
  'node'?: (string);
  'problem'?: (string);
}

export interface _gitaly_gossip_v1_SetPlacementResponse_Owner__Output {
  'node': (string);
  'problem': (string);
}

export interface SetPlacementResponse {
  'owners'?: (_gitaly_gossip_v1_SetPlacementResponse_Owner)[];
}

export interface SetPlacementResponse__Output {
  'owners': (_gitaly_gossip_v1_SetPlacementResponse_Owner__Output)[];
}
