import type * as grpc from '@grpc/grpc-js';
import type { EnumTypeDefinition, MessageTypeDefinition } from '@grpc/proto-loader';

import type { AccessCheckError as _gitaly_AccessCheckError, AccessCheckError__Output as _gitaly_AccessCheckError__Output } from './gitaly/AccessCheckError.ts';
import type { AmbiguousReferenceError as _gitaly_AmbiguousReferenceError, AmbiguousReferenceError__Output as _gitaly_AmbiguousReferenceError__Output } from './gitaly/AmbiguousReferenceError.ts';
import type { BadObjectError as _gitaly_BadObjectError, BadObjectError__Output as _gitaly_BadObjectError__Output } from './gitaly/BadObjectError.ts';
import type { Branch as _gitaly_Branch, Branch__Output as _gitaly_Branch__Output } from './gitaly/Branch.ts';
import type { ChangesAlreadyAppliedError as _gitaly_ChangesAlreadyAppliedError, ChangesAlreadyAppliedError__Output as _gitaly_ChangesAlreadyAppliedError__Output } from './gitaly/ChangesAlreadyAppliedError.ts';
import type { CommitAuthor as _gitaly_CommitAuthor, CommitAuthor__Output as _gitaly_CommitAuthor__Output } from './gitaly/CommitAuthor.ts';
import type { CommitStatInfo as _gitaly_CommitStatInfo, CommitStatInfo__Output as _gitaly_CommitStatInfo__Output } from './gitaly/CommitStatInfo.ts';
import type { CommitTrailer as _gitaly_CommitTrailer, CommitTrailer__Output as _gitaly_CommitTrailer__Output } from './gitaly/CommitTrailer.ts';
import type { CustomHookError as _gitaly_CustomHookError, CustomHookError__Output as _gitaly_CustomHookError__Output } from './gitaly/CustomHookError.ts';
import type { DeleteRefsError as _gitaly_DeleteRefsError, DeleteRefsError__Output as _gitaly_DeleteRefsError__Output } from './gitaly/DeleteRefsError.ts';
import type { DeleteRefsRequest as _gitaly_DeleteRefsRequest, DeleteRefsRequest__Output as _gitaly_DeleteRefsRequest__Output } from './gitaly/DeleteRefsRequest.ts';
import type { DeleteRefsResponse as _gitaly_DeleteRefsResponse, DeleteRefsResponse__Output as _gitaly_DeleteRefsResponse__Output } from './gitaly/DeleteRefsResponse.ts';
import type { ExitStatus as _gitaly_ExitStatus, ExitStatus__Output as _gitaly_ExitStatus__Output } from './gitaly/ExitStatus.ts';
import type { FindAllBranchesRequest as _gitaly_FindAllBranchesRequest, FindAllBranchesRequest__Output as _gitaly_FindAllBranchesRequest__Output } from './gitaly/FindAllBranchesRequest.ts';
import type { FindAllBranchesResponse as _gitaly_FindAllBranchesResponse, FindAllBranchesResponse__Output as _gitaly_FindAllBranchesResponse__Output } from './gitaly/FindAllBranchesResponse.ts';
import type { FindAllRemoteBranchesRequest as _gitaly_FindAllRemoteBranchesRequest, FindAllRemoteBranchesRequest__Output as _gitaly_FindAllRemoteBranchesRequest__Output } from './gitaly/FindAllRemoteBranchesRequest.ts';
import type { FindAllRemoteBranchesResponse as _gitaly_FindAllRemoteBranchesResponse, FindAllRemoteBranchesResponse__Output as _gitaly_FindAllRemoteBranchesResponse__Output } from './gitaly/FindAllRemoteBranchesResponse.ts';
import type { FindAllTagsRequest as _gitaly_FindAllTagsRequest, FindAllTagsRequest__Output as _gitaly_FindAllTagsRequest__Output } from './gitaly/FindAllTagsRequest.ts';
import type { FindAllTagsResponse as _gitaly_FindAllTagsResponse, FindAllTagsResponse__Output as _gitaly_FindAllTagsResponse__Output } from './gitaly/FindAllTagsResponse.ts';
import type { FindBranchRequest as _gitaly_FindBranchRequest, FindBranchRequest__Output as _gitaly_FindBranchRequest__Output } from './gitaly/FindBranchRequest.ts';
import type { FindBranchResponse as _gitaly_FindBranchResponse, FindBranchResponse__Output as _gitaly_FindBranchResponse__Output } from './gitaly/FindBranchResponse.ts';
import type { FindDefaultBranchNameRequest as _gitaly_FindDefaultBranchNameRequest, FindDefaultBranchNameRequest__Output as _gitaly_FindDefaultBranchNameRequest__Output } from './gitaly/FindDefaultBranchNameRequest.ts';
import type { FindDefaultBranchNameResponse as _gitaly_FindDefaultBranchNameResponse, FindDefaultBranchNameResponse__Output as _gitaly_FindDefaultBranchNameResponse__Output } from './gitaly/FindDefaultBranchNameResponse.ts';
import type { FindLocalBranchesRequest as _gitaly_FindLocalBranchesRequest, FindLocalBranchesRequest__Output as _gitaly_FindLocalBranchesRequest__Output } from './gitaly/FindLocalBranchesRequest.ts';
import type { FindLocalBranchesResponse as _gitaly_FindLocalBranchesResponse, FindLocalBranchesResponse__Output as _gitaly_FindLocalBranchesResponse__Output } from './gitaly/FindLocalBranchesResponse.ts';
import type { FindRefsByOIDRequest as _gitaly_FindRefsByOIDRequest, FindRefsByOIDRequest__Output as _gitaly_FindRefsByOIDRequest__Output } from './gitaly/FindRefsByOIDRequest.ts';
import type { FindRefsByOIDResponse as _gitaly_FindRefsByOIDResponse, FindRefsByOIDResponse__Output as _gitaly_FindRefsByOIDResponse__Output } from './gitaly/FindRefsByOIDResponse.ts';
import type { FindTagError as _gitaly_FindTagError, FindTagError__Output as _gitaly_FindTagError__Output } from './gitaly/FindTagError.ts';
import type { FindTagRequest as _gitaly_FindTagRequest, FindTagRequest__Output as _gitaly_FindTagRequest__Output } from './gitaly/FindTagRequest.ts';
import type { FindTagResponse as _gitaly_FindTagResponse, FindTagResponse__Output as _gitaly_FindTagResponse__Output } from './gitaly/FindTagResponse.ts';
import type { GetTagMessagesRequest as _gitaly_GetTagMessagesRequest, GetTagMessagesRequest__Output as _gitaly_GetTagMessagesRequest__Output } from './gitaly/GetTagMessagesRequest.ts';
import type { GetTagMessagesResponse as _gitaly_GetTagMessagesResponse, GetTagMessagesResponse__Output as _gitaly_GetTagMessagesResponse__Output } from './gitaly/GetTagMessagesResponse.ts';
import type { GetTagSignaturesRequest as _gitaly_GetTagSignaturesRequest, GetTagSignaturesRequest__Output as _gitaly_GetTagSignaturesRequest__Output } from './gitaly/GetTagSignaturesRequest.ts';
import type { GetTagSignaturesResponse as _gitaly_GetTagSignaturesResponse, GetTagSignaturesResponse__Output as _gitaly_GetTagSignaturesResponse__Output } from './gitaly/GetTagSignaturesResponse.ts';
import type { GitCommit as _gitaly_GitCommit, GitCommit__Output as _gitaly_GitCommit__Output } from './gitaly/GitCommit.ts';
import type { GlobalOptions as _gitaly_GlobalOptions, GlobalOptions__Output as _gitaly_GlobalOptions__Output } from './gitaly/GlobalOptions.ts';
import type { IndexError as _gitaly_IndexError, IndexError__Output as _gitaly_IndexError__Output } from './gitaly/IndexError.ts';
import type { InvalidRefFormatError as _gitaly_InvalidRefFormatError, InvalidRefFormatError__Output as _gitaly_InvalidRefFormatError__Output } from './gitaly/InvalidRefFormatError.ts';
import type { InvalidRevisionRange as _gitaly_InvalidRevisionRange, InvalidRevisionRange__Output as _gitaly_InvalidRevisionRange__Output } from './gitaly/InvalidRevisionRange.ts';
import type { LimitError as _gitaly_LimitError, LimitError__Output as _gitaly_LimitError__Output } from './gitaly/LimitError.ts';
import type { LineRange as _gitaly_LineRange, LineRange__Output as _gitaly_LineRange__Output } from './gitaly/LineRange.ts';
import type { ListBranchNamesContainingCommitRequest as _gitaly_ListBranchNamesContainingCommitRequest, ListBranchNamesContainingCommitRequest__Output as _gitaly_ListBranchNamesContainingCommitRequest__Output } from './gitaly/ListBranchNamesContainingCommitRequest.ts';
import type { ListBranchNamesContainingCommitResponse as _gitaly_ListBranchNamesContainingCommitResponse, ListBranchNamesContainingCommitResponse__Output as _gitaly_ListBranchNamesContainingCommitResponse__Output } from './gitaly/ListBranchNamesContainingCommitResponse.ts';
import type { ListRefsRequest as _gitaly_ListRefsRequest, ListRefsRequest__Output as _gitaly_ListRefsRequest__Output } from './gitaly/ListRefsRequest.ts';
import type { ListRefsResponse as _gitaly_ListRefsResponse, ListRefsResponse__Output as _gitaly_ListRefsResponse__Output } from './gitaly/ListRefsResponse.ts';
import type { ListTagNamesContainingCommitRequest as _gitaly_ListTagNamesContainingCommitRequest, ListTagNamesContainingCommitRequest__Output as _gitaly_ListTagNamesContainingCommitRequest__Output } from './gitaly/ListTagNamesContainingCommitRequest.ts';
import type { ListTagNamesContainingCommitResponse as _gitaly_ListTagNamesContainingCommitResponse, ListTagNamesContainingCommitResponse__Output as _gitaly_ListTagNamesContainingCommitResponse__Output } from './gitaly/ListTagNamesContainingCommitResponse.ts';
import type { MergeConflictError as _gitaly_MergeConflictError, MergeConflictError__Output as _gitaly_MergeConflictError__Output } from './gitaly/MergeConflictError.ts';
import type { NotAncestorError as _gitaly_NotAncestorError, NotAncestorError__Output as _gitaly_NotAncestorError__Output } from './gitaly/NotAncestorError.ts';
import type { ObjectPool as _gitaly_ObjectPool, ObjectPool__Output as _gitaly_ObjectPool__Output } from './gitaly/ObjectPool.ts';
import type { OperationMsg as _gitaly_OperationMsg, OperationMsg__Output as _gitaly_OperationMsg__Output } from './gitaly/OperationMsg.ts';
import type { PackfileNegotiationStatistics as _gitaly_PackfileNegotiationStatistics, PackfileNegotiationStatistics__Output as _gitaly_PackfileNegotiationStatistics__Output } from './gitaly/PackfileNegotiationStatistics.ts';
import type { PaginationCursor as _gitaly_PaginationCursor, PaginationCursor__Output as _gitaly_PaginationCursor__Output } from './gitaly/PaginationCursor.ts';
import type { PaginationParameter as _gitaly_PaginationParameter, PaginationParameter__Output as _gitaly_PaginationParameter__Output } from './gitaly/PaginationParameter.ts';
import type { Partition as _gitaly_Partition, Partition__Output as _gitaly_Partition__Output } from './gitaly/Partition.ts';
import type { PathError as _gitaly_PathError, PathError__Output as _gitaly_PathError__Output } from './gitaly/PathError.ts';
import type { PathNotFoundError as _gitaly_PathNotFoundError, PathNotFoundError__Output as _gitaly_PathNotFoundError__Output } from './gitaly/PathNotFoundError.ts';
import type { RefExistsRequest as _gitaly_RefExistsRequest, RefExistsRequest__Output as _gitaly_RefExistsRequest__Output } from './gitaly/RefExistsRequest.ts';
import type { RefExistsResponse as _gitaly_RefExistsResponse, RefExistsResponse__Output as _gitaly_RefExistsResponse__Output } from './gitaly/RefExistsResponse.ts';
import type { RefServiceClient as _gitaly_RefServiceClient, RefServiceDefinition as _gitaly_RefServiceDefinition } from './gitaly/RefService.ts';
import type { ReferenceExistsError as _gitaly_ReferenceExistsError, ReferenceExistsError__Output as _gitaly_ReferenceExistsError__Output } from './gitaly/ReferenceExistsError.ts';
import type { ReferenceNotFoundError as _gitaly_ReferenceNotFoundError, ReferenceNotFoundError__Output as _gitaly_ReferenceNotFoundError__Output } from './gitaly/ReferenceNotFoundError.ts';
import type { ReferenceStateMismatchError as _gitaly_ReferenceStateMismatchError, ReferenceStateMismatchError__Output as _gitaly_ReferenceStateMismatchError__Output } from './gitaly/ReferenceStateMismatchError.ts';
import type { ReferenceUpdateError as _gitaly_ReferenceUpdateError, ReferenceUpdateError__Output as _gitaly_ReferenceUpdateError__Output } from './gitaly/ReferenceUpdateError.ts';
import type { ReferencesLockedError as _gitaly_ReferencesLockedError, ReferencesLockedError__Output as _gitaly_ReferencesLockedError__Output } from './gitaly/ReferencesLockedError.ts';
import type { RemoteNotFoundError as _gitaly_RemoteNotFoundError, RemoteNotFoundError__Output as _gitaly_RemoteNotFoundError__Output } from './gitaly/RemoteNotFoundError.ts';
import type { Repository as _gitaly_Repository, Repository__Output as _gitaly_Repository__Output } from './gitaly/Repository.ts';
import type { ResolveRevisionError as _gitaly_ResolveRevisionError, ResolveRevisionError__Output as _gitaly_ResolveRevisionError__Output } from './gitaly/ResolveRevisionError.ts';
import type { Tag as _gitaly_Tag, Tag__Output as _gitaly_Tag__Output } from './gitaly/Tag.ts';
import type { UpdateReferencesError as _gitaly_UpdateReferencesError, UpdateReferencesError__Output as _gitaly_UpdateReferencesError__Output } from './gitaly/UpdateReferencesError.ts';
import type { UpdateReferencesRequest as _gitaly_UpdateReferencesRequest, UpdateReferencesRequest__Output as _gitaly_UpdateReferencesRequest__Output } from './gitaly/UpdateReferencesRequest.ts';
import type { UpdateReferencesResponse as _gitaly_UpdateReferencesResponse, UpdateReferencesResponse__Output as _gitaly_UpdateReferencesResponse__Output } from './gitaly/UpdateReferencesResponse.ts';
import type { User as _gitaly_User, User__Output as _gitaly_User__Output } from './gitaly/User.ts';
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
    BadObjectError: MessageTypeDefinition<_gitaly_BadObjectError, _gitaly_BadObjectError__Output>
    Branch: MessageTypeDefinition<_gitaly_Branch, _gitaly_Branch__Output>
    ChangesAlreadyAppliedError: MessageTypeDefinition<_gitaly_ChangesAlreadyAppliedError, _gitaly_ChangesAlreadyAppliedError__Output>
    CommitAuthor: MessageTypeDefinition<_gitaly_CommitAuthor, _gitaly_CommitAuthor__Output>
    CommitStatInfo: MessageTypeDefinition<_gitaly_CommitStatInfo, _gitaly_CommitStatInfo__Output>
    CommitTrailer: MessageTypeDefinition<_gitaly_CommitTrailer, _gitaly_CommitTrailer__Output>
    CustomHookError: MessageTypeDefinition<_gitaly_CustomHookError, _gitaly_CustomHookError__Output>
    DeleteRefsError: MessageTypeDefinition<_gitaly_DeleteRefsError, _gitaly_DeleteRefsError__Output>
    DeleteRefsRequest: MessageTypeDefinition<_gitaly_DeleteRefsRequest, _gitaly_DeleteRefsRequest__Output>
    DeleteRefsResponse: MessageTypeDefinition<_gitaly_DeleteRefsResponse, _gitaly_DeleteRefsResponse__Output>
    ExitStatus: MessageTypeDefinition<_gitaly_ExitStatus, _gitaly_ExitStatus__Output>
    FindAllBranchesRequest: MessageTypeDefinition<_gitaly_FindAllBranchesRequest, _gitaly_FindAllBranchesRequest__Output>
    FindAllBranchesResponse: MessageTypeDefinition<_gitaly_FindAllBranchesResponse, _gitaly_FindAllBranchesResponse__Output>
    FindAllRemoteBranchesRequest: MessageTypeDefinition<_gitaly_FindAllRemoteBranchesRequest, _gitaly_FindAllRemoteBranchesRequest__Output>
    FindAllRemoteBranchesResponse: MessageTypeDefinition<_gitaly_FindAllRemoteBranchesResponse, _gitaly_FindAllRemoteBranchesResponse__Output>
    FindAllTagsRequest: MessageTypeDefinition<_gitaly_FindAllTagsRequest, _gitaly_FindAllTagsRequest__Output>
    FindAllTagsResponse: MessageTypeDefinition<_gitaly_FindAllTagsResponse, _gitaly_FindAllTagsResponse__Output>
    FindBranchRequest: MessageTypeDefinition<_gitaly_FindBranchRequest, _gitaly_FindBranchRequest__Output>
    FindBranchResponse: MessageTypeDefinition<_gitaly_FindBranchResponse, _gitaly_FindBranchResponse__Output>
    FindDefaultBranchNameRequest: MessageTypeDefinition<_gitaly_FindDefaultBranchNameRequest, _gitaly_FindDefaultBranchNameRequest__Output>
    FindDefaultBranchNameResponse: MessageTypeDefinition<_gitaly_FindDefaultBranchNameResponse, _gitaly_FindDefaultBranchNameResponse__Output>
    FindLocalBranchesRequest: MessageTypeDefinition<_gitaly_FindLocalBranchesRequest, _gitaly_FindLocalBranchesRequest__Output>
    FindLocalBranchesResponse: MessageTypeDefinition<_gitaly_FindLocalBranchesResponse, _gitaly_FindLocalBranchesResponse__Output>
    FindRefsByOIDRequest: MessageTypeDefinition<_gitaly_FindRefsByOIDRequest, _gitaly_FindRefsByOIDRequest__Output>
    FindRefsByOIDResponse: MessageTypeDefinition<_gitaly_FindRefsByOIDResponse, _gitaly_FindRefsByOIDResponse__Output>
    FindTagError: MessageTypeDefinition<_gitaly_FindTagError, _gitaly_FindTagError__Output>
    FindTagRequest: MessageTypeDefinition<_gitaly_FindTagRequest, _gitaly_FindTagRequest__Output>
    FindTagResponse: MessageTypeDefinition<_gitaly_FindTagResponse, _gitaly_FindTagResponse__Output>
    GetTagMessagesRequest: MessageTypeDefinition<_gitaly_GetTagMessagesRequest, _gitaly_GetTagMessagesRequest__Output>
    GetTagMessagesResponse: MessageTypeDefinition<_gitaly_GetTagMessagesResponse, _gitaly_GetTagMessagesResponse__Output>
    GetTagSignaturesRequest: MessageTypeDefinition<_gitaly_GetTagSignaturesRequest, _gitaly_GetTagSignaturesRequest__Output>
    GetTagSignaturesResponse: MessageTypeDefinition<_gitaly_GetTagSignaturesResponse, _gitaly_GetTagSignaturesResponse__Output>
    GitCommit: MessageTypeDefinition<_gitaly_GitCommit, _gitaly_GitCommit__Output>
    GlobalOptions: MessageTypeDefinition<_gitaly_GlobalOptions, _gitaly_GlobalOptions__Output>
    IndexError: MessageTypeDefinition<_gitaly_IndexError, _gitaly_IndexError__Output>
    InvalidRefFormatError: MessageTypeDefinition<_gitaly_InvalidRefFormatError, _gitaly_InvalidRefFormatError__Output>
    InvalidRevisionRange: MessageTypeDefinition<_gitaly_InvalidRevisionRange, _gitaly_InvalidRevisionRange__Output>
    LimitError: MessageTypeDefinition<_gitaly_LimitError, _gitaly_LimitError__Output>
    LineRange: MessageTypeDefinition<_gitaly_LineRange, _gitaly_LineRange__Output>
    ListBranchNamesContainingCommitRequest: MessageTypeDefinition<_gitaly_ListBranchNamesContainingCommitRequest, _gitaly_ListBranchNamesContainingCommitRequest__Output>
    ListBranchNamesContainingCommitResponse: MessageTypeDefinition<_gitaly_ListBranchNamesContainingCommitResponse, _gitaly_ListBranchNamesContainingCommitResponse__Output>
    ListRefsRequest: MessageTypeDefinition<_gitaly_ListRefsRequest, _gitaly_ListRefsRequest__Output>
    ListRefsResponse: MessageTypeDefinition<_gitaly_ListRefsResponse, _gitaly_ListRefsResponse__Output>
    ListTagNamesContainingCommitRequest: MessageTypeDefinition<_gitaly_ListTagNamesContainingCommitRequest, _gitaly_ListTagNamesContainingCommitRequest__Output>
    ListTagNamesContainingCommitResponse: MessageTypeDefinition<_gitaly_ListTagNamesContainingCommitResponse, _gitaly_ListTagNamesContainingCommitResponse__Output>
    MergeConflictError: MessageTypeDefinition<_gitaly_MergeConflictError, _gitaly_MergeConflictError__Output>
    NotAncestorError: MessageTypeDefinition<_gitaly_NotAncestorError, _gitaly_NotAncestorError__Output>
    ObjectFormat: EnumTypeDefinition
    ObjectPool: MessageTypeDefinition<_gitaly_ObjectPool, _gitaly_ObjectPool__Output>
    ObjectType: EnumTypeDefinition
    OperationMsg: MessageTypeDefinition<_gitaly_OperationMsg, _gitaly_OperationMsg__Output>
    PackfileNegotiationStatistics: MessageTypeDefinition<_gitaly_PackfileNegotiationStatistics, _gitaly_PackfileNegotiationStatistics__Output>
    PaginationCursor: MessageTypeDefinition<_gitaly_PaginationCursor, _gitaly_PaginationCursor__Output>
    PaginationParameter: MessageTypeDefinition<_gitaly_PaginationParameter, _gitaly_PaginationParameter__Output>
    Partition: MessageTypeDefinition<_gitaly_Partition, _gitaly_Partition__Output>
    PathError: MessageTypeDefinition<_gitaly_PathError, _gitaly_PathError__Output>
    PathNotFoundError: MessageTypeDefinition<_gitaly_PathNotFoundError, _gitaly_PathNotFoundError__Output>
    RefExistsRequest: MessageTypeDefinition<_gitaly_RefExistsRequest, _gitaly_RefExistsRequest__Output>
    RefExistsResponse: MessageTypeDefinition<_gitaly_RefExistsResponse, _gitaly_RefExistsResponse__Output>
    RefService: SubtypeConstructor<typeof grpc.Client, _gitaly_RefServiceClient> & { service: _gitaly_RefServiceDefinition }
    ReferenceBackend: EnumTypeDefinition
    ReferenceExistsError: MessageTypeDefinition<_gitaly_ReferenceExistsError, _gitaly_ReferenceExistsError__Output>
    ReferenceNotFoundError: MessageTypeDefinition<_gitaly_ReferenceNotFoundError, _gitaly_ReferenceNotFoundError__Output>
    ReferenceStateMismatchError: MessageTypeDefinition<_gitaly_ReferenceStateMismatchError, _gitaly_ReferenceStateMismatchError__Output>
    ReferenceUpdateError: MessageTypeDefinition<_gitaly_ReferenceUpdateError, _gitaly_ReferenceUpdateError__Output>
    ReferencesLockedError: MessageTypeDefinition<_gitaly_ReferencesLockedError, _gitaly_ReferencesLockedError__Output>
    RemoteNotFoundError: MessageTypeDefinition<_gitaly_RemoteNotFoundError, _gitaly_RemoteNotFoundError__Output>
    Repository: MessageTypeDefinition<_gitaly_Repository, _gitaly_Repository__Output>
    ResolveRevisionError: MessageTypeDefinition<_gitaly_ResolveRevisionError, _gitaly_ResolveRevisionError__Output>
    SignatureType: EnumTypeDefinition
    SortDirection: EnumTypeDefinition
    Tag: MessageTypeDefinition<_gitaly_Tag, _gitaly_Tag__Output>
    UpdateReferencesError: MessageTypeDefinition<_gitaly_UpdateReferencesError, _gitaly_UpdateReferencesError__Output>
    UpdateReferencesRequest: MessageTypeDefinition<_gitaly_UpdateReferencesRequest, _gitaly_UpdateReferencesRequest__Output>
    UpdateReferencesResponse: MessageTypeDefinition<_gitaly_UpdateReferencesResponse, _gitaly_UpdateReferencesResponse__Output>
    User: MessageTypeDefinition<_gitaly_User, _gitaly_User__Output>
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

