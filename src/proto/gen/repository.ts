import type * as grpc from '@grpc/grpc-js';
import type { EnumTypeDefinition, MessageTypeDefinition } from '@grpc/proto-loader';

import type { AccessCheckError as _gitaly_AccessCheckError, AccessCheckError__Output as _gitaly_AccessCheckError__Output } from './gitaly/AccessCheckError.ts';
import type { AmbiguousReferenceError as _gitaly_AmbiguousReferenceError, AmbiguousReferenceError__Output as _gitaly_AmbiguousReferenceError__Output } from './gitaly/AmbiguousReferenceError.ts';
import type { BackupCustomHooksRequest as _gitaly_BackupCustomHooksRequest, BackupCustomHooksRequest__Output as _gitaly_BackupCustomHooksRequest__Output } from './gitaly/BackupCustomHooksRequest.ts';
import type { BackupCustomHooksResponse as _gitaly_BackupCustomHooksResponse, BackupCustomHooksResponse__Output as _gitaly_BackupCustomHooksResponse__Output } from './gitaly/BackupCustomHooksResponse.ts';
import type { BackupRepositoryRequest as _gitaly_BackupRepositoryRequest, BackupRepositoryRequest__Output as _gitaly_BackupRepositoryRequest__Output } from './gitaly/BackupRepositoryRequest.ts';
import type { BackupRepositoryResponse as _gitaly_BackupRepositoryResponse, BackupRepositoryResponse__Output as _gitaly_BackupRepositoryResponse__Output } from './gitaly/BackupRepositoryResponse.ts';
import type { BadObjectError as _gitaly_BadObjectError, BadObjectError__Output as _gitaly_BadObjectError__Output } from './gitaly/BadObjectError.ts';
import type { Branch as _gitaly_Branch, Branch__Output as _gitaly_Branch__Output } from './gitaly/Branch.ts';
import type { CalculateChecksumRequest as _gitaly_CalculateChecksumRequest, CalculateChecksumRequest__Output as _gitaly_CalculateChecksumRequest__Output } from './gitaly/CalculateChecksumRequest.ts';
import type { CalculateChecksumResponse as _gitaly_CalculateChecksumResponse, CalculateChecksumResponse__Output as _gitaly_CalculateChecksumResponse__Output } from './gitaly/CalculateChecksumResponse.ts';
import type { ChangesAlreadyAppliedError as _gitaly_ChangesAlreadyAppliedError, ChangesAlreadyAppliedError__Output as _gitaly_ChangesAlreadyAppliedError__Output } from './gitaly/ChangesAlreadyAppliedError.ts';
import type { CommitAuthor as _gitaly_CommitAuthor, CommitAuthor__Output as _gitaly_CommitAuthor__Output } from './gitaly/CommitAuthor.ts';
import type { CommitStatInfo as _gitaly_CommitStatInfo, CommitStatInfo__Output as _gitaly_CommitStatInfo__Output } from './gitaly/CommitStatInfo.ts';
import type { CommitTrailer as _gitaly_CommitTrailer, CommitTrailer__Output as _gitaly_CommitTrailer__Output } from './gitaly/CommitTrailer.ts';
import type { CreateBundleFromRefListRequest as _gitaly_CreateBundleFromRefListRequest, CreateBundleFromRefListRequest__Output as _gitaly_CreateBundleFromRefListRequest__Output } from './gitaly/CreateBundleFromRefListRequest.ts';
import type { CreateBundleFromRefListResponse as _gitaly_CreateBundleFromRefListResponse, CreateBundleFromRefListResponse__Output as _gitaly_CreateBundleFromRefListResponse__Output } from './gitaly/CreateBundleFromRefListResponse.ts';
import type { CreateBundleRequest as _gitaly_CreateBundleRequest, CreateBundleRequest__Output as _gitaly_CreateBundleRequest__Output } from './gitaly/CreateBundleRequest.ts';
import type { CreateBundleResponse as _gitaly_CreateBundleResponse, CreateBundleResponse__Output as _gitaly_CreateBundleResponse__Output } from './gitaly/CreateBundleResponse.ts';
import type { CreateForkRequest as _gitaly_CreateForkRequest, CreateForkRequest__Output as _gitaly_CreateForkRequest__Output } from './gitaly/CreateForkRequest.ts';
import type { CreateForkResponse as _gitaly_CreateForkResponse, CreateForkResponse__Output as _gitaly_CreateForkResponse__Output } from './gitaly/CreateForkResponse.ts';
import type { CreateRepositoryFromBundleRequest as _gitaly_CreateRepositoryFromBundleRequest, CreateRepositoryFromBundleRequest__Output as _gitaly_CreateRepositoryFromBundleRequest__Output } from './gitaly/CreateRepositoryFromBundleRequest.ts';
import type { CreateRepositoryFromBundleResponse as _gitaly_CreateRepositoryFromBundleResponse, CreateRepositoryFromBundleResponse__Output as _gitaly_CreateRepositoryFromBundleResponse__Output } from './gitaly/CreateRepositoryFromBundleResponse.ts';
import type { CreateRepositoryFromSnapshotRequest as _gitaly_CreateRepositoryFromSnapshotRequest, CreateRepositoryFromSnapshotRequest__Output as _gitaly_CreateRepositoryFromSnapshotRequest__Output } from './gitaly/CreateRepositoryFromSnapshotRequest.ts';
import type { CreateRepositoryFromSnapshotResponse as _gitaly_CreateRepositoryFromSnapshotResponse, CreateRepositoryFromSnapshotResponse__Output as _gitaly_CreateRepositoryFromSnapshotResponse__Output } from './gitaly/CreateRepositoryFromSnapshotResponse.ts';
import type { CreateRepositoryFromURLError as _gitaly_CreateRepositoryFromURLError, CreateRepositoryFromURLError__Output as _gitaly_CreateRepositoryFromURLError__Output } from './gitaly/CreateRepositoryFromURLError.ts';
import type { CreateRepositoryFromURLRequest as _gitaly_CreateRepositoryFromURLRequest, CreateRepositoryFromURLRequest__Output as _gitaly_CreateRepositoryFromURLRequest__Output } from './gitaly/CreateRepositoryFromURLRequest.ts';
import type { CreateRepositoryFromURLResponse as _gitaly_CreateRepositoryFromURLResponse, CreateRepositoryFromURLResponse__Output as _gitaly_CreateRepositoryFromURLResponse__Output } from './gitaly/CreateRepositoryFromURLResponse.ts';
import type { CreateRepositoryRequest as _gitaly_CreateRepositoryRequest, CreateRepositoryRequest__Output as _gitaly_CreateRepositoryRequest__Output } from './gitaly/CreateRepositoryRequest.ts';
import type { CreateRepositoryResponse as _gitaly_CreateRepositoryResponse, CreateRepositoryResponse__Output as _gitaly_CreateRepositoryResponse__Output } from './gitaly/CreateRepositoryResponse.ts';
import type { CustomHookError as _gitaly_CustomHookError, CustomHookError__Output as _gitaly_CustomHookError__Output } from './gitaly/CustomHookError.ts';
import type { ExitStatus as _gitaly_ExitStatus, ExitStatus__Output as _gitaly_ExitStatus__Output } from './gitaly/ExitStatus.ts';
import type { FastExportRequest as _gitaly_FastExportRequest, FastExportRequest__Output as _gitaly_FastExportRequest__Output } from './gitaly/FastExportRequest.ts';
import type { FastExportResponse as _gitaly_FastExportResponse, FastExportResponse__Output as _gitaly_FastExportResponse__Output } from './gitaly/FastExportResponse.ts';
import type { FetchBundleRequest as _gitaly_FetchBundleRequest, FetchBundleRequest__Output as _gitaly_FetchBundleRequest__Output } from './gitaly/FetchBundleRequest.ts';
import type { FetchBundleResponse as _gitaly_FetchBundleResponse, FetchBundleResponse__Output as _gitaly_FetchBundleResponse__Output } from './gitaly/FetchBundleResponse.ts';
import type { FetchRemoteRequest as _gitaly_FetchRemoteRequest, FetchRemoteRequest__Output as _gitaly_FetchRemoteRequest__Output } from './gitaly/FetchRemoteRequest.ts';
import type { FetchRemoteResponse as _gitaly_FetchRemoteResponse, FetchRemoteResponse__Output as _gitaly_FetchRemoteResponse__Output } from './gitaly/FetchRemoteResponse.ts';
import type { FetchSourceBranchRequest as _gitaly_FetchSourceBranchRequest, FetchSourceBranchRequest__Output as _gitaly_FetchSourceBranchRequest__Output } from './gitaly/FetchSourceBranchRequest.ts';
import type { FetchSourceBranchResponse as _gitaly_FetchSourceBranchResponse, FetchSourceBranchResponse__Output as _gitaly_FetchSourceBranchResponse__Output } from './gitaly/FetchSourceBranchResponse.ts';
import type { FindLicenseRequest as _gitaly_FindLicenseRequest, FindLicenseRequest__Output as _gitaly_FindLicenseRequest__Output } from './gitaly/FindLicenseRequest.ts';
import type { FindLicenseResponse as _gitaly_FindLicenseResponse, FindLicenseResponse__Output as _gitaly_FindLicenseResponse__Output } from './gitaly/FindLicenseResponse.ts';
import type { FindMergeBaseRequest as _gitaly_FindMergeBaseRequest, FindMergeBaseRequest__Output as _gitaly_FindMergeBaseRequest__Output } from './gitaly/FindMergeBaseRequest.ts';
import type { FindMergeBaseResponse as _gitaly_FindMergeBaseResponse, FindMergeBaseResponse__Output as _gitaly_FindMergeBaseResponse__Output } from './gitaly/FindMergeBaseResponse.ts';
import type { FsckRequest as _gitaly_FsckRequest, FsckRequest__Output as _gitaly_FsckRequest__Output } from './gitaly/FsckRequest.ts';
import type { FsckResponse as _gitaly_FsckResponse, FsckResponse__Output as _gitaly_FsckResponse__Output } from './gitaly/FsckResponse.ts';
import type { GenerateBundleURIRequest as _gitaly_GenerateBundleURIRequest, GenerateBundleURIRequest__Output as _gitaly_GenerateBundleURIRequest__Output } from './gitaly/GenerateBundleURIRequest.ts';
import type { GenerateBundleURIResponse as _gitaly_GenerateBundleURIResponse, GenerateBundleURIResponse__Output as _gitaly_GenerateBundleURIResponse__Output } from './gitaly/GenerateBundleURIResponse.ts';
import type { GetArchiveError as _gitaly_GetArchiveError, GetArchiveError__Output as _gitaly_GetArchiveError__Output } from './gitaly/GetArchiveError.ts';
import type { GetArchiveRequest as _gitaly_GetArchiveRequest, GetArchiveRequest__Output as _gitaly_GetArchiveRequest__Output } from './gitaly/GetArchiveRequest.ts';
import type { GetArchiveResponse as _gitaly_GetArchiveResponse, GetArchiveResponse__Output as _gitaly_GetArchiveResponse__Output } from './gitaly/GetArchiveResponse.ts';
import type { GetConfigRequest as _gitaly_GetConfigRequest, GetConfigRequest__Output as _gitaly_GetConfigRequest__Output } from './gitaly/GetConfigRequest.ts';
import type { GetConfigResponse as _gitaly_GetConfigResponse, GetConfigResponse__Output as _gitaly_GetConfigResponse__Output } from './gitaly/GetConfigResponse.ts';
import type { GetCustomHooksRequest as _gitaly_GetCustomHooksRequest, GetCustomHooksRequest__Output as _gitaly_GetCustomHooksRequest__Output } from './gitaly/GetCustomHooksRequest.ts';
import type { GetCustomHooksResponse as _gitaly_GetCustomHooksResponse, GetCustomHooksResponse__Output as _gitaly_GetCustomHooksResponse__Output } from './gitaly/GetCustomHooksResponse.ts';
import type { GetFileAttributesRequest as _gitaly_GetFileAttributesRequest, GetFileAttributesRequest__Output as _gitaly_GetFileAttributesRequest__Output } from './gitaly/GetFileAttributesRequest.ts';
import type { GetFileAttributesResponse as _gitaly_GetFileAttributesResponse, GetFileAttributesResponse__Output as _gitaly_GetFileAttributesResponse__Output } from './gitaly/GetFileAttributesResponse.ts';
import type { GetInfoAttributesRequest as _gitaly_GetInfoAttributesRequest, GetInfoAttributesRequest__Output as _gitaly_GetInfoAttributesRequest__Output } from './gitaly/GetInfoAttributesRequest.ts';
import type { GetInfoAttributesResponse as _gitaly_GetInfoAttributesResponse, GetInfoAttributesResponse__Output as _gitaly_GetInfoAttributesResponse__Output } from './gitaly/GetInfoAttributesResponse.ts';
import type { GetObjectDirectorySizeRequest as _gitaly_GetObjectDirectorySizeRequest, GetObjectDirectorySizeRequest__Output as _gitaly_GetObjectDirectorySizeRequest__Output } from './gitaly/GetObjectDirectorySizeRequest.ts';
import type { GetObjectDirectorySizeResponse as _gitaly_GetObjectDirectorySizeResponse, GetObjectDirectorySizeResponse__Output as _gitaly_GetObjectDirectorySizeResponse__Output } from './gitaly/GetObjectDirectorySizeResponse.ts';
import type { GetRawChangesRequest as _gitaly_GetRawChangesRequest, GetRawChangesRequest__Output as _gitaly_GetRawChangesRequest__Output } from './gitaly/GetRawChangesRequest.ts';
import type { GetRawChangesResponse as _gitaly_GetRawChangesResponse, GetRawChangesResponse__Output as _gitaly_GetRawChangesResponse__Output } from './gitaly/GetRawChangesResponse.ts';
import type { GetSnapshotRequest as _gitaly_GetSnapshotRequest, GetSnapshotRequest__Output as _gitaly_GetSnapshotRequest__Output } from './gitaly/GetSnapshotRequest.ts';
import type { GetSnapshotResponse as _gitaly_GetSnapshotResponse, GetSnapshotResponse__Output as _gitaly_GetSnapshotResponse__Output } from './gitaly/GetSnapshotResponse.ts';
import type { GitCommit as _gitaly_GitCommit, GitCommit__Output as _gitaly_GitCommit__Output } from './gitaly/GitCommit.ts';
import type { GlobalOptions as _gitaly_GlobalOptions, GlobalOptions__Output as _gitaly_GlobalOptions__Output } from './gitaly/GlobalOptions.ts';
import type { HasLocalBranchesRequest as _gitaly_HasLocalBranchesRequest, HasLocalBranchesRequest__Output as _gitaly_HasLocalBranchesRequest__Output } from './gitaly/HasLocalBranchesRequest.ts';
import type { HasLocalBranchesResponse as _gitaly_HasLocalBranchesResponse, HasLocalBranchesResponse__Output as _gitaly_HasLocalBranchesResponse__Output } from './gitaly/HasLocalBranchesResponse.ts';
import type { IndexError as _gitaly_IndexError, IndexError__Output as _gitaly_IndexError__Output } from './gitaly/IndexError.ts';
import type { InvalidRefFormatError as _gitaly_InvalidRefFormatError, InvalidRefFormatError__Output as _gitaly_InvalidRefFormatError__Output } from './gitaly/InvalidRefFormatError.ts';
import type { InvalidRevisionRange as _gitaly_InvalidRevisionRange, InvalidRevisionRange__Output as _gitaly_InvalidRevisionRange__Output } from './gitaly/InvalidRevisionRange.ts';
import type { LimitError as _gitaly_LimitError, LimitError__Output as _gitaly_LimitError__Output } from './gitaly/LimitError.ts';
import type { LineRange as _gitaly_LineRange, LineRange__Output as _gitaly_LineRange__Output } from './gitaly/LineRange.ts';
import type { MergeConflictError as _gitaly_MergeConflictError, MergeConflictError__Output as _gitaly_MergeConflictError__Output } from './gitaly/MergeConflictError.ts';
import type { MigrateReferenceBackendRequest as _gitaly_MigrateReferenceBackendRequest, MigrateReferenceBackendRequest__Output as _gitaly_MigrateReferenceBackendRequest__Output } from './gitaly/MigrateReferenceBackendRequest.ts';
import type { MigrateReferenceBackendResponse as _gitaly_MigrateReferenceBackendResponse, MigrateReferenceBackendResponse__Output as _gitaly_MigrateReferenceBackendResponse__Output } from './gitaly/MigrateReferenceBackendResponse.ts';
import type { NotAncestorError as _gitaly_NotAncestorError, NotAncestorError__Output as _gitaly_NotAncestorError__Output } from './gitaly/NotAncestorError.ts';
import type { ObjectFormatRequest as _gitaly_ObjectFormatRequest, ObjectFormatRequest__Output as _gitaly_ObjectFormatRequest__Output } from './gitaly/ObjectFormatRequest.ts';
import type { ObjectFormatResponse as _gitaly_ObjectFormatResponse, ObjectFormatResponse__Output as _gitaly_ObjectFormatResponse__Output } from './gitaly/ObjectFormatResponse.ts';
import type { ObjectPool as _gitaly_ObjectPool, ObjectPool__Output as _gitaly_ObjectPool__Output } from './gitaly/ObjectPool.ts';
import type { ObjectsSizeRequest as _gitaly_ObjectsSizeRequest, ObjectsSizeRequest__Output as _gitaly_ObjectsSizeRequest__Output } from './gitaly/ObjectsSizeRequest.ts';
import type { ObjectsSizeResponse as _gitaly_ObjectsSizeResponse, ObjectsSizeResponse__Output as _gitaly_ObjectsSizeResponse__Output } from './gitaly/ObjectsSizeResponse.ts';
import type { OperationMsg as _gitaly_OperationMsg, OperationMsg__Output as _gitaly_OperationMsg__Output } from './gitaly/OperationMsg.ts';
import type { OptimizeRepositoryRequest as _gitaly_OptimizeRepositoryRequest, OptimizeRepositoryRequest__Output as _gitaly_OptimizeRepositoryRequest__Output } from './gitaly/OptimizeRepositoryRequest.ts';
import type { OptimizeRepositoryResponse as _gitaly_OptimizeRepositoryResponse, OptimizeRepositoryResponse__Output as _gitaly_OptimizeRepositoryResponse__Output } from './gitaly/OptimizeRepositoryResponse.ts';
import type { PackfileNegotiationStatistics as _gitaly_PackfileNegotiationStatistics, PackfileNegotiationStatistics__Output as _gitaly_PackfileNegotiationStatistics__Output } from './gitaly/PackfileNegotiationStatistics.ts';
import type { PaginationCursor as _gitaly_PaginationCursor, PaginationCursor__Output as _gitaly_PaginationCursor__Output } from './gitaly/PaginationCursor.ts';
import type { PaginationParameter as _gitaly_PaginationParameter, PaginationParameter__Output as _gitaly_PaginationParameter__Output } from './gitaly/PaginationParameter.ts';
import type { Partition as _gitaly_Partition, Partition__Output as _gitaly_Partition__Output } from './gitaly/Partition.ts';
import type { PathError as _gitaly_PathError, PathError__Output as _gitaly_PathError__Output } from './gitaly/PathError.ts';
import type { PathNotFoundError as _gitaly_PathNotFoundError, PathNotFoundError__Output as _gitaly_PathNotFoundError__Output } from './gitaly/PathNotFoundError.ts';
import type { PruneUnreachableObjectsRequest as _gitaly_PruneUnreachableObjectsRequest, PruneUnreachableObjectsRequest__Output as _gitaly_PruneUnreachableObjectsRequest__Output } from './gitaly/PruneUnreachableObjectsRequest.ts';
import type { PruneUnreachableObjectsResponse as _gitaly_PruneUnreachableObjectsResponse, PruneUnreachableObjectsResponse__Output as _gitaly_PruneUnreachableObjectsResponse__Output } from './gitaly/PruneUnreachableObjectsResponse.ts';
import type { ReferenceExistsError as _gitaly_ReferenceExistsError, ReferenceExistsError__Output as _gitaly_ReferenceExistsError__Output } from './gitaly/ReferenceExistsError.ts';
import type { ReferenceNotFoundError as _gitaly_ReferenceNotFoundError, ReferenceNotFoundError__Output as _gitaly_ReferenceNotFoundError__Output } from './gitaly/ReferenceNotFoundError.ts';
import type { ReferenceStateMismatchError as _gitaly_ReferenceStateMismatchError, ReferenceStateMismatchError__Output as _gitaly_ReferenceStateMismatchError__Output } from './gitaly/ReferenceStateMismatchError.ts';
import type { ReferenceUpdateError as _gitaly_ReferenceUpdateError, ReferenceUpdateError__Output as _gitaly_ReferenceUpdateError__Output } from './gitaly/ReferenceUpdateError.ts';
import type { ReferencesLockedError as _gitaly_ReferencesLockedError, ReferencesLockedError__Output as _gitaly_ReferencesLockedError__Output } from './gitaly/ReferencesLockedError.ts';
import type { Remote as _gitaly_Remote, Remote__Output as _gitaly_Remote__Output } from './gitaly/Remote.ts';
import type { RemoteNotFoundError as _gitaly_RemoteNotFoundError, RemoteNotFoundError__Output as _gitaly_RemoteNotFoundError__Output } from './gitaly/RemoteNotFoundError.ts';
import type { RemoveRepositoryRequest as _gitaly_RemoveRepositoryRequest, RemoveRepositoryRequest__Output as _gitaly_RemoveRepositoryRequest__Output } from './gitaly/RemoveRepositoryRequest.ts';
import type { RemoveRepositoryResponse as _gitaly_RemoveRepositoryResponse, RemoveRepositoryResponse__Output as _gitaly_RemoveRepositoryResponse__Output } from './gitaly/RemoveRepositoryResponse.ts';
import type { ReplicateRepositoryRequest as _gitaly_ReplicateRepositoryRequest, ReplicateRepositoryRequest__Output as _gitaly_ReplicateRepositoryRequest__Output } from './gitaly/ReplicateRepositoryRequest.ts';
import type { ReplicateRepositoryResponse as _gitaly_ReplicateRepositoryResponse, ReplicateRepositoryResponse__Output as _gitaly_ReplicateRepositoryResponse__Output } from './gitaly/ReplicateRepositoryResponse.ts';
import type { Repository as _gitaly_Repository, Repository__Output as _gitaly_Repository__Output } from './gitaly/Repository.ts';
import type { RepositoryExistsRequest as _gitaly_RepositoryExistsRequest, RepositoryExistsRequest__Output as _gitaly_RepositoryExistsRequest__Output } from './gitaly/RepositoryExistsRequest.ts';
import type { RepositoryExistsResponse as _gitaly_RepositoryExistsResponse, RepositoryExistsResponse__Output as _gitaly_RepositoryExistsResponse__Output } from './gitaly/RepositoryExistsResponse.ts';
import type { RepositoryInfoRequest as _gitaly_RepositoryInfoRequest, RepositoryInfoRequest__Output as _gitaly_RepositoryInfoRequest__Output } from './gitaly/RepositoryInfoRequest.ts';
import type { RepositoryInfoResponse as _gitaly_RepositoryInfoResponse, RepositoryInfoResponse__Output as _gitaly_RepositoryInfoResponse__Output } from './gitaly/RepositoryInfoResponse.ts';
import type { RepositoryServiceClient as _gitaly_RepositoryServiceClient, RepositoryServiceDefinition as _gitaly_RepositoryServiceDefinition } from './gitaly/RepositoryService.ts';
import type { RepositorySizeRequest as _gitaly_RepositorySizeRequest, RepositorySizeRequest__Output as _gitaly_RepositorySizeRequest__Output } from './gitaly/RepositorySizeRequest.ts';
import type { RepositorySizeResponse as _gitaly_RepositorySizeResponse, RepositorySizeResponse__Output as _gitaly_RepositorySizeResponse__Output } from './gitaly/RepositorySizeResponse.ts';
import type { ResolveRevisionError as _gitaly_ResolveRevisionError, ResolveRevisionError__Output as _gitaly_ResolveRevisionError__Output } from './gitaly/ResolveRevisionError.ts';
import type { RestoreCustomHooksRequest as _gitaly_RestoreCustomHooksRequest, RestoreCustomHooksRequest__Output as _gitaly_RestoreCustomHooksRequest__Output } from './gitaly/RestoreCustomHooksRequest.ts';
import type { RestoreCustomHooksResponse as _gitaly_RestoreCustomHooksResponse, RestoreCustomHooksResponse__Output as _gitaly_RestoreCustomHooksResponse__Output } from './gitaly/RestoreCustomHooksResponse.ts';
import type { RestoreRepositoryRequest as _gitaly_RestoreRepositoryRequest, RestoreRepositoryRequest__Output as _gitaly_RestoreRepositoryRequest__Output } from './gitaly/RestoreRepositoryRequest.ts';
import type { RestoreRepositoryResponse as _gitaly_RestoreRepositoryResponse, RestoreRepositoryResponse__Output as _gitaly_RestoreRepositoryResponse__Output } from './gitaly/RestoreRepositoryResponse.ts';
import type { SearchFilesByContentRequest as _gitaly_SearchFilesByContentRequest, SearchFilesByContentRequest__Output as _gitaly_SearchFilesByContentRequest__Output } from './gitaly/SearchFilesByContentRequest.ts';
import type { SearchFilesByContentResponse as _gitaly_SearchFilesByContentResponse, SearchFilesByContentResponse__Output as _gitaly_SearchFilesByContentResponse__Output } from './gitaly/SearchFilesByContentResponse.ts';
import type { SearchFilesByNameRequest as _gitaly_SearchFilesByNameRequest, SearchFilesByNameRequest__Output as _gitaly_SearchFilesByNameRequest__Output } from './gitaly/SearchFilesByNameRequest.ts';
import type { SearchFilesByNameResponse as _gitaly_SearchFilesByNameResponse, SearchFilesByNameResponse__Output as _gitaly_SearchFilesByNameResponse__Output } from './gitaly/SearchFilesByNameResponse.ts';
import type { SetCustomHooksRequest as _gitaly_SetCustomHooksRequest, SetCustomHooksRequest__Output as _gitaly_SetCustomHooksRequest__Output } from './gitaly/SetCustomHooksRequest.ts';
import type { SetCustomHooksResponse as _gitaly_SetCustomHooksResponse, SetCustomHooksResponse__Output as _gitaly_SetCustomHooksResponse__Output } from './gitaly/SetCustomHooksResponse.ts';
import type { Tag as _gitaly_Tag, Tag__Output as _gitaly_Tag__Output } from './gitaly/Tag.ts';
import type { User as _gitaly_User, User__Output as _gitaly_User__Output } from './gitaly/User.ts';
import type { WriteRefRequest as _gitaly_WriteRefRequest, WriteRefRequest__Output as _gitaly_WriteRefRequest__Output } from './gitaly/WriteRefRequest.ts';
import type { WriteRefResponse as _gitaly_WriteRefResponse, WriteRefResponse__Output as _gitaly_WriteRefResponse__Output } from './gitaly/WriteRefResponse.ts';
import type { DescriptorProto as _google_protobuf_DescriptorProto, DescriptorProto__Output as _google_protobuf_DescriptorProto__Output } from './google/protobuf/DescriptorProto.ts';
import type { Duration as _google_protobuf_Duration, Duration__Output as _google_protobuf_Duration__Output } from './google/protobuf/Duration.ts';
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
    AccessCheckError: MessageTypeDefinition<_gitaly_AccessCheckError, _gitaly_AccessCheckError__Output>
    AmbiguousReferenceError: MessageTypeDefinition<_gitaly_AmbiguousReferenceError, _gitaly_AmbiguousReferenceError__Output>
    BackupCustomHooksRequest: MessageTypeDefinition<_gitaly_BackupCustomHooksRequest, _gitaly_BackupCustomHooksRequest__Output>
    BackupCustomHooksResponse: MessageTypeDefinition<_gitaly_BackupCustomHooksResponse, _gitaly_BackupCustomHooksResponse__Output>
    BackupRepositoryRequest: MessageTypeDefinition<_gitaly_BackupRepositoryRequest, _gitaly_BackupRepositoryRequest__Output>
    BackupRepositoryResponse: MessageTypeDefinition<_gitaly_BackupRepositoryResponse, _gitaly_BackupRepositoryResponse__Output>
    BadObjectError: MessageTypeDefinition<_gitaly_BadObjectError, _gitaly_BadObjectError__Output>
    Branch: MessageTypeDefinition<_gitaly_Branch, _gitaly_Branch__Output>
    CalculateChecksumRequest: MessageTypeDefinition<_gitaly_CalculateChecksumRequest, _gitaly_CalculateChecksumRequest__Output>
    CalculateChecksumResponse: MessageTypeDefinition<_gitaly_CalculateChecksumResponse, _gitaly_CalculateChecksumResponse__Output>
    ChangesAlreadyAppliedError: MessageTypeDefinition<_gitaly_ChangesAlreadyAppliedError, _gitaly_ChangesAlreadyAppliedError__Output>
    CommitAuthor: MessageTypeDefinition<_gitaly_CommitAuthor, _gitaly_CommitAuthor__Output>
    CommitStatInfo: MessageTypeDefinition<_gitaly_CommitStatInfo, _gitaly_CommitStatInfo__Output>
    CommitTrailer: MessageTypeDefinition<_gitaly_CommitTrailer, _gitaly_CommitTrailer__Output>
    CreateBundleFromRefListRequest: MessageTypeDefinition<_gitaly_CreateBundleFromRefListRequest, _gitaly_CreateBundleFromRefListRequest__Output>
    CreateBundleFromRefListResponse: MessageTypeDefinition<_gitaly_CreateBundleFromRefListResponse, _gitaly_CreateBundleFromRefListResponse__Output>
    CreateBundleRequest: MessageTypeDefinition<_gitaly_CreateBundleRequest, _gitaly_CreateBundleRequest__Output>
    CreateBundleResponse: MessageTypeDefinition<_gitaly_CreateBundleResponse, _gitaly_CreateBundleResponse__Output>
    CreateForkRequest: MessageTypeDefinition<_gitaly_CreateForkRequest, _gitaly_CreateForkRequest__Output>
    CreateForkResponse: MessageTypeDefinition<_gitaly_CreateForkResponse, _gitaly_CreateForkResponse__Output>
    CreateRepositoryFromBundleRequest: MessageTypeDefinition<_gitaly_CreateRepositoryFromBundleRequest, _gitaly_CreateRepositoryFromBundleRequest__Output>
    CreateRepositoryFromBundleResponse: MessageTypeDefinition<_gitaly_CreateRepositoryFromBundleResponse, _gitaly_CreateRepositoryFromBundleResponse__Output>
    CreateRepositoryFromSnapshotRequest: MessageTypeDefinition<_gitaly_CreateRepositoryFromSnapshotRequest, _gitaly_CreateRepositoryFromSnapshotRequest__Output>
    CreateRepositoryFromSnapshotResponse: MessageTypeDefinition<_gitaly_CreateRepositoryFromSnapshotResponse, _gitaly_CreateRepositoryFromSnapshotResponse__Output>
    CreateRepositoryFromURLError: MessageTypeDefinition<_gitaly_CreateRepositoryFromURLError, _gitaly_CreateRepositoryFromURLError__Output>
    CreateRepositoryFromURLRequest: MessageTypeDefinition<_gitaly_CreateRepositoryFromURLRequest, _gitaly_CreateRepositoryFromURLRequest__Output>
    CreateRepositoryFromURLResponse: MessageTypeDefinition<_gitaly_CreateRepositoryFromURLResponse, _gitaly_CreateRepositoryFromURLResponse__Output>
    CreateRepositoryRequest: MessageTypeDefinition<_gitaly_CreateRepositoryRequest, _gitaly_CreateRepositoryRequest__Output>
    CreateRepositoryResponse: MessageTypeDefinition<_gitaly_CreateRepositoryResponse, _gitaly_CreateRepositoryResponse__Output>
    CustomHookError: MessageTypeDefinition<_gitaly_CustomHookError, _gitaly_CustomHookError__Output>
    ExitStatus: MessageTypeDefinition<_gitaly_ExitStatus, _gitaly_ExitStatus__Output>
    FastExportRequest: MessageTypeDefinition<_gitaly_FastExportRequest, _gitaly_FastExportRequest__Output>
    FastExportResponse: MessageTypeDefinition<_gitaly_FastExportResponse, _gitaly_FastExportResponse__Output>
    FetchBundleRequest: MessageTypeDefinition<_gitaly_FetchBundleRequest, _gitaly_FetchBundleRequest__Output>
    FetchBundleResponse: MessageTypeDefinition<_gitaly_FetchBundleResponse, _gitaly_FetchBundleResponse__Output>
    FetchRemoteRequest: MessageTypeDefinition<_gitaly_FetchRemoteRequest, _gitaly_FetchRemoteRequest__Output>
    FetchRemoteResponse: MessageTypeDefinition<_gitaly_FetchRemoteResponse, _gitaly_FetchRemoteResponse__Output>
    FetchSourceBranchRequest: MessageTypeDefinition<_gitaly_FetchSourceBranchRequest, _gitaly_FetchSourceBranchRequest__Output>
    FetchSourceBranchResponse: MessageTypeDefinition<_gitaly_FetchSourceBranchResponse, _gitaly_FetchSourceBranchResponse__Output>
    FindLicenseRequest: MessageTypeDefinition<_gitaly_FindLicenseRequest, _gitaly_FindLicenseRequest__Output>
    FindLicenseResponse: MessageTypeDefinition<_gitaly_FindLicenseResponse, _gitaly_FindLicenseResponse__Output>
    FindMergeBaseRequest: MessageTypeDefinition<_gitaly_FindMergeBaseRequest, _gitaly_FindMergeBaseRequest__Output>
    FindMergeBaseResponse: MessageTypeDefinition<_gitaly_FindMergeBaseResponse, _gitaly_FindMergeBaseResponse__Output>
    FsckRequest: MessageTypeDefinition<_gitaly_FsckRequest, _gitaly_FsckRequest__Output>
    FsckResponse: MessageTypeDefinition<_gitaly_FsckResponse, _gitaly_FsckResponse__Output>
    GenerateBundleURIRequest: MessageTypeDefinition<_gitaly_GenerateBundleURIRequest, _gitaly_GenerateBundleURIRequest__Output>
    GenerateBundleURIResponse: MessageTypeDefinition<_gitaly_GenerateBundleURIResponse, _gitaly_GenerateBundleURIResponse__Output>
    GetArchiveError: MessageTypeDefinition<_gitaly_GetArchiveError, _gitaly_GetArchiveError__Output>
    GetArchiveRequest: MessageTypeDefinition<_gitaly_GetArchiveRequest, _gitaly_GetArchiveRequest__Output>
    GetArchiveResponse: MessageTypeDefinition<_gitaly_GetArchiveResponse, _gitaly_GetArchiveResponse__Output>
    GetConfigRequest: MessageTypeDefinition<_gitaly_GetConfigRequest, _gitaly_GetConfigRequest__Output>
    GetConfigResponse: MessageTypeDefinition<_gitaly_GetConfigResponse, _gitaly_GetConfigResponse__Output>
    GetCustomHooksRequest: MessageTypeDefinition<_gitaly_GetCustomHooksRequest, _gitaly_GetCustomHooksRequest__Output>
    GetCustomHooksResponse: MessageTypeDefinition<_gitaly_GetCustomHooksResponse, _gitaly_GetCustomHooksResponse__Output>
    GetFileAttributesRequest: MessageTypeDefinition<_gitaly_GetFileAttributesRequest, _gitaly_GetFileAttributesRequest__Output>
    GetFileAttributesResponse: MessageTypeDefinition<_gitaly_GetFileAttributesResponse, _gitaly_GetFileAttributesResponse__Output>
    GetInfoAttributesRequest: MessageTypeDefinition<_gitaly_GetInfoAttributesRequest, _gitaly_GetInfoAttributesRequest__Output>
    GetInfoAttributesResponse: MessageTypeDefinition<_gitaly_GetInfoAttributesResponse, _gitaly_GetInfoAttributesResponse__Output>
    GetObjectDirectorySizeRequest: MessageTypeDefinition<_gitaly_GetObjectDirectorySizeRequest, _gitaly_GetObjectDirectorySizeRequest__Output>
    GetObjectDirectorySizeResponse: MessageTypeDefinition<_gitaly_GetObjectDirectorySizeResponse, _gitaly_GetObjectDirectorySizeResponse__Output>
    GetRawChangesRequest: MessageTypeDefinition<_gitaly_GetRawChangesRequest, _gitaly_GetRawChangesRequest__Output>
    GetRawChangesResponse: MessageTypeDefinition<_gitaly_GetRawChangesResponse, _gitaly_GetRawChangesResponse__Output>
    GetSnapshotRequest: MessageTypeDefinition<_gitaly_GetSnapshotRequest, _gitaly_GetSnapshotRequest__Output>
    GetSnapshotResponse: MessageTypeDefinition<_gitaly_GetSnapshotResponse, _gitaly_GetSnapshotResponse__Output>
    GitCommit: MessageTypeDefinition<_gitaly_GitCommit, _gitaly_GitCommit__Output>
    GlobalOptions: MessageTypeDefinition<_gitaly_GlobalOptions, _gitaly_GlobalOptions__Output>
    HasLocalBranchesRequest: MessageTypeDefinition<_gitaly_HasLocalBranchesRequest, _gitaly_HasLocalBranchesRequest__Output>
    HasLocalBranchesResponse: MessageTypeDefinition<_gitaly_HasLocalBranchesResponse, _gitaly_HasLocalBranchesResponse__Output>
    IndexError: MessageTypeDefinition<_gitaly_IndexError, _gitaly_IndexError__Output>
    InvalidRefFormatError: MessageTypeDefinition<_gitaly_InvalidRefFormatError, _gitaly_InvalidRefFormatError__Output>
    InvalidRevisionRange: MessageTypeDefinition<_gitaly_InvalidRevisionRange, _gitaly_InvalidRevisionRange__Output>
    LimitError: MessageTypeDefinition<_gitaly_LimitError, _gitaly_LimitError__Output>
    LineRange: MessageTypeDefinition<_gitaly_LineRange, _gitaly_LineRange__Output>
    MergeConflictError: MessageTypeDefinition<_gitaly_MergeConflictError, _gitaly_MergeConflictError__Output>
    MigrateReferenceBackendRequest: MessageTypeDefinition<_gitaly_MigrateReferenceBackendRequest, _gitaly_MigrateReferenceBackendRequest__Output>
    MigrateReferenceBackendResponse: MessageTypeDefinition<_gitaly_MigrateReferenceBackendResponse, _gitaly_MigrateReferenceBackendResponse__Output>
    NotAncestorError: MessageTypeDefinition<_gitaly_NotAncestorError, _gitaly_NotAncestorError__Output>
    ObjectFormat: EnumTypeDefinition
    ObjectFormatRequest: MessageTypeDefinition<_gitaly_ObjectFormatRequest, _gitaly_ObjectFormatRequest__Output>
    ObjectFormatResponse: MessageTypeDefinition<_gitaly_ObjectFormatResponse, _gitaly_ObjectFormatResponse__Output>
    ObjectPool: MessageTypeDefinition<_gitaly_ObjectPool, _gitaly_ObjectPool__Output>
    ObjectType: EnumTypeDefinition
    ObjectsSizeRequest: MessageTypeDefinition<_gitaly_ObjectsSizeRequest, _gitaly_ObjectsSizeRequest__Output>
    ObjectsSizeResponse: MessageTypeDefinition<_gitaly_ObjectsSizeResponse, _gitaly_ObjectsSizeResponse__Output>
    OperationMsg: MessageTypeDefinition<_gitaly_OperationMsg, _gitaly_OperationMsg__Output>
    OptimizeRepositoryRequest: MessageTypeDefinition<_gitaly_OptimizeRepositoryRequest, _gitaly_OptimizeRepositoryRequest__Output>
    OptimizeRepositoryResponse: MessageTypeDefinition<_gitaly_OptimizeRepositoryResponse, _gitaly_OptimizeRepositoryResponse__Output>
    PackfileNegotiationStatistics: MessageTypeDefinition<_gitaly_PackfileNegotiationStatistics, _gitaly_PackfileNegotiationStatistics__Output>
    PaginationCursor: MessageTypeDefinition<_gitaly_PaginationCursor, _gitaly_PaginationCursor__Output>
    PaginationParameter: MessageTypeDefinition<_gitaly_PaginationParameter, _gitaly_PaginationParameter__Output>
    Partition: MessageTypeDefinition<_gitaly_Partition, _gitaly_Partition__Output>
    PathError: MessageTypeDefinition<_gitaly_PathError, _gitaly_PathError__Output>
    PathNotFoundError: MessageTypeDefinition<_gitaly_PathNotFoundError, _gitaly_PathNotFoundError__Output>
    PruneUnreachableObjectsRequest: MessageTypeDefinition<_gitaly_PruneUnreachableObjectsRequest, _gitaly_PruneUnreachableObjectsRequest__Output>
    PruneUnreachableObjectsResponse: MessageTypeDefinition<_gitaly_PruneUnreachableObjectsResponse, _gitaly_PruneUnreachableObjectsResponse__Output>
    ReferenceBackend: EnumTypeDefinition
    ReferenceExistsError: MessageTypeDefinition<_gitaly_ReferenceExistsError, _gitaly_ReferenceExistsError__Output>
    ReferenceNotFoundError: MessageTypeDefinition<_gitaly_ReferenceNotFoundError, _gitaly_ReferenceNotFoundError__Output>
    ReferenceStateMismatchError: MessageTypeDefinition<_gitaly_ReferenceStateMismatchError, _gitaly_ReferenceStateMismatchError__Output>
    ReferenceUpdateError: MessageTypeDefinition<_gitaly_ReferenceUpdateError, _gitaly_ReferenceUpdateError__Output>
    ReferencesLockedError: MessageTypeDefinition<_gitaly_ReferencesLockedError, _gitaly_ReferencesLockedError__Output>
    Remote: MessageTypeDefinition<_gitaly_Remote, _gitaly_Remote__Output>
    RemoteNotFoundError: MessageTypeDefinition<_gitaly_RemoteNotFoundError, _gitaly_RemoteNotFoundError__Output>
    RemoveRepositoryRequest: MessageTypeDefinition<_gitaly_RemoveRepositoryRequest, _gitaly_RemoveRepositoryRequest__Output>
    RemoveRepositoryResponse: MessageTypeDefinition<_gitaly_RemoveRepositoryResponse, _gitaly_RemoveRepositoryResponse__Output>
    ReplicateRepositoryRequest: MessageTypeDefinition<_gitaly_ReplicateRepositoryRequest, _gitaly_ReplicateRepositoryRequest__Output>
    ReplicateRepositoryResponse: MessageTypeDefinition<_gitaly_ReplicateRepositoryResponse, _gitaly_ReplicateRepositoryResponse__Output>
    Repository: MessageTypeDefinition<_gitaly_Repository, _gitaly_Repository__Output>
    RepositoryExistsRequest: MessageTypeDefinition<_gitaly_RepositoryExistsRequest, _gitaly_RepositoryExistsRequest__Output>
    RepositoryExistsResponse: MessageTypeDefinition<_gitaly_RepositoryExistsResponse, _gitaly_RepositoryExistsResponse__Output>
    RepositoryInfoRequest: MessageTypeDefinition<_gitaly_RepositoryInfoRequest, _gitaly_RepositoryInfoRequest__Output>
    RepositoryInfoResponse: MessageTypeDefinition<_gitaly_RepositoryInfoResponse, _gitaly_RepositoryInfoResponse__Output>
    RepositoryService: SubtypeConstructor<typeof grpc.Client, _gitaly_RepositoryServiceClient> & { service: _gitaly_RepositoryServiceDefinition }
    RepositorySizeRequest: MessageTypeDefinition<_gitaly_RepositorySizeRequest, _gitaly_RepositorySizeRequest__Output>
    RepositorySizeResponse: MessageTypeDefinition<_gitaly_RepositorySizeResponse, _gitaly_RepositorySizeResponse__Output>
    ResolveRevisionError: MessageTypeDefinition<_gitaly_ResolveRevisionError, _gitaly_ResolveRevisionError__Output>
    RestoreCustomHooksRequest: MessageTypeDefinition<_gitaly_RestoreCustomHooksRequest, _gitaly_RestoreCustomHooksRequest__Output>
    RestoreCustomHooksResponse: MessageTypeDefinition<_gitaly_RestoreCustomHooksResponse, _gitaly_RestoreCustomHooksResponse__Output>
    RestoreRepositoryRequest: MessageTypeDefinition<_gitaly_RestoreRepositoryRequest, _gitaly_RestoreRepositoryRequest__Output>
    RestoreRepositoryResponse: MessageTypeDefinition<_gitaly_RestoreRepositoryResponse, _gitaly_RestoreRepositoryResponse__Output>
    SearchFilesByContentRequest: MessageTypeDefinition<_gitaly_SearchFilesByContentRequest, _gitaly_SearchFilesByContentRequest__Output>
    SearchFilesByContentResponse: MessageTypeDefinition<_gitaly_SearchFilesByContentResponse, _gitaly_SearchFilesByContentResponse__Output>
    SearchFilesByNameRequest: MessageTypeDefinition<_gitaly_SearchFilesByNameRequest, _gitaly_SearchFilesByNameRequest__Output>
    SearchFilesByNameResponse: MessageTypeDefinition<_gitaly_SearchFilesByNameResponse, _gitaly_SearchFilesByNameResponse__Output>
    SetCustomHooksRequest: MessageTypeDefinition<_gitaly_SetCustomHooksRequest, _gitaly_SetCustomHooksRequest__Output>
    SetCustomHooksResponse: MessageTypeDefinition<_gitaly_SetCustomHooksResponse, _gitaly_SetCustomHooksResponse__Output>
    SignatureType: EnumTypeDefinition
    SortDirection: EnumTypeDefinition
    Tag: MessageTypeDefinition<_gitaly_Tag, _gitaly_Tag__Output>
    User: MessageTypeDefinition<_gitaly_User, _gitaly_User__Output>
    WriteRefRequest: MessageTypeDefinition<_gitaly_WriteRefRequest, _gitaly_WriteRefRequest__Output>
    WriteRefResponse: MessageTypeDefinition<_gitaly_WriteRefResponse, _gitaly_WriteRefResponse__Output>
  }
  google: {
    protobuf: {
      DescriptorProto: MessageTypeDefinition<_google_protobuf_DescriptorProto, _google_protobuf_DescriptorProto__Output>
      Duration: MessageTypeDefinition<_google_protobuf_Duration, _google_protobuf_Duration__Output>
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

