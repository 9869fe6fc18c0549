import type * as grpc from '@grpc/grpc-js';
import type { EnumTypeDefinition, MessageTypeDefinition } from '@grpc/proto-loader';

import type { Branch as _gitaly_Branch, Branch__Output as _gitaly_Branch__Output } from './gitaly/Branch.ts';
import type { CommitAuthor as _gitaly_CommitAuthor, CommitAuthor__Output as _gitaly_CommitAuthor__Output } from './gitaly/CommitAuthor.ts';
import type { CommitStatInfo as _gitaly_CommitStatInfo, CommitStatInfo__Output as _gitaly_CommitStatInfo__Output } from './gitaly/CommitStatInfo.ts';
import type { CommitTrailer as _gitaly_CommitTrailer, CommitTrailer__Output as _gitaly_CommitTrailer__Output } from './gitaly/CommitTrailer.ts';
import type { ExitStatus as _gitaly_ExitStatus, ExitStatus__Output as _gitaly_ExitStatus__Output } from './gitaly/ExitStatus.ts';
import type { GitCommit as _gitaly_GitCommit, GitCommit__Output as _gitaly_GitCommit__Output } from './gitaly/GitCommit.ts';
import type { GlobalOptions as _gitaly_GlobalOptions, GlobalOptions__Output as _gitaly_GlobalOptions__Output } from './gitaly/GlobalOptions.ts';
import type { LineRange as _gitaly_LineRange, LineRange__Output as _gitaly_LineRange__Output } from './gitaly/LineRange.ts';
import type { ObjectPool as _gitaly_ObjectPool, ObjectPool__Output as _gitaly_ObjectPool__Output } from './gitaly/ObjectPool.ts';
import type { OperationMsg as _gitaly_OperationMsg, OperationMsg__Output as _gitaly_OperationMsg__Output } from './gitaly/OperationMsg.ts';
import type { PackfileNegotiationStatistics as _gitaly_PackfileNegotiationStatistics, PackfileNegotiationStatistics__Output as _gitaly_PackfileNegotiationStatistics__Output } from './gitaly/PackfileNegotiationStatistics.ts';
import type { PaginationCursor as _gitaly_PaginationCursor, PaginationCursor__Output as _gitaly_PaginationCursor__Output } from './gitaly/PaginationCursor.ts';
import type { PaginationParameter as _gitaly_PaginationParameter, PaginationParameter__Output as _gitaly_PaginationParameter__Output } from './gitaly/PaginationParameter.ts';
import type { Partition as _gitaly_Partition, Partition__Output as _gitaly_Partition__Output } from './gitaly/Partition.ts';
import type { Repository as _gitaly_Repository, Repository__Output as _gitaly_Repository__Output } from './gitaly/Repository.ts';
import type { Tag as _gitaly_Tag, Tag__Output as _gitaly_Tag__Output } from './gitaly/Tag.ts';
import type { User as _gitaly_User, User__Output as _gitaly_User__Output } from './gitaly/User.ts';
import type { AuthenticateLargeFilesRequest as _gitaly_gossip_v1_AuthenticateLargeFilesRequest, AuthenticateLargeFilesRequest__Output as _gitaly_gossip_v1_AuthenticateLargeFilesRequest__Output } from './gitaly_gossip/v1/AuthenticateLargeFilesRequest.ts';
import type { AuthenticateLargeFilesResponse as _gitaly_gossip_v1_AuthenticateLargeFilesResponse, AuthenticateLargeFilesResponse__Output as _gitaly_gossip_v1_AuthenticateLargeFilesResponse__Output } from './gitaly_gossip/v1/AuthenticateLargeFilesResponse.ts';
import type { BackupQuery as _gitaly_gossip_v1_BackupQuery, BackupQuery__Output as _gitaly_gossip_v1_BackupQuery__Output } from './gitaly_gossip/v1/BackupQuery.ts';
import type { BackupReply as _gitaly_gossip_v1_BackupReply, BackupReply__Output as _gitaly_gossip_v1_BackupReply__Output } from './gitaly_gossip/v1/BackupReply.ts';
import type { BootstrapRequest as _gitaly_gossip_v1_BootstrapRequest, BootstrapRequest__Output as _gitaly_gossip_v1_BootstrapRequest__Output } from './gitaly_gossip/v1/BootstrapRequest.ts';
import type { BootstrapResponse as _gitaly_gossip_v1_BootstrapResponse, BootstrapResponse__Output as _gitaly_gossip_v1_BootstrapResponse__Output } from './gitaly_gossip/v1/BootstrapResponse.ts';
import type { CheckCopiesRequest as _gitaly_gossip_v1_CheckCopiesRequest, CheckCopiesRequest__Output as _gitaly_gossip_v1_CheckCopiesRequest__Output } from './gitaly_gossip/v1/CheckCopiesRequest.ts';
import type { CheckCopiesResponse as _gitaly_gossip_v1_CheckCopiesResponse, CheckCopiesResponse__Output as _gitaly_gossip_v1_CheckCopiesResponse__Output } from './gitaly_gossip/v1/CheckCopiesResponse.ts';
import type { CheckRepositoryRequest as _gitaly_gossip_v1_CheckRepositoryRequest, CheckRepositoryRequest__Output as _gitaly_gossip_v1_CheckRepositoryRequest__Output } from './gitaly_gossip/v1/CheckRepositoryRequest.ts';
import type { CheckRepositoryResponse as _gitaly_gossip_v1_CheckRepositoryResponse, CheckRepositoryResponse__Output as _gitaly_gossip_v1_CheckRepositoryResponse__Output } from './gitaly_gossip/v1/CheckRepositoryResponse.ts';
import type { ClusterServiceClient as _gitaly_gossip_v1_ClusterServiceClient, ClusterServiceDefinition as _gitaly_gossip_v1_ClusterServiceDefinition } from './gitaly_gossip/v1/ClusterService.ts';
import type { CollectGarbageRequest as _gitaly_gossip_v1_CollectGarbageRequest, CollectGarbageRequest__Output as _gitaly_gossip_v1_CollectGarbageRequest__Output } from './gitaly_gossip/v1/CollectGarbageRequest.ts';
import type { CollectGarbageResponse as _gitaly_gossip_v1_CollectGarbageResponse, CollectGarbageResponse__Output as _gitaly_gossip_v1_CollectGarbageResponse__Output } from './gitaly_gossip/v1/CollectGarbageResponse.ts';
import type { CreateRepositoryTokenRequest as _gitaly_gossip_v1_CreateRepositoryTokenRequest, CreateRepositoryTokenRequest__Output as _gitaly_gossip_v1_CreateRepositoryTokenRequest__Output } from './gitaly_gossip/v1/CreateRepositoryTokenRequest.ts';
import type { CreateRepositoryTokenResponse as _gitaly_gossip_v1_CreateRepositoryTokenResponse, CreateRepositoryTokenResponse__Output as _gitaly_gossip_v1_CreateRepositoryTokenResponse__Output } from './gitaly_gossip/v1/CreateRepositoryTokenResponse.ts';
import type { DatabaseServer as _gitaly_gossip_v1_DatabaseServer, DatabaseServer__Output as _gitaly_gossip_v1_DatabaseServer__Output } from './gitaly_gossip/v1/DatabaseServer.ts';
import type { DatabaseStatusRequest as _gitaly_gossip_v1_DatabaseStatusRequest, DatabaseStatusRequest__Output as _gitaly_gossip_v1_DatabaseStatusRequest__Output } from './gitaly_gossip/v1/DatabaseStatusRequest.ts';
import type { DatabaseStatusResponse as _gitaly_gossip_v1_DatabaseStatusResponse, DatabaseStatusResponse__Output as _gitaly_gossip_v1_DatabaseStatusResponse__Output } from './gitaly_gossip/v1/DatabaseStatusResponse.ts';
import type { DialBackRequest as _gitaly_gossip_v1_DialBackRequest, DialBackRequest__Output as _gitaly_gossip_v1_DialBackRequest__Output } from './gitaly_gossip/v1/DialBackRequest.ts';
import type { DialBackResponse as _gitaly_gossip_v1_DialBackResponse, DialBackResponse__Output as _gitaly_gossip_v1_DialBackResponse__Output } from './gitaly_gossip/v1/DialBackResponse.ts';
import type { DigestSettingsRequest as _gitaly_gossip_v1_DigestSettingsRequest, DigestSettingsRequest__Output as _gitaly_gossip_v1_DigestSettingsRequest__Output } from './gitaly_gossip/v1/DigestSettingsRequest.ts';
import type { DigestSettingsResponse as _gitaly_gossip_v1_DigestSettingsResponse, DigestSettingsResponse__Output as _gitaly_gossip_v1_DigestSettingsResponse__Output } from './gitaly_gossip/v1/DigestSettingsResponse.ts';
import type { DrainRequest as _gitaly_gossip_v1_DrainRequest, DrainRequest__Output as _gitaly_gossip_v1_DrainRequest__Output } from './gitaly_gossip/v1/DrainRequest.ts';
import type { DrainResponse as _gitaly_gossip_v1_DrainResponse, DrainResponse__Output as _gitaly_gossip_v1_DrainResponse__Output } from './gitaly_gossip/v1/DrainResponse.ts';
import type { Endpoints as _gitaly_gossip_v1_Endpoints, Endpoints__Output as _gitaly_gossip_v1_Endpoints__Output } from './gitaly_gossip/v1/Endpoints.ts';
import type { FindMissingLfsObjectsRequest as _gitaly_gossip_v1_FindMissingLfsObjectsRequest, FindMissingLfsObjectsRequest__Output as _gitaly_gossip_v1_FindMissingLfsObjectsRequest__Output } from './gitaly_gossip/v1/FindMissingLfsObjectsRequest.ts';
import type { FindMissingLfsObjectsResponse as _gitaly_gossip_v1_FindMissingLfsObjectsResponse, FindMissingLfsObjectsResponse__Output as _gitaly_gossip_v1_FindMissingLfsObjectsResponse__Output } from './gitaly_gossip/v1/FindMissingLfsObjectsResponse.ts';
import type { GetRepositoryRequest as _gitaly_gossip_v1_GetRepositoryRequest, GetRepositoryRequest__Output as _gitaly_gossip_v1_GetRepositoryRequest__Output } from './gitaly_gossip/v1/GetRepositoryRequest.ts';
import type { GetRepositoryResponse as _gitaly_gossip_v1_GetRepositoryResponse, GetRepositoryResponse__Output as _gitaly_gossip_v1_GetRepositoryResponse__Output } from './gitaly_gossip/v1/GetRepositoryResponse.ts';
import type { ListGenerationsRequest as _gitaly_gossip_v1_ListGenerationsRequest, ListGenerationsRequest__Output as _gitaly_gossip_v1_ListGenerationsRequest__Output } from './gitaly_gossip/v1/ListGenerationsRequest.ts';
import type { ListGenerationsResponse as _gitaly_gossip_v1_ListGenerationsResponse, ListGenerationsResponse__Output as _gitaly_gossip_v1_ListGenerationsResponse__Output } from './gitaly_gossip/v1/ListGenerationsResponse.ts';
import type { ListMembersRequest as _gitaly_gossip_v1_ListMembersRequest, ListMembersRequest__Output as _gitaly_gossip_v1_ListMembersRequest__Output } from './gitaly_gossip/v1/ListMembersRequest.ts';
import type { ListMembersResponse as _gitaly_gossip_v1_ListMembersResponse, ListMembersResponse__Output as _gitaly_gossip_v1_ListMembersResponse__Output } from './gitaly_gossip/v1/ListMembersResponse.ts';
import type { ListRepositoriesRequest as _gitaly_gossip_v1_ListRepositoriesRequest, ListRepositoriesRequest__Output as _gitaly_gossip_v1_ListRepositoriesRequest__Output } from './gitaly_gossip/v1/ListRepositoriesRequest.ts';
import type { ListRepositoriesResponse as _gitaly_gossip_v1_ListRepositoriesResponse, ListRepositoriesResponse__Output as _gitaly_gossip_v1_ListRepositoriesResponse__Output } from './gitaly_gossip/v1/ListRepositoriesResponse.ts';
import type { Member as _gitaly_gossip_v1_Member, Member__Output as _gitaly_gossip_v1_Member__Output } from './gitaly_gossip/v1/Member.ts';
import type { NodeMeta as _gitaly_gossip_v1_NodeMeta, NodeMeta__Output as _gitaly_gossip_v1_NodeMeta__Output } from './gitaly_gossip/v1/NodeMeta.ts';
import type { PreviewRingRequest as _gitaly_gossip_v1_PreviewRingRequest, PreviewRingRequest__Output as _gitaly_gossip_v1_PreviewRingRequest__Output } from './gitaly_gossip/v1/PreviewRingRequest.ts';
import type { PreviewRingResponse as _gitaly_gossip_v1_PreviewRingResponse, PreviewRingResponse__Output as _gitaly_gossip_v1_PreviewRingResponse__Output } from './gitaly_gossip/v1/PreviewRingResponse.ts';
import type { ProbeRequest as _gitaly_gossip_v1_ProbeRequest, ProbeRequest__Output as _gitaly_gossip_v1_ProbeRequest__Output } from './gitaly_gossip/v1/ProbeRequest.ts';
import type { ProbeResponse as _gitaly_gossip_v1_ProbeResponse, ProbeResponse__Output as _gitaly_gossip_v1_ProbeResponse__Output } from './gitaly_gossip/v1/ProbeResponse.ts';
import type { PurgeCacheRequest as _gitaly_gossip_v1_PurgeCacheRequest, PurgeCacheRequest__Output as _gitaly_gossip_v1_PurgeCacheRequest__Output } from './gitaly_gossip/v1/PurgeCacheRequest.ts';
import type { PurgeCacheResponse as _gitaly_gossip_v1_PurgeCacheResponse, PurgeCacheResponse__Output as _gitaly_gossip_v1_PurgeCacheResponse__Output } from './gitaly_gossip/v1/PurgeCacheResponse.ts';
import type { PurgeObjectsRequest as _gitaly_gossip_v1_PurgeObjectsRequest, PurgeObjectsRequest__Output as _gitaly_gossip_v1_PurgeObjectsRequest__Output } from './gitaly_gossip/v1/PurgeObjectsRequest.ts';
import type { PurgeObjectsResponse as _gitaly_gossip_v1_PurgeObjectsResponse, PurgeObjectsResponse__Output as _gitaly_gossip_v1_PurgeObjectsResponse__Output } from './gitaly_gossip/v1/PurgeObjectsResponse.ts';
import type { PushPullState as _gitaly_gossip_v1_PushPullState, PushPullState__Output as _gitaly_gossip_v1_PushPullState__Output } from './gitaly_gossip/v1/PushPullState.ts';
import type { RecallLeaseRequest as _gitaly_gossip_v1_RecallLeaseRequest, RecallLeaseRequest__Output as _gitaly_gossip_v1_RecallLeaseRequest__Output } from './gitaly_gossip/v1/RecallLeaseRequest.ts';
import type { RecallLeaseResponse as _gitaly_gossip_v1_RecallLeaseResponse, RecallLeaseResponse__Output as _gitaly_gossip_v1_RecallLeaseResponse__Output } from './gitaly_gossip/v1/RecallLeaseResponse.ts';
import type { RemoveUnchangedRepositoryRequest as _gitaly_gossip_v1_RemoveUnchangedRepositoryRequest, RemoveUnchangedRepositoryRequest__Output as _gitaly_gossip_v1_RemoveUnchangedRepositoryRequest__Output } from './gitaly_gossip/v1/RemoveUnchangedRepositoryRequest.ts';
import type { RemoveUnchangedRepositoryResponse as _gitaly_gossip_v1_RemoveUnchangedRepositoryResponse, RemoveUnchangedRepositoryResponse__Output as _gitaly_gossip_v1_RemoveUnchangedRepositoryResponse__Output } from './gitaly_gossip/v1/RemoveUnchangedRepositoryResponse.ts';
import type { RepairFromBackupRequest as _gitaly_gossip_v1_RepairFromBackupRequest, RepairFromBackupRequest__Output as _gitaly_gossip_v1_RepairFromBackupRequest__Output } from './gitaly_gossip/v1/RepairFromBackupRequest.ts';
import type { RepairFromBackupResponse as _gitaly_gossip_v1_RepairFromBackupResponse, RepairFromBackupResponse__Output as _gitaly_gossip_v1_RepairFromBackupResponse__Output } from './gitaly_gossip/v1/RepairFromBackupResponse.ts';
import type { RepositoryInfo as _gitaly_gossip_v1_RepositoryInfo, RepositoryInfo__Output as _gitaly_gossip_v1_RepositoryInfo__Output } from './gitaly_gossip/v1/RepositoryInfo.ts';
import type { RestoreFromBackupRequest as _gitaly_gossip_v1_RestoreFromBackupRequest, RestoreFromBackupRequest__Output as _gitaly_gossip_v1_RestoreFromBackupRequest__Output } from './gitaly_gossip/v1/RestoreFromBackupRequest.ts';
import type { RestoreFromBackupResponse as _gitaly_gossip_v1_RestoreFromBackupResponse, RestoreFromBackupResponse__Output as _gitaly_gossip_v1_RestoreFromBackupResponse__Output } from './gitaly_gossip/v1/RestoreFromBackupResponse.ts';
import type { RestoreGenerationRequest as _gitaly_gossip_v1_RestoreGenerationRequest, RestoreGenerationRequest__Output as _gitaly_gossip_v1_RestoreGenerationRequest__Output } from './gitaly_gossip/v1/RestoreGenerationRequest.ts';
import type { RestoreGenerationResponse as _gitaly_gossip_v1_RestoreGenerationResponse, RestoreGenerationResponse__Output as _gitaly_gossip_v1_RestoreGenerationResponse__Output } from './gitaly_gossip/v1/RestoreGenerationResponse.ts';
import type { RestorePreview as _gitaly_gossip_v1_RestorePreview, RestorePreview__Output as _gitaly_gossip_v1_RestorePreview__Output } from './gitaly_gossip/v1/RestorePreview.ts';
import type { RestoreRepositoryRequest as _gitaly_gossip_v1_RestoreRepositoryRequest, RestoreRepositoryRequest__Output as _gitaly_gossip_v1_RestoreRepositoryRequest__Output } from './gitaly_gossip/v1/RestoreRepositoryRequest.ts';
import type { RestoreRepositoryResponse as _gitaly_gossip_v1_RestoreRepositoryResponse, RestoreRepositoryResponse__Output as _gitaly_gossip_v1_RestoreRepositoryResponse__Output } from './gitaly_gossip/v1/RestoreRepositoryResponse.ts';
import type { RevokeRepositoryTokenRequest as _gitaly_gossip_v1_RevokeRepositoryTokenRequest, RevokeRepositoryTokenRequest__Output as _gitaly_gossip_v1_RevokeRepositoryTokenRequest__Output } from './gitaly_gossip/v1/RevokeRepositoryTokenRequest.ts';
import type { RevokeRepositoryTokenResponse as _gitaly_gossip_v1_RevokeRepositoryTokenResponse, RevokeRepositoryTokenResponse__Output as _gitaly_gossip_v1_RevokeRepositoryTokenResponse__Output } from './gitaly_gossip/v1/RevokeRepositoryTokenResponse.ts';
import type { RouteRequest as _gitaly_gossip_v1_RouteRequest, RouteRequest__Output as _gitaly_gossip_v1_RouteRequest__Output } from './gitaly_gossip/v1/RouteRequest.ts';
import type { RouteResponse as _gitaly_gossip_v1_RouteResponse, RouteResponse__Output as _gitaly_gossip_v1_RouteResponse__Output } from './gitaly_gossip/v1/RouteResponse.ts';
import type { SetDefaultBranchRequest as _gitaly_gossip_v1_SetDefaultBranchRequest, SetDefaultBranchRequest__Output as _gitaly_gossip_v1_SetDefaultBranchRequest__Output } from './gitaly_gossip/v1/SetDefaultBranchRequest.ts';
import type { SetDefaultBranchResponse as _gitaly_gossip_v1_SetDefaultBranchResponse, SetDefaultBranchResponse__Output as _gitaly_gossip_v1_SetDefaultBranchResponse__Output } from './gitaly_gossip/v1/SetDefaultBranchResponse.ts';
import type { SetExpiryRequest as _gitaly_gossip_v1_SetExpiryRequest, SetExpiryRequest__Output as _gitaly_gossip_v1_SetExpiryRequest__Output } from './gitaly_gossip/v1/SetExpiryRequest.ts';
import type { SetExpiryResponse as _gitaly_gossip_v1_SetExpiryResponse, SetExpiryResponse__Output as _gitaly_gossip_v1_SetExpiryResponse__Output } from './gitaly_gossip/v1/SetExpiryResponse.ts';
import type { SetPlacementRequest as _gitaly_gossip_v1_SetPlacementRequest, SetPlacementRequest__Output as _gitaly_gossip_v1_SetPlacementRequest__Output } from './gitaly_gossip/v1/SetPlacementRequest.ts';
import type { SetPlacementResponse as _gitaly_gossip_v1_SetPlacementResponse, SetPlacementResponse__Output as _gitaly_gossip_v1_SetPlacementResponse__Output } from './gitaly_gossip/v1/SetPlacementResponse.ts';
import type { SetProtectionRequest as _gitaly_gossip_v1_SetProtectionRequest, SetProtectionRequest__Output as _gitaly_gossip_v1_SetProtectionRequest__Output } from './gitaly_gossip/v1/SetProtectionRequest.ts';
import type { SetProtectionResponse as _gitaly_gossip_v1_SetProtectionResponse, SetProtectionResponse__Output as _gitaly_gossip_v1_SetProtectionResponse__Output } from './gitaly_gossip/v1/SetProtectionResponse.ts';
import type { SetSymbolicRefRequest as _gitaly_gossip_v1_SetSymbolicRefRequest, SetSymbolicRefRequest__Output as _gitaly_gossip_v1_SetSymbolicRefRequest__Output } from './gitaly_gossip/v1/SetSymbolicRefRequest.ts';
import type { SetSymbolicRefResponse as _gitaly_gossip_v1_SetSymbolicRefResponse, SetSymbolicRefResponse__Output as _gitaly_gossip_v1_SetSymbolicRefResponse__Output } from './gitaly_gossip/v1/SetSymbolicRefResponse.ts';
import type { StatusRequest as _gitaly_gossip_v1_StatusRequest, StatusRequest__Output as _gitaly_gossip_v1_StatusRequest__Output } from './gitaly_gossip/v1/StatusRequest.ts';
import type { StatusResponse as _gitaly_gossip_v1_StatusResponse, StatusResponse__Output as _gitaly_gossip_v1_StatusResponse__Output } from './gitaly_gossip/v1/StatusResponse.ts';
import type { SymbolicRef as _gitaly_gossip_v1_SymbolicRef, SymbolicRef__Output as _gitaly_gossip_v1_SymbolicRef__Output } from './gitaly_gossip/v1/SymbolicRef.ts';
import type { UploadLfsObjectRequest as _gitaly_gossip_v1_UploadLfsObjectRequest, UploadLfsObjectRequest__Output as _gitaly_gossip_v1_UploadLfsObjectRequest__Output } from './gitaly_gossip/v1/UploadLfsObjectRequest.ts';
import type { UploadLfsObjectResponse as _gitaly_gossip_v1_UploadLfsObjectResponse, UploadLfsObjectResponse__Output as _gitaly_gossip_v1_UploadLfsObjectResponse__Output } from './gitaly_gossip/v1/UploadLfsObjectResponse.ts';
import type { WarmRepositoriesRequest as _gitaly_gossip_v1_WarmRepositoriesRequest, WarmRepositoriesRequest__Output as _gitaly_gossip_v1_WarmRepositoriesRequest__Output } from './gitaly_gossip/v1/WarmRepositoriesRequest.ts';
import type { WarmRepositoriesResponse as _gitaly_gossip_v1_WarmRepositoriesResponse, WarmRepositoriesResponse__Output as _gitaly_gossip_v1_WarmRepositoriesResponse__Output } from './gitaly_gossip/v1/WarmRepositoriesResponse.ts';
import type { WatchRingRequest as _gitaly_gossip_v1_WatchRingRequest, WatchRingRequest__Output as _gitaly_gossip_v1_WatchRingRequest__Output } from './gitaly_gossip/v1/WatchRingRequest.ts';
import type { WatchRingResponse as _gitaly_gossip_v1_WatchRingResponse, WatchRingResponse__Output as _gitaly_gossip_v1_WatchRingResponse__Output } from './gitaly_gossip/v1/WatchRingResponse.ts';
import type { DescriptorProto as _google_protobuf_DescriptorProto, DescriptorProto__Output as _google_protobuf_DescriptorProto__Output } from './google/protobuf/DescriptorProto.ts';
import type { EnumDescriptorProto as _google_protobuf_EnumDescriptorProto, EnumDescriptorProto__Output as _google_protobuf_EnumDescriptorProto__Output } from './google/protobuf/EnumDescriptorProto.ts';
import type { EnumOptions as _google_protobuf_EnumOptions, EnumOptions__Output as _google_protobuf_EnumOptions__Output } from './google/protobuf/EnumOptions.ts';
import type { EnumValueDescriptorProto as _google_protobuf_EnumValueDescriptorProto, EnumValueDescriptorProto__Output as _google_protobuf_EnumValueDescriptorProto__Output } from './google/protobuf/EnumValueDescriptorProto.ts';
import type { EnumValueOptions as _google_protobuf_EnumValueOptions, EnumValueOptions__Output as _google_protobuf_EnumValueOptions__Output } from './google/protobuf/EnumValueOptions.ts';
import type { ExtensionRangeOptions as _google_protobuf_ExtensionRangeOptions, ExtensionRangeOptions__Output as _google_protobuf_ExtensionRangeOptions__Output } from './google/protobuf/ExtensionRangeOptions.ts';
import type { FeatureSet as _google_protobuf_FeatureSet, FeatureSet__Output as _google_protobuf_FeatureSet__Output } from './google/protobuf/FeatureSet.ts';
import type { FeatureSetDefaults as _google_protobuf_FeatureSetDefaults, FeatureSetDefaults__Output as _google_protobuf_FeatureSetDefaults__Output } from './google/protobuf/FeatureSetDefaults.ts';
import type { FieldDescriptorProto as _google_protobuf_FieldDescriptorProto, FieldDescriptorProto__Output as _google_protobuf_FieldDescriptorProto__Output } from './google/protobuf/FieldDescriptorProto.ts';
import type { FieldOptions as _google_protobuf_FieldOptions, FieldOptions__Output as _google_protobuf_FieldOptions__Output } from './google/protobuf/FieldOptions.ts';
import type { FileDescriptorProto as _google_protobuf_FileDescriptorProto, FileDescriptorProto__Output as _google_protobuf_FileDescriptorProto__Output } from './google/protobuf/FileDescriptorProto.ts';
import type { FileDescriptorSet as _google_protobuf_FileDescriptorSet, FileDescriptorSet__Output as _google_protobuf_FileDescriptorSet__Output } from './google/protobuf/FileDescriptorSet.ts';
import type { FileOptions as _google_protobuf_FileOptions, FileOptions__Output as _google_protobuf_FileOptions__Output } from './google/protobuf/FileOptions.ts';
import type { GeneratedCodeInfo as _google_protobuf_GeneratedCodeInfo, GeneratedCodeInfo__Output as _google_protobuf_GeneratedCodeInfo__Output } from './google/protobuf/GeneratedCodeInfo.ts';
import type { MessageOptions as _google_protobuf_MessageOptions, MessageOptions__Output as _google_protobuf_MessageOptions__Output } from './google/protobuf/MessageOptions.ts';
import type { MethodDescriptorProto as _google_protobuf_MethodDescriptorProto, MethodDescriptorProto__Output as _google_protobuf_MethodDescriptorProto__Output } from './google/protobuf/MethodDescriptorProto.ts';
import type { MethodOptions as _google_protobuf_MethodOptions, MethodOptions__Output as _google_protobuf_MethodOptions__Output } from './google/protobuf/MethodOptions.ts';
import type { OneofDescriptorProto as _google_protobuf_OneofDescriptorProto, OneofDescriptorProto__Output as _google_protobuf_OneofDescriptorProto__Output } from './google/protobuf/OneofDescriptorProto.ts';
import type { OneofOptions as _google_protobuf_OneofOptions, OneofOptions__Output as _google_protobuf_OneofOptions__Output } from './google/protobuf/OneofOptions.ts';
import type { ServiceDescriptorProto as _google_protobuf_ServiceDescriptorProto, ServiceDescriptorProto__Output as _google_protobuf_ServiceDescriptorProto__Output } from './google/protobuf/ServiceDescriptorProto.ts';
import type { ServiceOptions as _google_protobuf_ServiceOptions, ServiceOptions__Output as _google_protobuf_ServiceOptions__Output } from './google/protobuf/ServiceOptions.ts';
import type { SourceCodeInfo as _google_protobuf_SourceCodeInfo, SourceCodeInfo__Output as _google_protobuf_SourceCodeInfo__Output } from './google/protobuf/SourceCodeInfo.ts';
import type { Timestamp as _google_protobuf_Timestamp, Timestamp__Output as _google_protobuf_Timestamp__Output } from './google/protobuf/Timestamp.ts';
import type { UninterpretedOption as _google_protobuf_UninterpretedOption, UninterpretedOption__Output as _google_protobuf_UninterpretedOption__Output } from './google/protobuf/UninterpretedOption.ts';

type SubtypeConstructor<Constructor extends new (...args: any) => any, Subtype> = {
  new(...args: ConstructorParameters<Constructor>): Subtype;
};

export interface ProtoGrpcType {
  gitaly: {
    Branch: MessageTypeDefinition<_gitaly_Branch, _gitaly_Branch__Output>
    CommitAuthor: MessageTypeDefinition<_gitaly_CommitAuthor, _gitaly_CommitAuthor__Output>
    CommitStatInfo: MessageTypeDefinition<_gitaly_CommitStatInfo, _gitaly_CommitStatInfo__Output>
    CommitTrailer: MessageTypeDefinition<_gitaly_CommitTrailer, _gitaly_CommitTrailer__Output>
    ExitStatus: MessageTypeDefinition<_gitaly_ExitStatus, _gitaly_ExitStatus__Output>
    GitCommit: MessageTypeDefinition<_gitaly_GitCommit, _gitaly_GitCommit__Output>
    GlobalOptions: MessageTypeDefinition<_gitaly_GlobalOptions, _gitaly_GlobalOptions__Output>
    LineRange: MessageTypeDefinition<_gitaly_LineRange, _gitaly_LineRange__Output>
    ObjectFormat: EnumTypeDefinition
    ObjectPool: MessageTypeDefinition<_gitaly_ObjectPool, _gitaly_ObjectPool__Output>
    ObjectType: EnumTypeDefinition
    OperationMsg: MessageTypeDefinition<_gitaly_OperationMsg, _gitaly_OperationMsg__Output>
    PackfileNegotiationStatistics: MessageTypeDefinition<_gitaly_PackfileNegotiationStatistics, _gitaly_PackfileNegotiationStatistics__Output>
    PaginationCursor: MessageTypeDefinition<_gitaly_PaginationCursor, _gitaly_PaginationCursor__Output>
    PaginationParameter: MessageTypeDefinition<_gitaly_PaginationParameter, _gitaly_PaginationParameter__Output>
    Partition: MessageTypeDefinition<_gitaly_Partition, _gitaly_Partition__Output>
    ReferenceBackend: EnumTypeDefinition
    Repository: MessageTypeDefinition<_gitaly_Repository, _gitaly_Repository__Output>
    SignatureType: EnumTypeDefinition
    SortDirection: EnumTypeDefinition
    Tag: MessageTypeDefinition<_gitaly_Tag, _gitaly_Tag__Output>
    User: MessageTypeDefinition<_gitaly_User, _gitaly_User__Output>
  }
  gitaly_gossip: {
    v1: {
      AuthenticateLargeFilesRequest: MessageTypeDefinition<_gitaly_gossip_v1_AuthenticateLargeFilesRequest, _gitaly_gossip_v1_AuthenticateLargeFilesRequest__Output>
      AuthenticateLargeFilesResponse: MessageTypeDefinition<_gitaly_gossip_v1_AuthenticateLargeFilesResponse, _gitaly_gossip_v1_AuthenticateLargeFilesResponse__Output>
      BackupQuery: MessageTypeDefinition<_gitaly_gossip_v1_BackupQuery, _gitaly_gossip_v1_BackupQuery__Output>
      BackupReply: MessageTypeDefinition<_gitaly_gossip_v1_BackupReply, _gitaly_gossip_v1_BackupReply__Output>
      BootstrapRequest: MessageTypeDefinition<_gitaly_gossip_v1_BootstrapRequest, _gitaly_gossip_v1_BootstrapRequest__Output>
      BootstrapResponse: MessageTypeDefinition<_gitaly_gossip_v1_BootstrapResponse, _gitaly_gossip_v1_BootstrapResponse__Output>
      CheckCopiesRequest: MessageTypeDefinition<_gitaly_gossip_v1_CheckCopiesRequest, _gitaly_gossip_v1_CheckCopiesRequest__Output>
      CheckCopiesResponse: MessageTypeDefinition<_gitaly_gossip_v1_CheckCopiesResponse, _gitaly_gossip_v1_CheckCopiesResponse__Output>
      CheckRepositoryRequest: MessageTypeDefinition<_gitaly_gossip_v1_CheckRepositoryRequest, _gitaly_gossip_v1_CheckRepositoryRequest__Output>
      CheckRepositoryResponse: MessageTypeDefinition<_gitaly_gossip_v1_CheckRepositoryResponse, _gitaly_gossip_v1_CheckRepositoryResponse__Output>
      ClusterService: SubtypeConstructor<typeof grpc.Client, _gitaly_gossip_v1_ClusterServiceClient> & { service: _gitaly_gossip_v1_ClusterServiceDefinition }
      CollectGarbageRequest: MessageTypeDefinition<_gitaly_gossip_v1_CollectGarbageRequest, _gitaly_gossip_v1_CollectGarbageRequest__Output>
      CollectGarbageResponse: MessageTypeDefinition<_gitaly_gossip_v1_CollectGarbageResponse, _gitaly_gossip_v1_CollectGarbageResponse__Output>
      CreateRepositoryTokenRequest: MessageTypeDefinition<_gitaly_gossip_v1_CreateRepositoryTokenRequest, _gitaly_gossip_v1_CreateRepositoryTokenRequest__Output>
      CreateRepositoryTokenResponse: MessageTypeDefinition<_gitaly_gossip_v1_CreateRepositoryTokenResponse, _gitaly_gossip_v1_CreateRepositoryTokenResponse__Output>
      DatabaseServer: MessageTypeDefinition<_gitaly_gossip_v1_DatabaseServer, _gitaly_gossip_v1_DatabaseServer__Output>
      DatabaseStatusRequest: MessageTypeDefinition<_gitaly_gossip_v1_DatabaseStatusRequest, _gitaly_gossip_v1_DatabaseStatusRequest__Output>
      DatabaseStatusResponse: MessageTypeDefinition<_gitaly_gossip_v1_DatabaseStatusResponse, _gitaly_gossip_v1_DatabaseStatusResponse__Output>
      DialBackRequest: MessageTypeDefinition<_gitaly_gossip_v1_DialBackRequest, _gitaly_gossip_v1_DialBackRequest__Output>
      DialBackResponse: MessageTypeDefinition<_gitaly_gossip_v1_DialBackResponse, _gitaly_gossip_v1_DialBackResponse__Output>
      DigestSettingsRequest: MessageTypeDefinition<_gitaly_gossip_v1_DigestSettingsRequest, _gitaly_gossip_v1_DigestSettingsRequest__Output>
      DigestSettingsResponse: MessageTypeDefinition<_gitaly_gossip_v1_DigestSettingsResponse, _gitaly_gossip_v1_DigestSettingsResponse__Output>
      DrainRequest: MessageTypeDefinition<_gitaly_gossip_v1_DrainRequest, _gitaly_gossip_v1_DrainRequest__Output>
      DrainResponse: MessageTypeDefinition<_gitaly_gossip_v1_DrainResponse, _gitaly_gossip_v1_DrainResponse__Output>
      Endpoints: MessageTypeDefinition<_gitaly_gossip_v1_Endpoints, _gitaly_gossip_v1_Endpoints__Output>
      FindMissingLfsObjectsRequest: MessageTypeDefinition<_gitaly_gossip_v1_FindMissingLfsObjectsRequest, _gitaly_gossip_v1_FindMissingLfsObjectsRequest__Output>
      FindMissingLfsObjectsResponse: MessageTypeDefinition<_gitaly_gossip_v1_FindMissingLfsObjectsResponse, _gitaly_gossip_v1_FindMissingLfsObjectsResponse__Output>
      GetRepositoryRequest: MessageTypeDefinition<_gitaly_gossip_v1_GetRepositoryRequest, _gitaly_gossip_v1_GetRepositoryRequest__Output>
      GetRepositoryResponse: MessageTypeDefinition<_gitaly_gossip_v1_GetRepositoryResponse, _gitaly_gossip_v1_GetRepositoryResponse__Output>
      ListGenerationsRequest: MessageTypeDefinition<_gitaly_gossip_v1_ListGenerationsRequest, _gitaly_gossip_v1_ListGenerationsRequest__Output>
      ListGenerationsResponse: MessageTypeDefinition<_gitaly_gossip_v1_ListGenerationsResponse, _gitaly_gossip_v1_ListGenerationsResponse__Output>
      ListMembersRequest: MessageTypeDefinition<_gitaly_gossip_v1_ListMembersRequest, _gitaly_gossip_v1_ListMembersRequest__Output>
      ListMembersResponse: MessageTypeDefinition<_gitaly_gossip_v1_ListMembersResponse, _gitaly_gossip_v1_ListMembersResponse__Output>
      ListRepositoriesRequest: MessageTypeDefinition<_gitaly_gossip_v1_ListRepositoriesRequest, _gitaly_gossip_v1_ListRepositoriesRequest__Output>
      ListRepositoriesResponse: MessageTypeDefinition<_gitaly_gossip_v1_ListRepositoriesResponse, _gitaly_gossip_v1_ListRepositoriesResponse__Output>
      Member: MessageTypeDefinition<_gitaly_gossip_v1_Member, _gitaly_gossip_v1_Member__Output>
      NodeMeta: MessageTypeDefinition<_gitaly_gossip_v1_NodeMeta, _gitaly_gossip_v1_NodeMeta__Output>
      PreviewRingRequest: MessageTypeDefinition<_gitaly_gossip_v1_PreviewRingRequest, _gitaly_gossip_v1_PreviewRingRequest__Output>
      PreviewRingResponse: MessageTypeDefinition<_gitaly_gossip_v1_PreviewRingResponse, _gitaly_gossip_v1_PreviewRingResponse__Output>
      ProbeRequest: MessageTypeDefinition<_gitaly_gossip_v1_ProbeRequest, _gitaly_gossip_v1_ProbeRequest__Output>
      ProbeResponse: MessageTypeDefinition<_gitaly_gossip_v1_ProbeResponse, _gitaly_gossip_v1_ProbeResponse__Output>
      PurgeCacheRequest: MessageTypeDefinition<_gitaly_gossip_v1_PurgeCacheRequest, _gitaly_gossip_v1_PurgeCacheRequest__Output>
      PurgeCacheResponse: MessageTypeDefinition<_gitaly_gossip_v1_PurgeCacheResponse, _gitaly_gossip_v1_PurgeCacheResponse__Output>
      PurgeObjectsRequest: MessageTypeDefinition<_gitaly_gossip_v1_PurgeObjectsRequest, _gitaly_gossip_v1_PurgeObjectsRequest__Output>
      PurgeObjectsResponse: MessageTypeDefinition<_gitaly_gossip_v1_PurgeObjectsResponse, _gitaly_gossip_v1_PurgeObjectsResponse__Output>
      PushPullState: MessageTypeDefinition<_gitaly_gossip_v1_PushPullState, _gitaly_gossip_v1_PushPullState__Output>
      RecallLeaseRequest: MessageTypeDefinition<_gitaly_gossip_v1_RecallLeaseRequest, _gitaly_gossip_v1_RecallLeaseRequest__Output>
      RecallLeaseResponse: MessageTypeDefinition<_gitaly_gossip_v1_RecallLeaseResponse, _gitaly_gossip_v1_RecallLeaseResponse__Output>
      RefMove: EnumTypeDefinition
      RemoveUnchangedRepositoryRequest: MessageTypeDefinition<_gitaly_gossip_v1_RemoveUnchangedRepositoryRequest, _gitaly_gossip_v1_RemoveUnchangedRepositoryRequest__Output>
      RemoveUnchangedRepositoryResponse: MessageTypeDefinition<_gitaly_gossip_v1_RemoveUnchangedRepositoryResponse, _gitaly_gossip_v1_RemoveUnchangedRepositoryResponse__Output>
      RepairFromBackupRequest: MessageTypeDefinition<_gitaly_gossip_v1_RepairFromBackupRequest, _gitaly_gossip_v1_RepairFromBackupRequest__Output>
      RepairFromBackupResponse: MessageTypeDefinition<_gitaly_gossip_v1_RepairFromBackupResponse, _gitaly_gossip_v1_RepairFromBackupResponse__Output>
      RepositoryInfo: MessageTypeDefinition<_gitaly_gossip_v1_RepositoryInfo, _gitaly_gossip_v1_RepositoryInfo__Output>
      RestoreFromBackupRequest: MessageTypeDefinition<_gitaly_gossip_v1_RestoreFromBackupRequest, _gitaly_gossip_v1_RestoreFromBackupRequest__Output>
      RestoreFromBackupResponse: MessageTypeDefinition<_gitaly_gossip_v1_RestoreFromBackupResponse, _gitaly_gossip_v1_RestoreFromBackupResponse__Output>
      RestoreGenerationRequest: MessageTypeDefinition<_gitaly_gossip_v1_RestoreGenerationRequest, _gitaly_gossip_v1_RestoreGenerationRequest__Output>
      RestoreGenerationResponse: MessageTypeDefinition<_gitaly_gossip_v1_RestoreGenerationResponse, _gitaly_gossip_v1_RestoreGenerationResponse__Output>
      RestorePreview: MessageTypeDefinition<_gitaly_gossip_v1_RestorePreview, _gitaly_gossip_v1_RestorePreview__Output>
      RestoreRepositoryRequest: MessageTypeDefinition<_gitaly_gossip_v1_RestoreRepositoryRequest, _gitaly_gossip_v1_RestoreRepositoryRequest__Output>
      RestoreRepositoryResponse: MessageTypeDefinition<_gitaly_gossip_v1_RestoreRepositoryResponse, _gitaly_gossip_v1_RestoreRepositoryResponse__Output>
      RevokeRepositoryTokenRequest: MessageTypeDefinition<_gitaly_gossip_v1_RevokeRepositoryTokenRequest, _gitaly_gossip_v1_RevokeRepositoryTokenRequest__Output>
      RevokeRepositoryTokenResponse: MessageTypeDefinition<_gitaly_gossip_v1_RevokeRepositoryTokenResponse, _gitaly_gossip_v1_RevokeRepositoryTokenResponse__Output>
      RouteRequest: MessageTypeDefinition<_gitaly_gossip_v1_RouteRequest, _gitaly_gossip_v1_RouteRequest__Output>
      RouteResponse: MessageTypeDefinition<_gitaly_gossip_v1_RouteResponse, _gitaly_gossip_v1_RouteResponse__Output>
      SetDefaultBranchRequest: MessageTypeDefinition<_gitaly_gossip_v1_SetDefaultBranchRequest, _gitaly_gossip_v1_SetDefaultBranchRequest__Output>
      SetDefaultBranchResponse: MessageTypeDefinition<_gitaly_gossip_v1_SetDefaultBranchResponse, _gitaly_gossip_v1_SetDefaultBranchResponse__Output>
      SetExpiryRequest: MessageTypeDefinition<_gitaly_gossip_v1_SetExpiryRequest, _gitaly_gossip_v1_SetExpiryRequest__Output>
      SetExpiryResponse: MessageTypeDefinition<_gitaly_gossip_v1_SetExpiryResponse, _gitaly_gossip_v1_SetExpiryResponse__Output>
      SetPlacementRequest: MessageTypeDefinition<_gitaly_gossip_v1_SetPlacementRequest, _gitaly_gossip_v1_SetPlacementRequest__Output>
      SetPlacementResponse: MessageTypeDefinition<_gitaly_gossip_v1_SetPlacementResponse, _gitaly_gossip_v1_SetPlacementResponse__Output>
      SetProtectionRequest: MessageTypeDefinition<_gitaly_gossip_v1_SetProtectionRequest, _gitaly_gossip_v1_SetProtectionRequest__Output>
      SetProtectionResponse: MessageTypeDefinition<_gitaly_gossip_v1_SetProtectionResponse, _gitaly_gossip_v1_SetProtectionResponse__Output>
      SetSymbolicRefRequest: MessageTypeDefinition<_gitaly_gossip_v1_SetSymbolicRefRequest, _gitaly_gossip_v1_SetSymbolicRefRequest__Output>
      SetSymbolicRefResponse: MessageTypeDefinition<_gitaly_gossip_v1_SetSymbolicRefResponse, _gitaly_gossip_v1_SetSymbolicRefResponse__Output>
      StatusRequest: MessageTypeDefinition<_gitaly_gossip_v1_StatusRequest, _gitaly_gossip_v1_StatusRequest__Output>
      StatusResponse: MessageTypeDefinition<_gitaly_gossip_v1_StatusResponse, _gitaly_gossip_v1_StatusResponse__Output>
      SymbolicRef: MessageTypeDefinition<_gitaly_gossip_v1_SymbolicRef, _gitaly_gossip_v1_SymbolicRef__Output>
      UploadLfsObjectRequest: MessageTypeDefinition<_gitaly_gossip_v1_UploadLfsObjectRequest, _gitaly_gossip_v1_UploadLfsObjectRequest__Output>
      UploadLfsObjectResponse: MessageTypeDefinition<_gitaly_gossip_v1_UploadLfsObjectResponse, _gitaly_gossip_v1_UploadLfsObjectResponse__Output>
      WarmRepositoriesRequest: MessageTypeDefinition<_gitaly_gossip_v1_WarmRepositoriesRequest, _gitaly_gossip_v1_WarmRepositoriesRequest__Output>
      WarmRepositoriesResponse: MessageTypeDefinition<_gitaly_gossip_v1_WarmRepositoriesResponse, _gitaly_gossip_v1_WarmRepositoriesResponse__Output>
      WatchRingRequest: MessageTypeDefinition<_gitaly_gossip_v1_WatchRingRequest, _gitaly_gossip_v1_WatchRingRequest__Output>
      WatchRingResponse: MessageTypeDefinition<_gitaly_gossip_v1_WatchRingResponse, _gitaly_gossip_v1_WatchRingResponse__Output>
    }
  }
  google: {
    protobuf: {
      DescriptorProto: MessageTypeDefinition<_google_protobuf_DescriptorProto, _google_protobuf_DescriptorProto__Output>
      Edition: EnumTypeDefinition
      EnumDescriptorProto: MessageTypeDefinition<_google_protobuf_EnumDescriptorProto, _google_protobuf_EnumDescriptorProto__Output>
      EnumOptions: MessageTypeDefinition<_google_protobuf_EnumOptions, _google_protobuf_EnumOptions__Output>
      EnumValueDescriptorProto: MessageTypeDefinition<_google_protobuf_EnumValueDescriptorProto, _google_protobuf_EnumValueDescriptorProto__Output>
      EnumValueOptions: MessageTypeDefinition<_google_protobuf_EnumValueOptions, _google_protobuf_EnumValueOptions__Output>
      ExtensionRangeOptions: MessageTypeDefinition<_google_protobuf_ExtensionRangeOptions, _google_protobuf_ExtensionRangeOptions__Output>
      FeatureSet: MessageTypeDefinition<_google_protobuf_FeatureSet, _google_protobuf_FeatureSet__Output>
      FeatureSetDefaults: MessageTypeDefinition<_google_protobuf_FeatureSetDefaults, _google_protobuf_FeatureSetDefaults__Output>
      FieldDescriptorProto: MessageTypeDefinition<_google_protobuf_FieldDescriptorProto, _google_protobuf_FieldDescriptorProto__Output>
      FieldOptions: MessageTypeDefinition<_google_protobuf_FieldOptions, _google_protobuf_FieldOptions__Output>
      FileDescriptorProto: MessageTypeDefinition<_google_protobuf_FileDescriptorProto, _google_protobuf_FileDescriptorProto__Output>
      FileDescriptorSet: MessageTypeDefinition<_google_protobuf_FileDescriptorSet, _google_protobuf_FileDescriptorSet__Output>
      FileOptions: MessageTypeDefinition<_google_protobuf_FileOptions, _google_protobuf_FileOptions__Output>
      GeneratedCodeInfo: MessageTypeDefinition<_google_protobuf_GeneratedCodeInfo, _google_protobuf_GeneratedCodeInfo__Output>
      MessageOptions: MessageTypeDefinition<_google_protobuf_MessageOptions, _google_protobuf_MessageOptions__Output>
      MethodDescriptorProto: MessageTypeDefinition<_google_protobuf_MethodDescriptorProto, _google_protobuf_MethodDescriptorProto__Output>
      MethodOptions: MessageTypeDefinition<_google_protobuf_MethodOptions, _google_protobuf_MethodOptions__Output>
      OneofDescriptorProto: MessageTypeDefinition<_google_protobuf_OneofDescriptorProto, _google_protobuf_OneofDescriptorProto__Output>
      OneofOptions: MessageTypeDefinition<_google_protobuf_OneofOptions, _google_protobuf_OneofOptions__Output>
      ServiceDescriptorProto: MessageTypeDefinition<_google_protobuf_ServiceDescriptorProto, _google_protobuf_ServiceDescriptorProto__Output>
      ServiceOptions: MessageTypeDefinition<_google_protobuf_ServiceOptions, _google_protobuf_ServiceOptions__Output>
      SourceCodeInfo: MessageTypeDefinition<_google_protobuf_SourceCodeInfo, _google_protobuf_SourceCodeInfo__Output>
      SymbolVisibility: EnumTypeDefinition
      Timestamp: MessageTypeDefinition<_google_protobuf_Timestamp, _google_protobuf_Timestamp__Output>
      UninterpretedOption: MessageTypeDefinition<_google_protobuf_UninterpretedOption, _google_protobuf_UninterpretedOption__Output>
    }
  }
}

