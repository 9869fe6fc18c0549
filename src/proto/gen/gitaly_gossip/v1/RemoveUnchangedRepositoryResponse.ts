// Original file: proto/gitaly_gossip/v1/cluster.proto


export interface RemoveUnchangedRepositoryResponse {
}

export interface RemoveUnchangedRepositoryResponse__Output {
}
