// Original file: proto/gitaly_gossip/v1/cluster.proto


export interface SetProtectionResponse {
  'protectedBranches'?: (Buffer | Uint8Array | string)[];
  'unmatched'?: (Buffer | Uint8Array | string)[];
}

export interface SetProtectionResponse__Output {
  'protectedBranches': (Buffer)[];
  'unmatched': (Buffer)[];
}
