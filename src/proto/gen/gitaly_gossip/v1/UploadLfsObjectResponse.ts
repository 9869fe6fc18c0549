// Original file: proto/gitaly_gossip/v1/cluster.proto


export interface UploadLfsObjectResponse {
}

export interface UploadLfsObjectResponse__Output {
}
