// Original file: proto/gitaly_gossip/v1/cluster.proto

import type * as grpc from '@grpc/grpc-js'
import type { MethodDefinition } from '@grpc/proto-loader'
import type { AuthenticateLargeFilesRequest as _gitaly_gossip_v1_AuthenticateLargeFilesRequest, AuthenticateLargeFilesRequest__Output as _gitaly_gossip_v1_AuthenticateLargeFilesRequest__Output } from '../../gitaly_gossip/v1/AuthenticateLargeFilesRequest.ts';
import type { AuthenticateLargeFilesResponse as _gitaly_gossip_v1_AuthenticateLargeFilesResponse, AuthenticateLargeFilesResponse__Output as _gitaly_gossip_v1_AuthenticateLargeFilesResponse__Output } from '../../gitaly_gossip/v1/AuthenticateLargeFilesResponse.ts';
import type { BootstrapRequest as _gitaly_gossip_v1_BootstrapRequest, BootstrapRequest__Output as _gitaly_gossip_v1_BootstrapRequest__Output } from '../../gitaly_gossip/v1/BootstrapRequest.ts';
import type { BootstrapResponse as _gitaly_gossip_v1_BootstrapResponse, BootstrapResponse__Output as _gitaly_gossip_v1_BootstrapResponse__Output } from '../../gitaly_gossip/v1/BootstrapResponse.ts';
import type { CheckCopiesRequest as _gitaly_gossip_v1_CheckCopiesRequest, CheckCopiesRequest__Output as _gitaly_gossip_v1_CheckCopiesRequest__Output } from '../../gitaly_gossip/v1/CheckCopiesRequest.ts';
import type { CheckCopiesResponse as _gitaly_gossip_v1_CheckCopiesResponse, CheckCopiesResponse__Output as _gitaly_gossip_v1_CheckCopiesResponse__Output } from '../../gitaly_gossip/v1/CheckCopiesResponse.ts';
import type { CheckRepositoryRequest as _gitaly_gossip_v1_CheckRepositoryRequest, CheckRepositoryRequest__Output as _gitaly_gossip_v1_CheckRepositoryRequest__Output } from '../../gitaly_gossip/v1/CheckRepositoryRequest.ts';
import type { CheckRepositoryResponse as _gitaly_gossip_v1_CheckRepositoryResponse, CheckRepositoryResponse__Output as _gitaly_gossip_v1_CheckRepositoryResponse__Output } from '../../gitaly_gossip/v1/CheckRepositoryResponse.ts';
import type { CollectGarbageRequest as _gitaly_gossip_v1_CollectGarbageRequest, CollectGarbageRequest__Output as _gitaly_gossip_v1_CollectGarbageRequest__Output } from '../../gitaly_gossip/v1/CollectGarbageRequest.ts';
import type { CollectGarbageResponse as _gitaly_gossip_v1_CollectGarbageResponse, CollectGarbageResponse__Output as _gitaly_gossip_v1_CollectGarbageResponse__Output } from '../../gitaly_gossip/v1/CollectGarbageResponse.ts';
import type { CreateRepositoryTokenRequest as _gitaly_gossip_v1_CreateRepositoryTokenRequest, CreateRepositoryTokenRequest__Output as _gitaly_gossip_v1_CreateRepositoryTokenRequest__Output } from '../../gitaly_gossip/v1/CreateRepositoryTokenRequest.ts';
import type { CreateRepositoryTokenResponse as _gitaly_gossip_v1_CreateRepositoryTokenResponse, CreateRepositoryTokenResponse__Output as _gitaly_gossip_v1_CreateRepositoryTokenResponse__Output } from '../../gitaly_gossip/v1/CreateRepositoryTokenResponse.ts';
import type { DatabaseStatusRequest as _gitaly_gossip_v1_DatabaseStatusRequest, DatabaseStatusRequest__Output as _gitaly_gossip_v1_DatabaseStatusRequest__Output } from '../../gitaly_gossip/v1/DatabaseStatusRequest.ts';
import type { DatabaseStatusResponse as _gitaly_gossip_v1_DatabaseStatusResponse, DatabaseStatusResponse__Output as _gitaly_gossip_v1_DatabaseStatusResponse__Output } from '../../gitaly_gossip/v1/DatabaseStatusResponse.ts';
import type { DialBackRequest as _gitaly_gossip_v1_DialBackRequest, DialBackRequest__Output as _gitaly_gossip_v1_DialBackRequest__Output } from '../../gitaly_gossip/v1/DialBackRequest.ts';
import type { DialBackResponse as _gitaly_gossip_v1_DialBackResponse, DialBackResponse__Output as _gitaly_gossip_v1_DialBackResponse__Output } from '../../gitaly_gossip/v1/DialBackResponse.ts';
import type { DigestSettingsRequest as _gitaly_gossip_v1_DigestSettingsRequest, DigestSettingsRequest__Output as _gitaly_gossip_v1_DigestSettingsRequest__Output } from '../../gitaly_gossip/v1/DigestSettingsRequest.ts';
import type { DigestSettingsResponse as _gitaly_gossip_v1_DigestSettingsResponse, DigestSettingsResponse__Output as _gitaly_gossip_v1_DigestSettingsResponse__Output } from '../../gitaly_gossip/v1/DigestSettingsResponse.ts';
import type { DrainRequest as _gitaly_gossip_v1_DrainRequest, DrainRequest__Output as _gitaly_gossip_v1_DrainRequest__Output } from '../../gitaly_gossip/v1/DrainRequest.ts';
import type { DrainResponse as _gitaly_gossip_v1_DrainResponse, DrainResponse__Output as _gitaly_gossip_v1_DrainResponse__Output } from '../../gitaly_gossip/v1/DrainResponse.ts';
import type { FindMissingLfsObjectsRequest as _gitaly_gossip_v1_FindMissingLfsObjectsRequest, FindMissingLfsObjectsRequest__Output as _gitaly_gossip_v1_FindMissingLfsObjectsRequest__Output } from '../../gitaly_gossip/v1/FindMissingLfsObjectsRequest.ts';
import type { FindMissingLfsObjectsResponse as _gitaly_gossip_v1_FindMissingLfsObjectsResponse, FindMissingLfsObjectsResponse__Output as _gitaly_gossip_v1_FindMissingLfsObjectsResponse__Output } from '../../gitaly_gossip/v1/FindMissingLfsObjectsResponse.ts';
import type { GetRepositoryRequest as _gitaly_gossip_v1_GetRepositoryRequest, GetRepositoryRequest__Output as _gitaly_gossip_v1_GetRepositoryRequest__Output } from '../../gitaly_gossip/v1/GetRepositoryRequest.ts';
import type { GetRepositoryResponse as _gitaly_gossip_v1_GetRepositoryResponse, GetRepositoryResponse__Output as _gitaly_gossip_v1_GetRepositoryResponse__Output } from '../../gitaly_gossip/v1/GetRepositoryResponse.ts';
import type { ListGenerationsRequest as _gitaly_gossip_v1_ListGenerationsRequest, ListGenerationsRequest__Output as _gitaly_gossip_v1_ListGenerationsRequest__Output } from '../../gitaly_gossip/v1/ListGenerationsRequest.ts';
import type { ListGenerationsResponse as _gitaly_gossip_v1_ListGenerationsResponse, ListGenerationsResponse__Output as _gitaly_gossip_v1_ListGenerationsResponse__Output } from '../../gitaly_gossip/v1/ListGenerationsResponse.ts';
import type { ListMembersRequest as _gitaly_gossip_v1_ListMembersRequest, ListMembersRequest__Output as _gitaly_gossip_v1_ListMembersRequest__Output } from '../../gitaly_gossip/v1/ListMembersRequest.ts';
import type { ListMembersResponse as _gitaly_gossip_v1_ListMembersResponse, ListMembersResponse__Output as _gitaly_gossip_v1_ListMembersResponse__Output } from '../../gitaly_gossip/v1/ListMembersResponse.ts';
import type { ListRepositoriesRequest as _gitaly_gossip_v1_ListRepositoriesRequest, ListRepositoriesRequest__Output as _gitaly_gossip_v1_ListRepositoriesRequest__Output } from '../../gitaly_gossip/v1/ListRepositoriesRequest.ts';
import type { ListRepositoriesResponse as _gitaly_gossip_v1_ListRepositoriesResponse, ListRepositoriesResponse__Output as _gitaly_gossip_v1_ListRepositoriesResponse__Output } from '../../gitaly_gossip/v1/ListRepositoriesResponse.ts';
import type { PreviewRingRequest as _gitaly_gossip_v1_PreviewRingRequest, PreviewRingRequest__Output as _gitaly_gossip_v1_PreviewRingRequest__Output } from '../../gitaly_gossip/v1/PreviewRingRequest.ts';
import type { PreviewRingResponse as _gitaly_gossip_v1_PreviewRingResponse, PreviewRingResponse__Output as _gitaly_gossip_v1_PreviewRingResponse__Output } from '../../gitaly_gossip/v1/PreviewRingResponse.ts';
import type { ProbeRequest as _gitaly_gossip_v1_ProbeRequest, ProbeRequest__Output as _gitaly_gossip_v1_ProbeRequest__Output } from '../../gitaly_gossip/v1/ProbeRequest.ts';
import type { ProbeResponse as _gitaly_gossip_v1_ProbeResponse, ProbeResponse__Output as _gitaly_gossip_v1_ProbeResponse__Output } from '../../gitaly_gossip/v1/ProbeResponse.ts';
import type { PurgeCacheRequest as _gitaly_gossip_v1_PurgeCacheRequest, PurgeCacheRequest__Output as _gitaly_gossip_v1_PurgeCacheRequest__Output } from '../../gitaly_gossip/v1/PurgeCacheRequest.ts';
import type { PurgeCacheResponse as _gitaly_gossip_v1_PurgeCacheResponse, PurgeCacheResponse__Output as _gitaly_gossip_v1_PurgeCacheResponse__Output } from '../../gitaly_gossip/v1/PurgeCacheResponse.ts';
import type { PurgeObjectsRequest as _gitaly_gossip_v1_PurgeObjectsRequest, PurgeObjectsRequest__Output as _gitaly_gossip_v1_PurgeObjectsRequest__Output } from '../../gitaly_gossip/v1/PurgeObjectsRequest.ts';
import type { PurgeObjectsResponse as _gitaly_gossip_v1_PurgeObjectsResponse, PurgeObjectsResponse__Output as _gitaly_gossip_v1_PurgeObjectsResponse__Output } from '../../gitaly_gossip/v1/PurgeObjectsResponse.ts';
import type { RecallLeaseRequest as _gitaly_gossip_v1_RecallLeaseRequest, RecallLeaseRequest__Output as _gitaly_gossip_v1_RecallLeaseRequest__Output } from '../../gitaly_gossip/v1/RecallLeaseRequest.ts';
import type { RecallLeaseResponse as _gitaly_gossip_v1_RecallLeaseResponse, RecallLeaseResponse__Output as _gitaly_gossip_v1_RecallLeaseResponse__Output } from '../../gitaly_gossip/v1/RecallLeaseResponse.ts';
import type { RemoveUnchangedRepositoryRequest as _gitaly_gossip_v1_RemoveUnchangedRepositoryRequest, RemoveUnchangedRepositoryRequest__Output as _gitaly_gossip_v1_RemoveUnchangedRepositoryRequest__Output } from '../../gitaly_gossip/v1/RemoveUnchangedRepositoryRequest.ts';
import type { RemoveUnchangedRepositoryResponse as _gitaly_gossip_v1_RemoveUnchangedRepositoryResponse, RemoveUnchangedRepositoryResponse__Output as _gitaly_gossip_v1_RemoveUnchangedRepositoryResponse__Output } from '../../gitaly_gossip/v1/RemoveUnchangedRepositoryResponse.ts';
import type { RepairFromBackupRequest as _gitaly_gossip_v1_RepairFromBackupRequest, RepairFromBackupRequest__Output as _gitaly_gossip_v1_RepairFromBackupRequest__Output } from '../../gitaly_gossip/v1/RepairFromBackupRequest.ts';
import type { RepairFromBackupResponse as _gitaly_gossip_v1_RepairFromBackupResponse, RepairFromBackupResponse__Output as _gitaly_gossip_v1_RepairFromBackupResponse__Output } from '../../gitaly_gossip/v1/RepairFromBackupResponse.ts';
import type { RestoreFromBackupRequest as _gitaly_gossip_v1_RestoreFromBackupRequest, RestoreFromBackupRequest__Output as _gitaly_gossip_v1_RestoreFromBackupRequest__Output } from '../../gitaly_gossip/v1/RestoreFromBackupRequest.ts';
import type { RestoreFromBackupResponse as _gitaly_gossip_v1_RestoreFromBackupResponse, RestoreFromBackupResponse__Output as _gitaly_gossip_v1_RestoreFromBackupResponse__Output } from '../../gitaly_gossip/v1/RestoreFromBackupResponse.ts';
import type { RestoreGenerationRequest as _gitaly_gossip_v1_RestoreGenerationRequest, RestoreGenerationRequest__Output as _gitaly_gossip_v1_RestoreGenerationRequest__Output } from '../../gitaly_gossip/v1/RestoreGenerationRequest.ts';
import type { RestoreGenerationResponse as _gitaly_gossip_v1_RestoreGenerationResponse, RestoreGenerationResponse__Output as _gitaly_gossip_v1_RestoreGenerationResponse__Output } from '../../gitaly_gossip/v1/RestoreGenerationResponse.ts';
import type { RestoreRepositoryRequest as _gitaly_gossip_v1_RestoreRepositoryRequest, RestoreRepositoryRequest__Output as _gitaly_gossip_v1_RestoreRepositoryRequest__Output } from '../../gitaly_gossip/v1/RestoreRepositoryRequest.ts';
import type { RestoreRepositoryResponse as _gitaly_gossip_v1_RestoreRepositoryResponse, RestoreRepositoryResponse__Output as _gitaly_gossip_v1_RestoreRepositoryResponse__Output } from '../../gitaly_gossip/v1/RestoreRepositoryResponse.ts';
import type { RevokeRepositoryTokenRequest as _gitaly_gossip_v1_RevokeRepositoryTokenRequest, RevokeRepositoryTokenRequest__Output as _gitaly_gossip_v1_RevokeRepositoryTokenRequest__Output } from '../../gitaly_gossip/v1/RevokeRepositoryTokenRequest.ts';
import type { RevokeRepositoryTokenResponse as _gitaly_gossip_v1_RevokeRepositoryTokenResponse, RevokeRepositoryTokenResponse__Output as _gitaly_gossip_v1_RevokeRepositoryTokenResponse__Output } from '../../gitaly_gossip/v1/RevokeRepositoryTokenResponse.ts';
import type { RouteRequest as _gitaly_gossip_v1_RouteRequest, RouteRequest__Output as _gitaly_gossip_v1_RouteRequest__Output } from '../../gitaly_gossip/v1/RouteRequest.ts';
import type { RouteResponse as _gitaly_gossip_v1_RouteResponse, RouteResponse__Output as _gitaly_gossip_v1_RouteResponse__Output } from '../../gitaly_gossip/v1/RouteResponse.ts';
import type { SetDefaultBranchRequest as _gitaly_gossip_v1_SetDefaultBranchRequest, SetDefaultBranchRequest__Output as _gitaly_gossip_v1_SetDefaultBranchRequest__Output } from '../../gitaly_gossip/v1/SetDefaultBranchRequest.ts';
import type { SetDefaultBranchResponse as _gitaly_gossip_v1_SetDefaultBranchResponse, SetDefaultBranchResponse__Output as _gitaly_gossip_v1_SetDefaultBranchResponse__Output } from '../../gitaly_gossip/v1/SetDefaultBranchResponse.ts';
import type { SetExpiryRequest as _gitaly_gossip_v1_SetExpiryRequest, SetExpiryRequest__Output as _gitaly_gossip_v1_SetExpiryRequest__Output } from '../../gitaly_gossip/v1/SetExpiryRequest.ts';
import type { SetExpiryResponse as _gitaly_gossip_v1_SetExpiryResponse, SetExpiryResponse__Output as _gitaly_gossip_v1_SetExpiryResponse__Output } from '../../gitaly_gossip/v1/SetExpiryResponse.ts';
import type { SetPlacementRequest as _gitaly_gossip_v1_SetPlacementRequest, SetPlacementRequest__Output as _gitaly_gossip_v1_SetPlacementRequest__Output } from '../../gitaly_gossip/v1/SetPlacementRequest.ts';
import type { SetPlacementResponse as _gitaly_gossip_v1_SetPlacementResponse, SetPlacementResponse__Output as _gitaly_gossip_v1_SetPlacementResponse__Output } from '../../gitaly_gossip/v1/SetPlacementResponse.ts';
import type { SetProtectionRequest as _gitaly_gossip_v1_SetProtectionRequest, SetProtectionRequest__Output as _gitaly_gossip_v1_SetProtectionRequest__Output } from '../../gitaly_gossip/v1/SetProtectionRequest.ts';
import type { SetProtectionResponse as _gitaly_gossip_v1_SetProtectionResponse, SetProtectionResponse__Output as _gitaly_gossip_v1_SetProtectionResponse__Output } from '../../gitaly_gossip/v1/SetProtectionResponse.ts';
import type { SetSymbolicRefRequest as _gitaly_gossip_v1_SetSymbolicRefRequest, SetSymbolicRefRequest__Output as _gitaly_gossip_v1_SetSymbolicRefRequest__Output } from '../../gitaly_gossip/v1/SetSymbolicRefRequest.ts';
import type { SetSymbolicRefResponse as _gitaly_gossip_v1_SetSymbolicRefResponse, SetSymbolicRefResponse__Output as _gitaly_gossip_v1_SetSymbolicRefResponse__Output } from '../../gitaly_gossip/v1/SetSymbolicRefResponse.ts';
import type { StatusRequest as _gitaly_gossip_v1_StatusRequest, StatusRequest__Output as _gitaly_gossip_v1_StatusRequest__Output } from '../../gitaly_gossip/v1/StatusRequest.ts';
import type { StatusResponse as _gitaly_gossip_v1_StatusResponse, StatusResponse__Output as _gitaly_gossip_v1_StatusResponse__Output } from '../../gitaly_gossip/v1/StatusResponse.ts';
import type { UploadLfsObjectRequest as _gitaly_gossip_v1_UploadLfsObjectRequest, UploadLfsObjectRequest__Output as _gitaly_gossip_v1_UploadLfsObjectRequest__Output } from '../../gitaly_gossip/v1/UploadLfsObjectRequest.ts';
import type { UploadLfsObjectResponse as _gitaly_gossip_v1_UploadLfsObjectResponse, UploadLfsObjectResponse__Output as _gitaly_gossip_v1_UploadLfsObjectResponse__Output } from '../../gitaly_gossip/v1/UploadLfsObjectResponse.ts';
import type { WarmRepositoriesRequest as _gitaly_gossip_v1_WarmRepositoriesRequest, WarmRepositoriesRequest__Output as _gitaly_gossip_v1_WarmRepositoriesRequest__Output } from '../../gitaly_gossip/v1/WarmRepositoriesRequest.ts';
import type { WarmRepositoriesResponse as _gitaly_gossip_v1_WarmRepositoriesResponse, WarmRepositoriesResponse__Output as _gitaly_gossip_v1_WarmRepositoriesResponse__Output } from '../../gitaly_gossip/v1/WarmRepositoriesResponse.ts';
import type { WatchRingRequest as _gitaly_gossip_v1_WatchRingRequest, WatchRingRequest__Output as _gitaly_gossip_v1_WatchRingRequest__Output } from '../../gitaly_gossip/v1/WatchRingRequest.ts';
import type { WatchRingResponse as _gitaly_gossip_v1_WatchRingResponse, WatchRingResponse__Output as _gitaly_gossip_v1_WatchRingResponse__Output } from '../../gitaly_gossip/v1/WatchRingResponse.ts';

export interface ClusterServiceClient extends grpc.Client {
  AuthenticateLargeFiles(argument: _gitaly_gossip_v1_AuthenticateLargeFilesRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_AuthenticateLargeFilesResponse__Output>): grpc.ClientUnaryCall;
  AuthenticateLargeFiles(argument: _gitaly_gossip_v1_AuthenticateLargeFilesRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_gitaly_gossip_v1_AuthenticateLargeFilesResponse__Output>): grpc.ClientUnaryCall;
  AuthenticateLargeFiles(argument: _gitaly_gossip_v1_AuthenticateLargeFilesRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_AuthenticateLargeFilesResponse__Output>): grpc.ClientUnaryCall;
  AuthenticateLargeFiles(argument: _gitaly_gossip_v1_AuthenticateLargeFilesRequest, callback: grpc.requestCallback<_gitaly_gossip_v1_AuthenticateLargeFilesResponse__Output>): grpc.ClientUnaryCall;
  authenticateLargeFiles(argument: _gitaly_gossip_v1_AuthenticateLargeFilesRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_AuthenticateLargeFilesResponse__Output>): grpc.ClientUnaryCall;
  authenticateLargeFiles(argument: _gitaly_gossip_v1_AuthenticateLargeFilesRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_gitaly_gossip_v1_AuthenticateLargeFilesResponse__Output>): grpc.ClientUnaryCall;
  authenticateLargeFiles(argument: _gitaly_gossip_v1_AuthenticateLargeFilesRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_AuthenticateLargeFilesResponse__Output>): grpc.ClientUnaryCall;
  authenticateLargeFiles(argument: _gitaly_gossip_v1_AuthenticateLargeFilesRequest, callback: grpc.requestCallback<_gitaly_gossip_v1_AuthenticateLargeFilesResponse__Output>): grpc.ClientUnaryCall;
  
  Bootstrap(argument: _gitaly_gossip_v1_BootstrapRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_BootstrapResponse__Output>): grpc.ClientUnaryCall;
  Bootstrap(argument: _gitaly_gossip_v1_BootstrapRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_gitaly_gossip_v1_BootstrapResponse__Output>): grpc.ClientUnaryCall;
  Bootstrap(argument: _gitaly_gossip_v1_BootstrapRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_BootstrapResponse__Output>): grpc.ClientUnaryCall;
  Bootstrap(argument: _gitaly_gossip_v1_BootstrapRequest, callback: grpc.requestCallback<_gitaly_gossip_v1_BootstrapResponse__Output>): grpc.ClientUnaryCall;
  bootstrap(argument: _gitaly_gossip_v1_BootstrapRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_BootstrapResponse__Output>): grpc.ClientUnaryCall;
  bootstrap(argument: _gitaly_gossip_v1_BootstrapRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_gitaly_gossip_v1_BootstrapResponse__Output>): grpc.ClientUnaryCall;
  bootstrap(argument: _gitaly_gossip_v1_BootstrapRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_BootstrapResponse__Output>): grpc.ClientUnaryCall;
  bootstrap(argument: _gitaly_gossip_v1_BootstrapRequest, callback: grpc.requestCallback<_gitaly_gossip_v1_BootstrapResponse__Output>): grpc.ClientUnaryCall;
  
  CheckCopies(argument: _gitaly_gossip_v1_CheckCopiesRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_CheckCopiesResponse__Output>): grpc.ClientUnaryCall;
  CheckCopies(argument: _gitaly_gossip_v1_CheckCopiesRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_gitaly_gossip_v1_CheckCopiesResponse__Output>): grpc.ClientUnaryCall;
  CheckCopies(argument: _gitaly_gossip_v1_CheckCopiesRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_CheckCopiesResponse__Output>): grpc.ClientUnaryCall;
  CheckCopies(argument: _gitaly_gossip_v1_CheckCopiesRequest, callback: grpc.requestCallback<_gitaly_gossip_v1_CheckCopiesResponse__Output>): grpc.ClientUnaryCall;
  checkCopies(argument: _gitaly_gossip_v1_CheckCopiesRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_CheckCopiesResponse__Output>): grpc.ClientUnaryCall;
  checkCopies(argument: _gitaly_gossip_v1_CheckCopiesRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_gitaly_gossip_v1_CheckCopiesResponse__Output>): grpc.ClientUnaryCall;
  checkCopies(argument: _gitaly_gossip_v1_CheckCopiesRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_CheckCopiesResponse__Output>): grpc.ClientUnaryCall;
  checkCopies(argument: _gitaly_gossip_v1_CheckCopiesRequest, callback: grpc.requestCallback<_gitaly_gossip_v1_CheckCopiesResponse__Output>): grpc.ClientUnaryCall;
  
  CheckRepository(argument: _gitaly_gossip_v1_CheckRepositoryRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_CheckRepositoryResponse__Output>): grpc.ClientUnaryCall;
  CheckRepository(argument: _gitaly_gossip_v1_CheckRepositoryRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_gitaly_gossip_v1_CheckRepositoryResponse__Output>): grpc.ClientUnaryCall;
  CheckRepository(argument: _gitaly_gossip_v1_CheckRepositoryRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_CheckRepositoryResponse__Output>): grpc.ClientUnaryCall;
  CheckRepository(argument: _gitaly_gossip_v1_CheckRepositoryRequest, callback: grpc.requestCallback<_gitaly_gossip_v1_CheckRepositoryResponse__Output>): grpc.ClientUnaryCall;
  checkRepository(argument: _gitaly_gossip_v1_CheckRepositoryRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_CheckRepositoryResponse__Output>): grpc.ClientUnaryCall;
  checkRepository(argument: _gitaly_gossip_v1_CheckRepositoryRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_gitaly_gossip_v1_CheckRepositoryResponse__Output>): grpc.ClientUnaryCall;
  checkRepository(argument: _gitaly_gossip_v1_CheckRepositoryRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_CheckRepositoryResponse__Output>): grpc.ClientUnaryCall;
  checkRepository(argument: _gitaly_gossip_v1_CheckRepositoryRequest, callback: grpc.requestCallback<_gitaly_gossip_v1_CheckRepositoryResponse__Output>): grpc.ClientUnaryCall;
  
  CollectGarbage(argument: _gitaly_gossip_v1_CollectGarbageRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_CollectGarbageResponse__Output>): grpc.ClientUnaryCall;
  CollectGarbage(argument: _gitaly_gossip_v1_CollectGarbageRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_gitaly_gossip_v1_CollectGarbageResponse__Output>): grpc.ClientUnaryCall;
  CollectGarbage(argument: _gitaly_gossip_v1_CollectGarbageRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_CollectGarbageResponse__Output>): grpc.ClientUnaryCall;
  CollectGarbage(argument: _gitaly_gossip_v1_CollectGarbageRequest, callback: grpc.requestCallback<_gitaly_gossip_v1_CollectGarbageResponse__Output>): grpc.ClientUnaryCall;
  collectGarbage(argument: _gitaly_gossip_v1_CollectGarbageRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_CollectGarbageResponse__Output>): grpc.ClientUnaryCall;
  collectGarbage(argument: _gitaly_gossip_v1_CollectGarbageRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_gitaly_gossip_v1_CollectGarbageResponse__Output>): grpc.ClientUnaryCall;
  collectGarbage(argument: _gitaly_gossip_v1_CollectGarbageRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_CollectGarbageResponse__Output>): grpc.ClientUnaryCall;
  collectGarbage(argument: _gitaly_gossip_v1_CollectGarbageRequest, callback: grpc.requestCallback<_gitaly_gossip_v1_CollectGarbageResponse__Output>): grpc.ClientUnaryCall;
  
  CreateRepositoryToken(argument: _gitaly_gossip_v1_CreateRepositoryTokenRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_CreateRepositoryTokenResponse__Output>): grpc.ClientUnaryCall;
  CreateRepositoryToken(argument: _gitaly_gossip_v1_CreateRepositoryTokenRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_gitaly_gossip_v1_CreateRepositoryTokenResponse__Output>): grpc.ClientUnaryCall;
  CreateRepositoryToken(argument: _gitaly_gossip_v1_CreateRepositoryTokenRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_CreateRepositoryTokenResponse__Output>): grpc.ClientUnaryCall;
  CreateRepositoryToken(argument: _gitaly_gossip_v1_CreateRepositoryTokenRequest, callback: grpc.requestCallback<_gitaly_gossip_v1_CreateRepositoryTokenResponse__Output>): grpc.ClientUnaryCall;
  createRepositoryToken(argument: _gitaly_gossip_v1_CreateRepositoryTokenRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_CreateRepositoryTokenResponse__Output>): grpc.ClientUnaryCall;
  createRepositoryToken(argument: _gitaly_gossip_v1_CreateRepositoryTokenRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_gitaly_gossip_v1_CreateRepositoryTokenResponse__Output>): grpc.ClientUnaryCall;
  createRepositoryToken(argument: _gitaly_gossip_v1_CreateRepositoryTokenRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_CreateRepositoryTokenResponse__Output>): grpc.ClientUnaryCall;
  createRepositoryToken(argument: _gitaly_gossip_v1_CreateRepositoryTokenRequest, callback: grpc.requestCallback<_gitaly_gossip_v1_CreateRepositoryTokenResponse__Output>): grpc.ClientUnaryCall;
  
  DatabaseStatus(argument: _gitaly_gossip_v1_DatabaseStatusRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_DatabaseStatusResponse__Output>): grpc.ClientUnaryCall;
  DatabaseStatus(argument: _gitaly_gossip_v1_DatabaseStatusRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_gitaly_gossip_v1_DatabaseStatusResponse__Output>): grpc.ClientUnaryCall;
  DatabaseStatus(argument: _gitaly_gossip_v1_DatabaseStatusRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_DatabaseStatusResponse__Output>): grpc.ClientUnaryCall;
  DatabaseStatus(argument: _gitaly_gossip_v1_DatabaseStatusRequest, callback: grpc.requestCallback<_gitaly_gossip_v1_DatabaseStatusResponse__Output>): grpc.ClientUnaryCall;
  databaseStatus(argument: _gitaly_gossip_v1_DatabaseStatusRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_DatabaseStatusResponse__Output>): grpc.ClientUnaryCall;
  databaseStatus(argument: _gitaly_gossip_v1_DatabaseStatusRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_gitaly_gossip_v1_DatabaseStatusResponse__Output>): grpc.ClientUnaryCall;
  databaseStatus(argument: _gitaly_gossip_v1_DatabaseStatusRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_DatabaseStatusResponse__Output>): grpc.ClientUnaryCall;
  databaseStatus(argument: _gitaly_gossip_v1_DatabaseStatusRequest, callback: grpc.requestCallback<_gitaly_gossip_v1_DatabaseStatusResponse__Output>): grpc.ClientUnaryCall;
  
  DialBack(argument: _gitaly_gossip_v1_DialBackRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_DialBackResponse__Output>): grpc.ClientUnaryCall;
  DialBack(argument: _gitaly_gossip_v1_DialBackRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_gitaly_gossip_v1_DialBackResponse__Output>): grpc.ClientUnaryCall;
  DialBack(argument: _gitaly_gossip_v1_DialBackRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_DialBackResponse__Output>): grpc.ClientUnaryCall;
  DialBack(argument: _gitaly_gossip_v1_DialBackRequest, callback: grpc.requestCallback<_gitaly_gossip_v1_DialBackResponse__Output>): grpc.ClientUnaryCall;
  dialBack(argument: _gitaly_gossip_v1_DialBackRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_DialBackResponse__Output>): grpc.ClientUnaryCall;
  dialBack(argument: _gitaly_gossip_v1_DialBackRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_gitaly_gossip_v1_DialBackResponse__Output>): grpc.ClientUnaryCall;
  dialBack(argument: _gitaly_gossip_v1_DialBackRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_DialBackResponse__Output>): grpc.ClientUnaryCall;
  dialBack(argument: _gitaly_gossip_v1_DialBackRequest, callback: grpc.requestCallback<_gitaly_gossip_v1_DialBackResponse__Output>): grpc.ClientUnaryCall;
  
  DigestSettings(argument: _gitaly_gossip_v1_DigestSettingsRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_DigestSettingsResponse__Output>): grpc.ClientUnaryCall;
  DigestSettings(argument: _gitaly_gossip_v1_DigestSettingsRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_gitaly_gossip_v1_DigestSettingsResponse__Output>): grpc.ClientUnaryCall;
  DigestSettings(argument: _gitaly_gossip_v1_DigestSettingsRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_DigestSettingsResponse__Output>): grpc.ClientUnaryCall;
  DigestSettings(argument: _gitaly_gossip_v1_DigestSettingsRequest, callback: grpc.requestCallback<_gitaly_gossip_v1_DigestSettingsResponse__Output>): grpc.ClientUnaryCall;
  digestSettings(argument: _gitaly_gossip_v1_DigestSettingsRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_DigestSettingsResponse__Output>): grpc.ClientUnaryCall;
  digestSettings(argument: _gitaly_gossip_v1_DigestSettingsRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_gitaly_gossip_v1_DigestSettingsResponse__Output>): grpc.ClientUnaryCall;
  digestSettings(argument: _gitaly_gossip_v1_DigestSettingsRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_DigestSettingsResponse__Output>): grpc.ClientUnaryCall;
  digestSettings(argument: _gitaly_gossip_v1_DigestSettingsRequest, callback: grpc.requestCallback<_gitaly_gossip_v1_DigestSettingsResponse__Output>): grpc.ClientUnaryCall;
  
  Drain(argument: _gitaly_gossip_v1_DrainRequest, metadata: grpc.Metadata, options?: grpc.CallOptions): grpc.ClientReadableStream<_gitaly_gossip_v1_DrainResponse__Output>;
  Drain(argument: _gitaly_gossip_v1_DrainRequest, options?: grpc.CallOptions): grpc.ClientReadableStream<_gitaly_gossip_v1_DrainResponse__Output>;
  drain(argument: _gitaly_gossip_v1_DrainRequest, metadata: grpc.Metadata, options?: grpc.CallOptions): grpc.ClientReadableStream<_gitaly_gossip_v1_DrainResponse__Output>;
  drain(argument: _gitaly_gossip_v1_DrainRequest, options?: grpc.CallOptions): grpc.ClientReadableStream<_gitaly_gossip_v1_DrainResponse__Output>;
  
  FindMissingLfsObjects(argument: _gitaly_gossip_v1_FindMissingLfsObjectsRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_FindMissingLfsObjectsResponse__Output>): grpc.ClientUnaryCall;
  FindMissingLfsObjects(argument: _gitaly_gossip_v1_FindMissingLfsObjectsRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_gitaly_gossip_v1_FindMissingLfsObjectsResponse__Output>): grpc.ClientUnaryCall;
  FindMissingLfsObjects(argument: _gitaly_gossip_v1_FindMissingLfsObjectsRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_FindMissingLfsObjectsResponse__Output>): grpc.ClientUnaryCall;
  FindMissingLfsObjects(argument: _gitaly_gossip_v1_FindMissingLfsObjectsRequest, callback: grpc.requestCallback<_gitaly_gossip_v1_FindMissingLfsObjectsResponse__Output>): grpc.ClientUnaryCall;
  findMissingLfsObjects(argument: _gitaly_gossip_v1_FindMissingLfsObjectsRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_FindMissingLfsObjectsResponse__Output>): grpc.ClientUnaryCall;
  findMissingLfsObjects(argument: _gitaly_gossip_v1_FindMissingLfsObjectsRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_gitaly_gossip_v1_FindMissingLfsObjectsResponse__Output>): grpc.ClientUnaryCall;
  findMissingLfsObjects(argument: _gitaly_gossip_v1_FindMissingLfsObjectsRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_FindMissingLfsObjectsResponse__Output>): grpc.ClientUnaryCall;
  findMissingLfsObjects(argument: _gitaly_gossip_v1_FindMissingLfsObjectsRequest, callback: grpc.requestCallback<_gitaly_gossip_v1_FindMissingLfsObjectsResponse__Output>): grpc.ClientUnaryCall;
  
  GetRepository(argument: _gitaly_gossip_v1_GetRepositoryRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_GetRepositoryResponse__Output>): grpc.ClientUnaryCall;
  GetRepository(argument: _gitaly_gossip_v1_GetRepositoryRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_gitaly_gossip_v1_GetRepositoryResponse__Output>): grpc.ClientUnaryCall;
  GetRepository(argument: _gitaly_gossip_v1_GetRepositoryRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_GetRepositoryResponse__Output>): grpc.ClientUnaryCall;
  GetRepository(argument: _gitaly_gossip_v1_GetRepositoryRequest, callback: grpc.requestCallback<_gitaly_gossip_v1_GetRepositoryResponse__Output>): grpc.ClientUnaryCall;
  getRepository(argument: _gitaly_gossip_v1_GetRepositoryRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_GetRepositoryResponse__Output>): grpc.ClientUnaryCall;
  getRepository(argument: _gitaly_gossip_v1_GetRepositoryRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_gitaly_gossip_v1_GetRepositoryResponse__Output>): grpc.ClientUnaryCall;
  getRepository(argument: _gitaly_gossip_v1_GetRepositoryRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_GetRepositoryResponse__Output>): grpc.ClientUnaryCall;
  getRepository(argument: _gitaly_gossip_v1_GetRepositoryRequest, callback: grpc.requestCallback<_gitaly_gossip_v1_GetRepositoryResponse__Output>): grpc.ClientUnaryCall;
  
  ListGenerations(argument: _gitaly_gossip_v1_ListGenerationsRequest, metadata: grpc.Metadata, options?: grpc.CallOptions): grpc.ClientReadableStream<_gitaly_gossip_v1_ListGenerationsResponse__Output>;
  ListGenerations(argument: _gitaly_gossip_v1_ListGenerationsRequest, options?: grpc.CallOptions): grpc.ClientReadableStream<_gitaly_gossip_v1_ListGenerationsResponse__Output>;
  listGenerations(argument: _gitaly_gossip_v1_ListGenerationsRequest, metadata: grpc.Metadata, options?: grpc.CallOptions): grpc.ClientReadableStream<_gitaly_gossip_v1_ListGenerationsResponse__Output>;
  listGenerations(argument: _gitaly_gossip_v1_ListGenerationsRequest, options?: grpc.CallOptions): grpc.ClientReadableStream<_gitaly_gossip_v1_ListGenerationsResponse__Output>;
  
  ListMembers(argument: _gitaly_gossip_v1_ListMembersRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_ListMembersResponse__Output>): grpc.ClientUnaryCall;
  ListMembers(argument: _gitaly_gossip_v1_ListMembersRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_gitaly_gossip_v1_ListMembersResponse__Output>): grpc.ClientUnaryCall;
  ListMembers(argument: _gitaly_gossip_v1_ListMembersRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_ListMembersResponse__Output>): grpc.ClientUnaryCall;
  ListMembers(argument: _gitaly_gossip_v1_ListMembersRequest, callback: grpc.requestCallback<_gitaly_gossip_v1_ListMembersResponse__Output>): grpc.ClientUnaryCall;
  listMembers(argument: _gitaly_gossip_v1_ListMembersRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_ListMembersResponse__Output>): grpc.ClientUnaryCall;
  listMembers(argument: _gitaly_gossip_v1_ListMembersRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_gitaly_gossip_v1_ListMembersResponse__Output>): grpc.ClientUnaryCall;
  listMembers(argument: _gitaly_gossip_v1_ListMembersRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_ListMembersResponse__Output>): grpc.ClientUnaryCall;
  listMembers(argument: _gitaly_gossip_v1_ListMembersRequest, callback: grpc.requestCallback<_gitaly_gossip_v1_ListMembersResponse__Output>): grpc.ClientUnaryCall;
  
  ListRepositories(argument: _gitaly_gossip_v1_ListRepositoriesRequest, metadata: grpc.Metadata, options?: grpc.CallOptions): grpc.ClientReadableStream<_gitaly_gossip_v1_ListRepositoriesResponse__Output>;
  ListRepositories(argument: _gitaly_gossip_v1_ListRepositoriesRequest, options?: grpc.CallOptions): grpc.ClientReadableStream<_gitaly_gossip_v1_ListRepositoriesResponse__Output>;
  listRepositories(argument: _gitaly_gossip_v1_ListRepositoriesRequest, metadata: grpc.Metadata, options?: grpc.CallOptions): grpc.ClientReadableStream<_gitaly_gossip_v1_ListRepositoriesResponse__Output>;
  listRepositories(argument: _gitaly_gossip_v1_ListRepositoriesRequest, options?: grpc.CallOptions): grpc.ClientReadableStream<_gitaly_gossip_v1_ListRepositoriesResponse__Output>;
  
  PreviewRing(argument: _gitaly_gossip_v1_PreviewRingRequest, metadata: grpc.Metadata, options?: grpc.CallOptions): grpc.ClientReadableStream<_gitaly_gossip_v1_PreviewRingResponse__Output>;
  PreviewRing(argument: _gitaly_gossip_v1_PreviewRingRequest, options?: grpc.CallOptions): grpc.ClientReadableStream<_gitaly_gossip_v1_PreviewRingResponse__Output>;
  previewRing(argument: _gitaly_gossip_v1_PreviewRingRequest, metadata: grpc.Metadata, options?: grpc.CallOptions): grpc.ClientReadableStream<_gitaly_gossip_v1_PreviewRingResponse__Output>;
  previewRing(argument: _gitaly_gossip_v1_PreviewRingRequest, options?: grpc.CallOptions): grpc.ClientReadableStream<_gitaly_gossip_v1_PreviewRingResponse__Output>;
  
  Probe(argument: _gitaly_gossip_v1_ProbeRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_ProbeResponse__Output>): grpc.ClientUnaryCall;
  Probe(argument: _gitaly_gossip_v1_ProbeRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_gitaly_gossip_v1_ProbeResponse__Output>): grpc.ClientUnaryCall;
  Probe(argument: _gitaly_gossip_v1_ProbeRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_ProbeResponse__Output>): grpc.ClientUnaryCall;
  Probe(argument: _gitaly_gossip_v1_ProbeRequest, callback: grpc.requestCallback<_gitaly_gossip_v1_ProbeResponse__Output>): grpc.ClientUnaryCall;
  probe(argument: _gitaly_gossip_v1_ProbeRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_ProbeResponse__Output>): grpc.ClientUnaryCall;
  probe(argument: _gitaly_gossip_v1_ProbeRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_gitaly_gossip_v1_ProbeResponse__Output>): grpc.ClientUnaryCall;
  probe(argument: _gitaly_gossip_v1_ProbeRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_ProbeResponse__Output>): grpc.ClientUnaryCall;
  probe(argument: _gitaly_gossip_v1_ProbeRequest, callback: grpc.requestCallback<_gitaly_gossip_v1_ProbeResponse__Output>): grpc.ClientUnaryCall;
  
  PurgeCache(argument: _gitaly_gossip_v1_PurgeCacheRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_PurgeCacheResponse__Output>): grpc.ClientUnaryCall;
  PurgeCache(argument: _gitaly_gossip_v1_PurgeCacheRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_gitaly_gossip_v1_PurgeCacheResponse__Output>): grpc.ClientUnaryCall;
  PurgeCache(argument: _gitaly_gossip_v1_PurgeCacheRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_PurgeCacheResponse__Output>): grpc.ClientUnaryCall;
  PurgeCache(argument: _gitaly_gossip_v1_PurgeCacheRequest, callback: grpc.requestCallback<_gitaly_gossip_v1_PurgeCacheResponse__Output>): grpc.ClientUnaryCall;
  purgeCache(argument: _gitaly_gossip_v1_PurgeCacheRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_PurgeCacheResponse__Output>): grpc.ClientUnaryCall;
  purgeCache(argument: _gitaly_gossip_v1_PurgeCacheRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_gitaly_gossip_v1_PurgeCacheResponse__Output>): grpc.ClientUnaryCall;
  purgeCache(argument: _gitaly_gossip_v1_PurgeCacheRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_PurgeCacheResponse__Output>): grpc.ClientUnaryCall;
  purgeCache(argument: _gitaly_gossip_v1_PurgeCacheRequest, callback: grpc.requestCallback<_gitaly_gossip_v1_PurgeCacheResponse__Output>): grpc.ClientUnaryCall;
  
  PurgeObjects(argument: _gitaly_gossip_v1_PurgeObjectsRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_PurgeObjectsResponse__Output>): grpc.ClientUnaryCall;
  PurgeObjects(argument: _gitaly_gossip_v1_PurgeObjectsRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_gitaly_gossip_v1_PurgeObjectsResponse__Output>): grpc.ClientUnaryCall;
  PurgeObjects(argument: _gitaly_gossip_v1_PurgeObjectsRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_PurgeObjectsResponse__Output>): grpc.ClientUnaryCall;
  PurgeObjects(argument: _gitaly_gossip_v1_PurgeObjectsRequest, callback: grpc.requestCallback<_gitaly_gossip_v1_PurgeObjectsResponse__Output>): grpc.ClientUnaryCall;
  purgeObjects(argument: _gitaly_gossip_v1_PurgeObjectsRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_PurgeObjectsResponse__Output>): grpc.ClientUnaryCall;
  purgeObjects(argument: _gitaly_gossip_v1_PurgeObjectsRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_gitaly_gossip_v1_PurgeObjectsResponse__Output>): grpc.ClientUnaryCall;
  purgeObjects(argument: _gitaly_gossip_v1_PurgeObjectsRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_PurgeObjectsResponse__Output>): grpc.ClientUnaryCall;
  purgeObjects(argument: _gitaly_gossip_v1_PurgeObjectsRequest, callback: grpc.requestCallback<_gitaly_gossip_v1_PurgeObjectsResponse__Output>): grpc.ClientUnaryCall;
  
  RecallLease(argument: _gitaly_gossip_v1_RecallLeaseRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_RecallLeaseResponse__Output>): grpc.ClientUnaryCall;
  RecallLease(argument: _gitaly_gossip_v1_RecallLeaseRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_gitaly_gossip_v1_RecallLeaseResponse__Output>): grpc.ClientUnaryCall;
  RecallLease(argument: _gitaly_gossip_v1_RecallLeaseRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_RecallLeaseResponse__Output>): grpc.ClientUnaryCall;
  RecallLease(argument: _gitaly_gossip_v1_RecallLeaseRequest, callback: grpc.requestCallback<_gitaly_gossip_v1_RecallLeaseResponse__Output>): grpc.ClientUnaryCall;
  recallLease(argument: _gitaly_gossip_v1_RecallLeaseRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_RecallLeaseResponse__Output>): grpc.ClientUnaryCall;
  recallLease(argument: _gitaly_gossip_v1_RecallLeaseRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_gitaly_gossip_v1_RecallLeaseResponse__Output>): grpc.ClientUnaryCall;
  recallLease(argument: _gitaly_gossip_v1_RecallLeaseRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_RecallLeaseResponse__Output>): grpc.ClientUnaryCall;
  recallLease(argument: _gitaly_gossip_v1_RecallLeaseRequest, callback: grpc.requestCallback<_gitaly_gossip_v1_RecallLeaseResponse__Output>): grpc.ClientUnaryCall;
  
  RemoveUnchangedRepository(argument: _gitaly_gossip_v1_RemoveUnchangedRepositoryRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_RemoveUnchangedRepositoryResponse__Output>): grpc.ClientUnaryCall;
  RemoveUnchangedRepository(argument: _gitaly_gossip_v1_RemoveUnchangedRepositoryRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_gitaly_gossip_v1_RemoveUnchangedRepositoryResponse__Output>): grpc.ClientUnaryCall;
  RemoveUnchangedRepository(argument: _gitaly_gossip_v1_RemoveUnchangedRepositoryRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_RemoveUnchangedRepositoryResponse__Output>): grpc.ClientUnaryCall;
  RemoveUnchangedRepository(argument: _gitaly_gossip_v1_RemoveUnchangedRepositoryRequest, callback: grpc.requestCallback<_gitaly_gossip_v1_RemoveUnchangedRepositoryResponse__Output>): grpc.ClientUnaryCall;
  removeUnchangedRepository(argument: _gitaly_gossip_v1_RemoveUnchangedRepositoryRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_RemoveUnchangedRepositoryResponse__Output>): grpc.ClientUnaryCall;
  removeUnchangedRepository(argument: _gitaly_gossip_v1_RemoveUnchangedRepositoryRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_gitaly_gossip_v1_RemoveUnchangedRepositoryResponse__Output>): grpc.ClientUnaryCall;
  removeUnchangedRepository(argument: _gitaly_gossip_v1_RemoveUnchangedRepositoryRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_RemoveUnchangedRepositoryResponse__Output>): grpc.ClientUnaryCall;
  removeUnchangedRepository(argument: _gitaly_gossip_v1_RemoveUnchangedRepositoryRequest, callback: grpc.requestCallback<_gitaly_gossip_v1_RemoveUnchangedRepositoryResponse__Output>): grpc.ClientUnaryCall;
  
  RepairFromBackup(metadata: grpc.Metadata, options?: grpc.CallOptions): grpc.ClientDuplexStream<_gitaly_gossip_v1_RepairFromBackupRequest, _gitaly_gossip_v1_RepairFromBackupResponse__Output>;
  RepairFromBackup(options?: grpc.CallOptions): grpc.ClientDuplexStream<_gitaly_gossip_v1_RepairFromBackupRequest, _gitaly_gossip_v1_RepairFromBackupResponse__Output>;
  repairFromBackup(metadata: grpc.Metadata, options?: grpc.CallOptions): grpc.ClientDuplexStream<_gitaly_gossip_v1_RepairFromBackupRequest, _gitaly_gossip_v1_RepairFromBackupResponse__Output>;
  repairFromBackup(options?: grpc.CallOptions): grpc.ClientDuplexStream<_gitaly_gossip_v1_RepairFromBackupRequest, _gitaly_gossip_v1_RepairFromBackupResponse__Output>;
  
  RestoreFromBackup(metadata: grpc.Metadata, options?: grpc.CallOptions): grpc.ClientDuplexStream<_gitaly_gossip_v1_RestoreFromBackupRequest, _gitaly_gossip_v1_RestoreFromBackupResponse__Output>;
  RestoreFromBackup(options?: grpc.CallOptions): grpc.ClientDuplexStream<_gitaly_gossip_v1_RestoreFromBackupRequest, _gitaly_gossip_v1_RestoreFromBackupResponse__Output>;
  restoreFromBackup(metadata: grpc.Metadata, options?: grpc.CallOptions): grpc.ClientDuplexStream<_gitaly_gossip_v1_RestoreFromBackupRequest, _gitaly_gossip_v1_RestoreFromBackupResponse__Output>;
  restoreFromBackup(options?: grpc.CallOptions): grpc.ClientDuplexStream<_gitaly_gossip_v1_RestoreFromBackupRequest, _gitaly_gossip_v1_RestoreFromBackupResponse__Output>;
  
  RestoreGeneration(argument: _gitaly_gossip_v1_RestoreGenerationRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_RestoreGenerationResponse__Output>): grpc.ClientUnaryCall;
  RestoreGeneration(argument: _gitaly_gossip_v1_RestoreGenerationRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_gitaly_gossip_v1_RestoreGenerationResponse__Output>): grpc.ClientUnaryCall;
  RestoreGeneration(argument: _gitaly_gossip_v1_RestoreGenerationRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_RestoreGenerationResponse__Output>): grpc.ClientUnaryCall;
  RestoreGeneration(argument: _gitaly_gossip_v1_RestoreGenerationRequest, callback: grpc.requestCallback<_gitaly_gossip_v1_RestoreGenerationResponse__Output>): grpc.ClientUnaryCall;
  restoreGeneration(argument: _gitaly_gossip_v1_RestoreGenerationRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_RestoreGenerationResponse__Output>): grpc.ClientUnaryCall;
  restoreGeneration(argument: _gitaly_gossip_v1_RestoreGenerationRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_gitaly_gossip_v1_RestoreGenerationResponse__Output>): grpc.ClientUnaryCall;
  restoreGeneration(argument: _gitaly_gossip_v1_RestoreGenerationRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_RestoreGenerationResponse__Output>): grpc.ClientUnaryCall;
  restoreGeneration(argument: _gitaly_gossip_v1_RestoreGenerationRequest, callback: grpc.requestCallback<_gitaly_gossip_v1_RestoreGenerationResponse__Output>): grpc.ClientUnaryCall;
  
  RestoreRepository(argument: _gitaly_gossip_v1_RestoreRepositoryRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_RestoreRepositoryResponse__Output>): grpc.ClientUnaryCall;
  RestoreRepository(argument: _gitaly_gossip_v1_RestoreRepositoryRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_gitaly_gossip_v1_RestoreRepositoryResponse__Output>): grpc.ClientUnaryCall;
  RestoreRepository(argument: _gitaly_gossip_v1_RestoreRepositoryRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_RestoreRepositoryResponse__Output>): grpc.ClientUnaryCall;
  RestoreRepository(argument: _gitaly_gossip_v1_RestoreRepositoryRequest, callback: grpc.requestCallback<_gitaly_gossip_v1_RestoreRepositoryResponse__Output>): grpc.ClientUnaryCall;
  restoreRepository(argument: _gitaly_gossip_v1_RestoreRepositoryRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_RestoreRepositoryResponse__Output>): grpc.ClientUnaryCall;
  restoreRepository(argument: _gitaly_gossip_v1_RestoreRepositoryRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_gitaly_gossip_v1_RestoreRepositoryResponse__Output>): grpc.ClientUnaryCall;
  restoreRepository(argument: _gitaly_gossip_v1_RestoreRepositoryRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_RestoreRepositoryResponse__Output>): grpc.ClientUnaryCall;
  restoreRepository(argument: _gitaly_gossip_v1_RestoreRepositoryRequest, callback: grpc.requestCallback<_gitaly_gossip_v1_RestoreRepositoryResponse__Output>): grpc.ClientUnaryCall;
  
  RevokeRepositoryToken(argument: _gitaly_gossip_v1_RevokeRepositoryTokenRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_RevokeRepositoryTokenResponse__Output>): grpc.ClientUnaryCall;
  RevokeRepositoryToken(argument: _gitaly_gossip_v1_RevokeRepositoryTokenRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_gitaly_gossip_v1_RevokeRepositoryTokenResponse__Output>): grpc.ClientUnaryCall;
  RevokeRepositoryToken(argument: _gitaly_gossip_v1_RevokeRepositoryTokenRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_RevokeRepositoryTokenResponse__Output>): grpc.ClientUnaryCall;
  RevokeRepositoryToken(argument: _gitaly_gossip_v1_RevokeRepositoryTokenRequest, callback: grpc.requestCallback<_gitaly_gossip_v1_RevokeRepositoryTokenResponse__Output>): grpc.ClientUnaryCall;
  revokeRepositoryToken(argument: _gitaly_gossip_v1_RevokeRepositoryTokenRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_RevokeRepositoryTokenResponse__Output>): grpc.ClientUnaryCall;
  revokeRepositoryToken(argument: _gitaly_gossip_v1_RevokeRepositoryTokenRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_gitaly_gossip_v1_RevokeRepositoryTokenResponse__Output>): grpc.ClientUnaryCall;
  revokeRepositoryToken(argument: _gitaly_gossip_v1_RevokeRepositoryTokenRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_RevokeRepositoryTokenResponse__Output>): grpc.ClientUnaryCall;
  revokeRepositoryToken(argument: _gitaly_gossip_v1_RevokeRepositoryTokenRequest, callback: grpc.requestCallback<_gitaly_gossip_v1_RevokeRepositoryTokenResponse__Output>): grpc.ClientUnaryCall;
  
  Route(argument: _gitaly_gossip_v1_RouteRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_RouteResponse__Output>): grpc.ClientUnaryCall;
  Route(argument: _gitaly_gossip_v1_RouteRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_gitaly_gossip_v1_RouteResponse__Output>): grpc.ClientUnaryCall;
  Route(argument: _gitaly_gossip_v1_RouteRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_RouteResponse__Output>): grpc.ClientUnaryCall;
  Route(argument: _gitaly_gossip_v1_RouteRequest, callback: grpc.requestCallback<_gitaly_gossip_v1_RouteResponse__Output>): grpc.ClientUnaryCall;
  route(argument: _gitaly_gossip_v1_RouteRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_RouteResponse__Output>): grpc.ClientUnaryCall;
  route(argument: _gitaly_gossip_v1_RouteRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_gitaly_gossip_v1_RouteResponse__Output>): grpc.ClientUnaryCall;
  route(argument: _gitaly_gossip_v1_RouteRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_RouteResponse__Output>): grpc.ClientUnaryCall;
  route(argument: _gitaly_gossip_v1_RouteRequest, callback: grpc.requestCallback<_gitaly_gossip_v1_RouteResponse__Output>): grpc.ClientUnaryCall;
  
  SetDefaultBranch(argument: _gitaly_gossip_v1_SetDefaultBranchRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_SetDefaultBranchResponse__Output>): grpc.ClientUnaryCall;
  SetDefaultBranch(argument: _gitaly_gossip_v1_SetDefaultBranchRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_gitaly_gossip_v1_SetDefaultBranchResponse__Output>): grpc.ClientUnaryCall;
  SetDefaultBranch(argument: _gitaly_gossip_v1_SetDefaultBranchRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_SetDefaultBranchResponse__Output>): grpc.ClientUnaryCall;
  SetDefaultBranch(argument: _gitaly_gossip_v1_SetDefaultBranchRequest, callback: grpc.requestCallback<_gitaly_gossip_v1_SetDefaultBranchResponse__Output>): grpc.ClientUnaryCall;
  setDefaultBranch(argument: _gitaly_gossip_v1_SetDefaultBranchRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_SetDefaultBranchResponse__Output>): grpc.ClientUnaryCall;
  setDefaultBranch(argument: _gitaly_gossip_v1_SetDefaultBranchRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_gitaly_gossip_v1_SetDefaultBranchResponse__Output>): grpc.ClientUnaryCall;
  setDefaultBranch(argument: _gitaly_gossip_v1_SetDefaultBranchRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_SetDefaultBranchResponse__Output>): grpc.ClientUnaryCall;
  setDefaultBranch(argument: _gitaly_gossip_v1_SetDefaultBranchRequest, callback: grpc.requestCallback<_gitaly_gossip_v1_SetDefaultBranchResponse__Output>): grpc.ClientUnaryCall;
  
  SetExpiry(argument: _gitaly_gossip_v1_SetExpiryRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_SetExpiryResponse__Output>): grpc.ClientUnaryCall;
  SetExpiry(argument: _gitaly_gossip_v1_SetExpiryRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_gitaly_gossip_v1_SetExpiryResponse__Output>): grpc.ClientUnaryCall;
  SetExpiry(argument: _gitaly_gossip_v1_SetExpiryRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_SetExpiryResponse__Output>): grpc.ClientUnaryCall;
  SetExpiry(argument: _gitaly_gossip_v1_SetExpiryRequest, callback: grpc.requestCallback<_gitaly_gossip_v1_SetExpiryResponse__Output>): grpc.ClientUnaryCall;
  setExpiry(argument: _gitaly_gossip_v1_SetExpiryRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_SetExpiryResponse__Output>): grpc.ClientUnaryCall;
  setExpiry(argument: _gitaly_gossip_v1_SetExpiryRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_gitaly_gossip_v1_SetExpiryResponse__Output>): grpc.ClientUnaryCall;
  setExpiry(argument: _gitaly_gossip_v1_SetExpiryRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_SetExpiryResponse__Output>): grpc.ClientUnaryCall;
  setExpiry(argument: _gitaly_gossip_v1_SetExpiryRequest, callback: grpc.requestCallback<_gitaly_gossip_v1_SetExpiryResponse__Output>): grpc.ClientUnaryCall;
  
  SetPlacement(argument: _gitaly_gossip_v1_SetPlacementRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_SetPlacementResponse__Output>): grpc.ClientUnaryCall;
  SetPlacement(argument: _gitaly_gossip_v1_SetPlacementRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_gitaly_gossip_v1_SetPlacementResponse__Output>): grpc.ClientUnaryCall;
  SetPlacement(argument: _gitaly_gossip_v1_SetPlacementRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_SetPlacementResponse__Output>): grpc.ClientUnaryCall;
  SetPlacement(argument: _gitaly_gossip_v1_SetPlacementRequest, callback: grpc.requestCallback<_gitaly_gossip_v1_SetPlacementResponse__Output>): grpc.ClientUnaryCall;
  setPlacement(argument: _gitaly_gossip_v1_SetPlacementRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_SetPlacementResponse__Output>): grpc.ClientUnaryCall;
  setPlacement(argument: _gitaly_gossip_v1_SetPlacementRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_gitaly_gossip_v1_SetPlacementResponse__Output>): grpc.ClientUnaryCall;
  setPlacement(argument: _gitaly_gossip_v1_SetPlacementRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_SetPlacementResponse__Output>): grpc.ClientUnaryCall;
  setPlacement(argument: _gitaly_gossip_v1_SetPlacementRequest, callback: grpc.requestCallback<_gitaly_gossip_v1_SetPlacementResponse__Output>): grpc.ClientUnaryCall;
  
  SetProtection(argument: _gitaly_gossip_v1_SetProtectionRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_SetProtectionResponse__Output>): grpc.ClientUnaryCall;
  SetProtection(argument: _gitaly_gossip_v1_SetProtectionRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_gitaly_gossip_v1_SetProtectionResponse__Output>): grpc.ClientUnaryCall;
  SetProtection(argument: _gitaly_gossip_v1_SetProtectionRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_SetProtectionResponse__Output>): grpc.ClientUnaryCall;
  SetProtection(argument: _gitaly_gossip_v1_SetProtectionRequest, callback: grpc.requestCallback<_gitaly_gossip_v1_SetProtectionResponse__Output>): grpc.ClientUnaryCall;
  setProtection(argument: _gitaly_gossip_v1_SetProtectionRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_SetProtectionResponse__Output>): grpc.ClientUnaryCall;
  setProtection(argument: _gitaly_gossip_v1_SetProtectionRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_gitaly_gossip_v1_SetProtectionResponse__Output>): grpc.ClientUnaryCall;
  setProtection(argument: _gitaly_gossip_v1_SetProtectionRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_SetProtectionResponse__Output>): grpc.ClientUnaryCall;
  setProtection(argument: _gitaly_gossip_v1_SetProtectionRequest, callback: grpc.requestCallback<_gitaly_gossip_v1_SetProtectionResponse__Output>): grpc.ClientUnaryCall;
  
  SetSymbolicRef(argument: _gitaly_gossip_v1_SetSymbolicRefRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_SetSymbolicRefResponse__Output>): grpc.ClientUnaryCall;
  SetSymbolicRef(argument: _gitaly_gossip_v1_SetSymbolicRefRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_gitaly_gossip_v1_SetSymbolicRefResponse__Output>): grpc.ClientUnaryCall;
  SetSymbolicRef(argument: _gitaly_gossip_v1_SetSymbolicRefRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_SetSymbolicRefResponse__Output>): grpc.ClientUnaryCall;
  SetSymbolicRef(argument: _gitaly_gossip_v1_SetSymbolicRefRequest, callback: grpc.requestCallback<_gitaly_gossip_v1_SetSymbolicRefResponse__Output>): grpc.ClientUnaryCall;
  setSymbolicRef(argument: _gitaly_gossip_v1_SetSymbolicRefRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_SetSymbolicRefResponse__Output>): grpc.ClientUnaryCall;
  setSymbolicRef(argument: _gitaly_gossip_v1_SetSymbolicRefRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_gitaly_gossip_v1_SetSymbolicRefResponse__Output>): grpc.ClientUnaryCall;
  setSymbolicRef(argument: _gitaly_gossip_v1_SetSymbolicRefRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_SetSymbolicRefResponse__Output>): grpc.ClientUnaryCall;
  setSymbolicRef(argument: _gitaly_gossip_v1_SetSymbolicRefRequest, callback: grpc.requestCallback<_gitaly_gossip_v1_SetSymbolicRefResponse__Output>): grpc.ClientUnaryCall;
  
  Status(argument: _gitaly_gossip_v1_StatusRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_StatusResponse__Output>): grpc.ClientUnaryCall;
  Status(argument: _gitaly_gossip_v1_StatusRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_gitaly_gossip_v1_StatusResponse__Output>): grpc.ClientUnaryCall;
  Status(argument: _gitaly_gossip_v1_StatusRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_StatusResponse__Output>): grpc.ClientUnaryCall;
  Status(argument: _gitaly_gossip_v1_StatusRequest, callback: grpc.requestCallback<_gitaly_gossip_v1_StatusResponse__Output>): grpc.ClientUnaryCall;
  status(argument: _gitaly_gossip_v1_StatusRequest, metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_StatusResponse__Output>): grpc.ClientUnaryCall;
  status(argument: _gitaly_gossip_v1_StatusRequest, metadata: grpc.Metadata, callback: grpc.requestCallback<_gitaly_gossip_v1_StatusResponse__Output>): grpc.ClientUnaryCall;
  status(argument: _gitaly_gossip_v1_StatusRequest, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_StatusResponse__Output>): grpc.ClientUnaryCall;
  status(argument: _gitaly_gossip_v1_StatusRequest, callback: grpc.requestCallback<_gitaly_gossip_v1_StatusResponse__Output>): grpc.ClientUnaryCall;
  
  UploadLfsObject(metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_UploadLfsObjectResponse__Output>): grpc.ClientWritableStream<_gitaly_gossip_v1_UploadLfsObjectRequest>;
  UploadLfsObject(metadata: grpc.Metadata, callback: grpc.requestCallback<_gitaly_gossip_v1_UploadLfsObjectResponse__Output>): grpc.ClientWritableStream<_gitaly_gossip_v1_UploadLfsObjectRequest>;
  UploadLfsObject(options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_UploadLfsObjectResponse__Output>): grpc.ClientWritableStream<_gitaly_gossip_v1_UploadLfsObjectRequest>;
  UploadLfsObject(callback: grpc.requestCallback<_gitaly_gossip_v1_UploadLfsObjectResponse__Output>): grpc.ClientWritableStream<_gitaly_gossip_v1_UploadLfsObjectRequest>;
  uploadLfsObject(metadata: grpc.Metadata, options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_UploadLfsObjectResponse__Output>): grpc.ClientWritableStream<_gitaly_gossip_v1_UploadLfsObjectRequest>;
  uploadLfsObject(metadata: grpc.Metadata, callback: grpc.requestCallback<_gitaly_gossip_v1_UploadLfsObjectResponse__Output>): grpc.ClientWritableStream<_gitaly_gossip_v1_UploadLfsObjectRequest>;
  uploadLfsObject(options: grpc.CallOptions, callback: grpc.requestCallback<_gitaly_gossip_v1_UploadLfsObjectResponse__Output>): grpc.ClientWritableStream<_gitaly_gossip_v1_UploadLfsObjectRequest>;
  uploadLfsObject(callback: grpc.requestCallback<_gitaly_gossip_v1_UploadLfsObjectResponse__Output>): grpc.ClientWritableStream<_gitaly_gossip_v1_UploadLfsObjectRequest>;
  
  WarmRepositories(argument: _gitaly_gossip_v1_WarmRepositoriesRequest, metadata: grpc.Metadata, options?: grpc.CallOptions): grpc.ClientReadableStream<_gitaly_gossip_v1_WarmRepositoriesResponse__Output>;
  WarmRepositories(argument: _gitaly_gossip_v1_WarmRepositoriesRequest, options?: grpc.CallOptions): grpc.ClientReadableStream<_gitaly_gossip_v1_WarmRepositoriesResponse__Output>;
  warmRepositories(argument: _gitaly_gossip_v1_WarmRepositoriesRequest, metadata: grpc.Metadata, options?: grpc.CallOptions): grpc.ClientReadableStream<_gitaly_gossip_v1_WarmRepositoriesResponse__Output>;
  warmRepositories(argument: _gitaly_gossip_v1_WarmRepositoriesRequest, options?: grpc.CallOptions): grpc.ClientReadableStream<_gitaly_gossip_v1_WarmRepositoriesResponse__Output>;
  
  WatchRing(argument: _gitaly_gossip_v1_WatchRingRequest, metadata: grpc.Metadata, options?: grpc.CallOptions): grpc.ClientReadableStream<_gitaly_gossip_v1_WatchRingResponse__Output>;
  WatchRing(argument: _gitaly_gossip_v1_WatchRingRequest, options?: grpc.CallOptions): grpc.ClientReadableStream<_gitaly_gossip_v1_WatchRingResponse__Output>;
  watchRing(argument: _gitaly_gossip_v1_WatchRingRequest, metadata: grpc.Metadata, options?: grpc.CallOptions): grpc.ClientReadableStream<_gitaly_gossip_v1_WatchRingResponse__Output>;
  watchRing(argument: _gitaly_gossip_v1_WatchRingRequest, options?: grpc.CallOptions): grpc.ClientReadableStream<_gitaly_gossip_v1_WatchRingResponse__Output>;
  
}

export interface ClusterServiceHandlers extends grpc.UntypedServiceImplementation {
  AuthenticateLargeFiles: grpc.handleUnaryCall<_gitaly_gossip_v1_AuthenticateLargeFilesRequest__Output, _gitaly_gossip_v1_AuthenticateLargeFilesResponse>;
  
  Bootstrap: grpc.handleUnaryCall<_gitaly_gossip_v1_BootstrapRequest__Output, _gitaly_gossip_v1_BootstrapResponse>;
  
  CheckCopies: grpc.handleUnaryCall<_gitaly_gossip_v1_CheckCopiesRequest__Output, _gitaly_gossip_v1_CheckCopiesResponse>;
  
  CheckRepository: grpc.handleUnaryCall<_gitaly_gossip_v1_CheckRepositoryRequest__Output, _gitaly_gossip_v1_CheckRepositoryResponse>;
  
  CollectGarbage: grpc.handleUnaryCall<_gitaly_gossip_v1_CollectGarbageRequest__Output, _gitaly_gossip_v1_CollectGarbageResponse>;
  
  CreateRepositoryToken: grpc.handleUnaryCall<_gitaly_gossip_v1_CreateRepositoryTokenRequest__Output, _gitaly_gossip_v1_CreateRepositoryTokenResponse>;
  
  DatabaseStatus: grpc.handleUnaryCall<_gitaly_gossip_v1_DatabaseStatusRequest__Output, _gitaly_gossip_v1_DatabaseStatusResponse>;
  
  DialBack: grpc.handleUnaryCall<_gitaly_gossip_v1_DialBackRequest__Output, _gitaly_gossip_v1_DialBackResponse>;
  
  DigestSettings: grpc.handleUnaryCall<_gitaly_gossip_v1_DigestSettingsRequest__Output, _gitaly_gossip_v1_DigestSettingsResponse>;
  
  Drain: grpc.handleServerStreamingCall<_gitaly_gossip_v1_DrainRequest__Output, _gitaly_gossip_v1_DrainResponse>;
  
  FindMissingLfsObjects: grpc.handleUnaryCall<_gitaly_gossip_v1_FindMissingLfsObjectsRequest__Output, _gitaly_gossip_v1_FindMissingLfsObjectsResponse>;
  
  GetRepository: grpc.handleUnaryCall<_gitaly_gossip_v1_GetRepositoryRequest__Output, _gitaly_gossip_v1_GetRepositoryResponse>;
  
  ListGenerations: grpc.handleServerStreamingCall<_gitaly_gossip_v1_ListGenerationsRequest__Output, _gitaly_gossip_v1_ListGenerationsResponse>;
  
  ListMembers: grpc.handleUnaryCall<_gitaly_gossip_v1_ListMembersRequest__Output, _gitaly_gossip_v1_ListMembersResponse>;
  
  ListRepositories: grpc.handleServerStreamingCall<_gitaly_gossip_v1_ListRepositoriesRequest__Output, _gitaly_gossip_v1_ListRepositoriesResponse>;
  
  PreviewRing: grpc.handleServerStreamingCall<_gitaly_gossip_v1_PreviewRingRequest__Output, _gitaly_gossip_v1_PreviewRingResponse>;
  
  Probe: grpc.handleUnaryCall<_gitaly_gossip_v1_ProbeRequest__Output, _gitaly_gossip_v1_ProbeResponse>;
  
  PurgeCache: grpc.handleUnaryCall<_gitaly_gossip_v1_PurgeCacheRequest__Output, _gitaly_gossip_v1_PurgeCacheResponse>;
  
  PurgeObjects: grpc.handleUnaryCall<_gitaly_gossip_v1_PurgeObjectsRequest__Output, _gitaly_gossip_v1_PurgeObjectsResponse>;
  
  RecallLease: grpc.handleUnaryCall<_gitaly_gossip_v1_RecallLeaseRequest__Output, _gitaly_gossip_v1_RecallLeaseResponse>;
  
  RemoveUnchangedRepository: grpc.handleUnaryCall<_gitaly_gossip_v1_RemoveUnchangedRepositoryRequest__Output, _gitaly_gossip_v1_RemoveUnchangedRepositoryResponse>;
  
  RepairFromBackup: grpc.handleBidiStreamingCall<_gitaly_gossip_v1_RepairFromBackupRequest__Output, _gitaly_gossip_v1_RepairFromBackupResponse>;
  
  RestoreFromBackup: grpc.handleBidiStreamingCall<_gitaly_gossip_v1_RestoreFromBackupRequest__Output, _gitaly_gossip_v1_RestoreFromBackupResponse>;
  
  RestoreGeneration: grpc.handleUnaryCall<_gitaly_gossip_v1_RestoreGenerationRequest__Output, _gitaly_gossip_v1_RestoreGenerationResponse>;
  
  RestoreRepository: grpc.handleUnaryCall<_gitaly_gossip_v1_RestoreRepositoryRequest__Output, _gitaly_gossip_v1_RestoreRepositoryResponse>;
  
  RevokeRepositoryToken: grpc.handleUnaryCall<_gitaly_gossip_v1_RevokeRepositoryTokenRequest__Output, _gitaly_gossip_v1_RevokeRepositoryTokenResponse>;
  
  Route: grpc.handleUnaryCall<_gitaly_gossip_v1_RouteRequest__Output, _gitaly_gossip_v1_RouteResponse>;
  
  SetDefaultBranch: grpc.handleUnaryCall<_gitaly_gossip_v1_SetDefaultBranchRequest__Output, _gitaly_gossip_v1_SetDefaultBranchResponse>;
  
  SetExpiry: grpc.handleUnaryCall<_gitaly_gossip_v1_SetExpiryRequest__Output, _gitaly_gossip_v1_SetExpiryResponse>;
  
  SetPlacement: grpc.handleUnaryCall<_gitaly_gossip_v1_SetPlacementRequest__Output, _gitaly_gossip_v1_SetPlacementResponse>;
  
  SetProtection: grpc.handleUnaryCall<_gitaly_gossip_v1_SetProtectionRequest__Output, _gitaly_gossip_v1_SetProtectionResponse>;
  
  SetSymbolicRef: grpc.handleUnaryCall<_gitaly_gossip_v1_SetSymbolicRefRequest__Output, _gitaly_gossip_v1_SetSymbolicRefResponse>;
  
  Status: grpc.handleUnaryCall<_gitaly_gossip_v1_StatusRequest__Output, _gitaly_gossip_v1_StatusResponse>;
  
  UploadLfsObject: grpc.handleClientStreamingCall<_gitaly_gossip_v1_UploadLfsObjectRequest__Output, _gitaly_gossip_v1_UploadLfsObjectResponse>;
  
  WarmRepositories: grpc.handleServerStreamingCall<_gitaly_gossip_v1_WarmRepositoriesRequest__Output, _gitaly_gossip_v1_WarmRepositoriesResponse>;
  
  WatchRing: grpc.handleServerStreamingCall<_gitaly_gossip_v1_WatchRingRequest__Output, _gitaly_gossip_v1_WatchRingResponse>;
  
}

export interface ClusterServiceDefinition extends grpc.ServiceDefinition {
  AuthenticateLargeFiles: MethodDefinition<_gitaly_gossip_v1_AuthenticateLargeFilesRequest, _gitaly_gossip_v1_AuthenticateLargeFilesResponse, _gitaly_gossip_v1_AuthenticateLargeFilesRequest__Output, _gitaly_gossip_v1_AuthenticateLargeFilesResponse__Output>
  Bootstrap: MethodDefinition<_gitaly_gossip_v1_BootstrapRequest, _gitaly_gossip_v1_BootstrapResponse, _gitaly_gossip_v1_BootstrapRequest__Output, _gitaly_gossip_v1_BootstrapResponse__Output>
  CheckCopies: MethodDefinition<_gitaly_gossip_v1_CheckCopiesRequest, _gitaly_gossip_v1_CheckCopiesResponse, _gitaly_gossip_v1_CheckCopiesRequest__Output, _gitaly_gossip_v1_CheckCopiesResponse__Output>
  CheckRepository: MethodDefinition<_gitaly_gossip_v1_CheckRepositoryRequest, _gitaly_gossip_v1_CheckRepositoryResponse, _gitaly_gossip_v1_CheckRepositoryRequest__Output, _gitaly_gossip_v1_CheckRepositoryResponse__Output>
  CollectGarbage: MethodDefinition<_gitaly_gossip_v1_CollectGarbageRequest, _gitaly_gossip_v1_CollectGarbageResponse, _gitaly_gossip_v1_CollectGarbageRequest__Output, _gitaly_gossip_v1_CollectGarbageResponse__Output>
  CreateRepositoryToken: MethodDefinition<_gitaly_gossip_v1_CreateRepositoryTokenRequest, _gitaly_gossip_v1_CreateRepositoryTokenResponse, _gitaly_gossip_v1_CreateRepositoryTokenRequest__Output, _gitaly_gossip_v1_CreateRepositoryTokenResponse__Output>
  DatabaseStatus: MethodDefinition<_gitaly_gossip_v1_DatabaseStatusRequest, _gitaly_gossip_v1_DatabaseStatusResponse, _gitaly_gossip_v1_DatabaseStatusRequest__Output, _gitaly_gossip_v1_DatabaseStatusResponse__Output>
  DialBack: MethodDefinition<_gitaly_gossip_v1_DialBackRequest, _gitaly_gossip_v1_DialBackResponse, _gitaly_gossip_v1_DialBackRequest__Output, _gitaly_gossip_v1_DialBackResponse__Output>
  DigestSettings: MethodDefinition<_gitaly_gossip_v1_DigestSettingsRequest, _gitaly_gossip_v1_DigestSettingsResponse, _gitaly_gossip_v1_DigestSettingsRequest__Output, _gitaly_gossip_v1_DigestSettingsResponse__Output>
  Drain: MethodDefinition<_gitaly_gossip_v1_DrainRequest, _gitaly_gossip_v1_DrainResponse, _gitaly_gossip_v1_DrainRequest__Output, _gitaly_gossip_v1_DrainResponse__Output>
  FindMissingLfsObjects: MethodDefinition<_gitaly_gossip_v1_FindMissingLfsObjectsRequest, _gitaly_gossip_v1_FindMissingLfsObjectsResponse, _gitaly_gossip_v1_FindMissingLfsObjectsRequest__Output, _gitaly_gossip_v1_FindMissingLfsObjectsResponse__Output>
  GetRepository: MethodDefinition<_gitaly_gossip_v1_GetRepositoryRequest, _gitaly_gossip_v1_GetRepositoryResponse, _gitaly_gossip_v1_GetRepositoryRequest__Output, _gitaly_gossip_v1_GetRepositoryResponse__Output>
  ListGenerations: MethodDefinition<_gitaly_gossip_v1_ListGenerationsRequest, _gitaly_gossip_v1_ListGenerationsResponse, _gitaly_gossip_v1_ListGenerationsRequest__Output, _gitaly_gossip_v1_ListGenerationsResponse__Output>
  ListMembers: MethodDefinition<_gitaly_gossip_v1_ListMembersRequest, _gitaly_gossip_v1_ListMembersResponse, _gitaly_gossip_v1_ListMembersRequest__Output, _gitaly_gossip_v1_ListMembersResponse__Output>
  ListRepositories: MethodDefinition<_gitaly_gossip_v1_ListRepositoriesRequest, _gitaly_gossip_v1_ListRepositoriesResponse, _gitaly_gossip_v1_ListRepositoriesRequest__Output, _gitaly_gossip_v1_ListRepositoriesResponse__Output>
  PreviewRing: MethodDefinition<_gitaly_gossip_v1_PreviewRingRequest, _gitaly_gossip_v1_PreviewRingResponse, _gitaly_gossip_v1_PreviewRingRequest__Output, _gitaly_gossip_v1_PreviewRingResponse__Output>
  Probe: MethodDefinition<_gitaly_gossip_v1_ProbeRequest, _gitaly_gossip_v1_ProbeResponse, _gitaly_gossip_v1_ProbeRequest__Output, _gitaly_gossip_v1_ProbeResponse__Output>
  PurgeCache: MethodDefinition<_gitaly_gossip_v1_PurgeCacheRequest, _gitaly_gossip_v1_PurgeCacheResponse, _gitaly_gossip_v1_PurgeCacheRequest__Output, _gitaly_gossip_v1_PurgeCacheResponse__Output>
  PurgeObjects: MethodDefinition<_gitaly_gossip_v1_PurgeObjectsRequest, _gitaly_gossip_v1_PurgeObjectsResponse, _gitaly_gossip_v1_PurgeObjectsRequest__Output, _gitaly_gossip_v1_PurgeObjectsResponse__Output>
  RecallLease: MethodDefinition<_gitaly_gossip_v1_RecallLeaseRequest, _gitaly_gossip_v1_RecallLeaseResponse, _gitaly_gossip_v1_RecallLeaseRequest__Output, _gitaly_gossip_v1_RecallLeaseResponse__Output>
  RemoveUnchangedRepository: MethodDefinition<_gitaly_gossip_v1_RemoveUnchangedRepositoryRequest, _gitaly_gossip_v1_RemoveUnchangedRepositoryResponse, _gitaly_gossip_v1_RemoveUnchangedRepositoryRequest__Output, _gitaly_gossip_v1_RemoveUnchangedRepositoryResponse__Output>
  RepairFromBackup: MethodDefinition<_gitaly_gossip_v1_RepairFromBackupRequest, _gitaly_gossip_v1_RepairFromBackupResponse, _gitaly_gossip_v1_RepairFromBackupRequest__Output, _gitaly_gossip_v1_RepairFromBackupResponse__Output>
  RestoreFromBackup: MethodDefinition<_gitaly_gossip_v1_RestoreFromBackupRequest, _gitaly_gossip_v1_RestoreFromBackupResponse, _gitaly_gossip_v1_RestoreFromBackupRequest__Output, _gitaly_gossip_v1_RestoreFromBackupResponse__Output>
  RestoreGeneration: MethodDefinition<_gitaly_gossip_v1_RestoreGenerationRequest, _gitaly_gossip_v1_RestoreGenerationResponse, _gitaly_gossip_v1_RestoreGenerationRequest__Output, _gitaly_gossip_v1_RestoreGenerationResponse__Output>
  RestoreRepository: MethodDefinition<_gitaly_gossip_v1_RestoreRepositoryRequest, _gitaly_gossip_v1_RestoreRepositoryResponse, _gitaly_gossip_v1_RestoreRepositoryRequest__Output, _gitaly_gossip_v1_RestoreRepositoryResponse__Output>
  RevokeRepositoryToken: MethodDefinition<_gitaly_gossip_v1_RevokeRepositoryTokenRequest, _gitaly_gossip_v1_RevokeRepositoryTokenResponse, _gitaly_gossip_v1_RevokeRepositoryTokenRequest__Output, _gitaly_gossip_v1_RevokeRepositoryTokenResponse__Output>
  Route: MethodDefinition<_gitaly_gossip_v1_RouteRequest, _gitaly_gossip_v1_RouteResponse, _gitaly_gossip_v1_RouteRequest__Output, _gitaly_gossip_v1_RouteResponse__Output>
  SetDefaultBranch: MethodDefinition<_gitaly_gossip_v1_SetDefaultBranchRequest, _gitaly_gossip_v1_SetDefaultBranchResponse, _gitaly_gossip_v1_SetDefaultBranchRequest__Output, _gitaly_gossip_v1_SetDefaultBranchResponse__Output>
  SetExpiry: MethodDefinition<_gitaly_gossip_v1_SetExpiryRequest, _gitaly_gossip_v1_SetExpiryResponse, _gitaly_gossip_v1_SetExpiryRequest__Output, _gitaly_gossip_v1_SetExpiryResponse__Output>
  SetPlacement: MethodDefinition<_gitaly_gossip_v1_SetPlacementRequest, _gitaly_gossip_v1_SetPlacementResponse, _gitaly_gossip_v1_SetPlacementRequest__Output, _gitaly_gossip_v1_SetPlacementResponse__Output>
  SetProtection: MethodDefinition<_gitaly_gossip_v1_SetProtectionRequest, _gitaly_gossip_v1_SetProtectionResponse, _gitaly_gossip_v1_SetProtectionRequest__Output, _gitaly_gossip_v1_SetProtectionResponse__Output>
  SetSymbolicRef: MethodDefinition<_gitaly_gossip_v1_SetSymbolicRefRequest, _gitaly_gossip_v1_SetSymbolicRefResponse, _gitaly_gossip_v1_SetSymbolicRefRequest__Output, _gitaly_gossip_v1_SetSymbolicRefResponse__Output>
  Status: MethodDefinition<_gitaly_gossip_v1_StatusRequest, _gitaly_gossip_v1_StatusResponse, _gitaly_gossip_v1_StatusRequest__Output, _gitaly_gossip_v1_StatusResponse__Output>
  UploadLfsObject: MethodDefinition<_gitaly_gossip_v1_UploadLfsObjectRequest, _gitaly_gossip_v1_UploadLfsObjectResponse, _gitaly_gossip_v1_UploadLfsObjectRequest__Output, _gitaly_gossip_v1_UploadLfsObjectResponse__Output>
  WarmRepositories: MethodDefinition<_gitaly_gossip_v1_WarmRepositoriesRequest, _gitaly_gossip_v1_WarmRepositoriesResponse, _gitaly_gossip_v1_WarmRepositoriesRequest__Output, _gitaly_gossip_v1_WarmRepositoriesResponse__Output>
  WatchRing: MethodDefinition<_gitaly_gossip_v1_WatchRingRequest, _gitaly_gossip_v1_WatchRingResponse, _gitaly_gossip_v1_WatchRingRequest__Output, _gitaly_gossip_v1_WatchRingResponse__Output>
}
