// Original file: proto/gitaly_gossip/v1/cluster.proto


export interface DigestSettingsRequest {
}

export interface DigestSettingsRequest__Output {
}
