// Original file: proto/gitaly_gossip/v1/cluster.proto


export interface _gitaly_gossip_v1_DigestSettingsResponse_Setting {
  'name'?: (string);
  'used'?: (Buffer | Uint8Array | string);
  'accepted'?: (Buffer | Uint8Array | string)[];
}

export interface _gitaly_gossip_v1_DigestSettingsResponse_Setting__Output {
  'name': (string);
  'used': (Buffer);
  'accepted': (Buffer)[];
}

export interface DigestSettingsResponse {
  'nonce'?: (Buffer | Uint8Array | string);
  'keyCheck'?: (Buffer | Uint8Array | string);
  'settings'?: (_gitaly_gossip_v1_DigestSettingsResponse_Setting)[];
}

export interface DigestSettingsResponse__Output {
  'nonce': (Buffer);
  'keyCheck': (Buffer);
  'settings': (_gitaly_gossip_v1_DigestSettingsResponse_Setting__Output)[];
}
