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
import type { ExitStatus as _gitaly_ExitStatus, ExitStatus__Output as _gitaly_ExitStatus__Output } from './gitaly/ExitStatus.ts';
import type { GitCommit as _gitaly_GitCommit, GitCommit__Output as _gitaly_GitCommit__Output } from './gitaly/GitCommit.ts';
import type { GlobalOptions as _gitaly_GlobalOptions, GlobalOptions__Output as _gitaly_GlobalOptions__Output } from './gitaly/GlobalOptions.ts';
import type { IndexError as _gitaly_IndexError, IndexError__Output as _gitaly_IndexError__Output } from './gitaly/IndexError.ts';
import type { InvalidRefFormatError as _gitaly_InvalidRefFormatError, InvalidRefFormatError__Output as _gitaly_InvalidRefFormatError__Output } from './gitaly/InvalidRefFormatError.ts';
import type { InvalidRevisionRange as _gitaly_InvalidRevisionRange, InvalidRevisionRange__Output as _gitaly_InvalidRevisionRange__Output } from './gitaly/InvalidRevisionRange.ts';
import type { LimitError as _gitaly_LimitError, LimitError__Output as _gitaly_LimitError__Output } from './gitaly/LimitError.ts';
import type { LineRange as _gitaly_LineRange, LineRange__Output as _gitaly_LineRange__Output } from './gitaly/LineRange.ts';
import type { MergeConflictError as _gitaly_MergeConflictError, MergeConflictError__Output as _gitaly_MergeConflictError__Output } from './gitaly/MergeConflictError.ts';
import type { NotAncestorError as _gitaly_NotAncestorError, NotAncestorError__Output as _gitaly_NotAncestorError__Output } from './gitaly/NotAncestorError.ts';
import type { ObjectPool as _gitaly_ObjectPool, ObjectPool__Output as _gitaly_ObjectPool__Output } from './gitaly/ObjectPool.ts';
import type { OperationBranchUpdate as _gitaly_OperationBranchUpdate, OperationBranchUpdate__Output as _gitaly_OperationBranchUpdate__Output } from './gitaly/OperationBranchUpdate.ts';
import type { OperationMsg as _gitaly_OperationMsg, OperationMsg__Output as _gitaly_OperationMsg__Output } from './gitaly/OperationMsg.ts';
import type { OperationServiceClient as _gitaly_OperationServiceClient, OperationServiceDefinition as _gitaly_OperationServiceDefinition } from './gitaly/OperationService.ts';
import type { PackfileNegotiationStatistics as _gitaly_PackfileNegotiationStatistics, PackfileNegotiationStatistics__Output as _gitaly_PackfileNegotiationStatistics__Output } from './gitaly/PackfileNegotiationStatistics.ts';
import type { PaginationCursor as _gitaly_PaginationCursor, PaginationCursor__Output as _gitaly_PaginationCursor__Output } from './gitaly/PaginationCursor.ts';
import type { PaginationParameter as _gitaly_PaginationParameter, PaginationParameter__Output as _gitaly_PaginationParameter__Output } from './gitaly/PaginationParameter.ts';
import type { Partition as _gitaly_Partition, Partition__Output as _gitaly_Partition__Output } from './gitaly/Partition.ts';
import type { PathError as _gitaly_PathError, PathError__Output as _gitaly_PathError__Output } from './gitaly/PathError.ts';
import type { PathNotFoundError as _gitaly_PathNotFoundError, PathNotFoundError__Output as _gitaly_PathNotFoundError__Output } from './gitaly/PathNotFoundError.ts';
import type { ReferenceExistsError as _gitaly_ReferenceExistsError, ReferenceExistsError__Output as _gitaly_ReferenceExistsError__Output } from './gitaly/ReferenceExistsError.ts';
import type { ReferenceNotFoundError as _gitaly_ReferenceNotFoundError, ReferenceNotFoundError__Output as _gitaly_ReferenceNotFoundError__Output } from './gitaly/ReferenceNotFoundError.ts';
import type { ReferenceStateMismatchError as _gitaly_ReferenceStateMismatchError, ReferenceStateMismatchError__Output as _gitaly_ReferenceStateMismatchError__Output } from './gitaly/ReferenceStateMismatchError.ts';
import type { ReferenceUpdateError as _gitaly_ReferenceUpdateError, ReferenceUpdateError__Output as _gitaly_ReferenceUpdateError__Output } from './gitaly/ReferenceUpdateError.ts';
import type { ReferencesLockedError as _gitaly_ReferencesLockedError, ReferencesLockedError__Output as _gitaly_ReferencesLockedError__Output } from './gitaly/ReferencesLockedError.ts';
import type { RemoteNotFoundError as _gitaly_RemoteNotFoundError, RemoteNotFoundError__Output as _gitaly_RemoteNotFoundError__Output } from './gitaly/RemoteNotFoundError.ts';
import type { Repository as _gitaly_Repository, Repository__Output as _gitaly_Repository__Output } from './gitaly/Repository.ts';
import type { ResolveRevisionError as _gitaly_ResolveRevisionError, ResolveRevisionError__Output as _gitaly_ResolveRevisionError__Output } from './gitaly/ResolveRevisionError.ts';
import type { Tag as _gitaly_Tag, Tag__Output as _gitaly_Tag__Output } from './gitaly/Tag.ts';
import type { User as _gitaly_User, User__Output as _gitaly_User__Output } from './gitaly/User.ts';
import type { UserApplyPatchError as _gitaly_UserApplyPatchError, UserApplyPatchError__Output as _gitaly_UserApplyPatchError__Output } from './gitaly/UserApplyPatchError.ts';
import type { UserApplyPatchRequest as _gitaly_UserApplyPatchRequest, UserApplyPatchRequest__Output as _gitaly_UserApplyPatchRequest__Output } from './gitaly/UserApplyPatchRequest.ts';
import type { UserApplyPatchResponse as _gitaly_UserApplyPatchResponse, UserApplyPatchResponse__Output as _gitaly_UserApplyPatchResponse__Output } from './gitaly/UserApplyPatchResponse.ts';
import type { UserCherryPickError as _gitaly_UserCherryPickError, UserCherryPickError__Output as _gitaly_UserCherryPickError__Output } from './gitaly/UserCherryPickError.ts';
import type { UserCherryPickRequest as _gitaly_UserCherryPickRequest, UserCherryPickRequest__Output as _gitaly_UserCherryPickRequest__Output } from './gitaly/UserCherryPickRequest.ts';
import type { UserCherryPickResponse as _gitaly_UserCherryPickResponse, UserCherryPickResponse__Output as _gitaly_UserCherryPickResponse__Output } from './gitaly/UserCherryPickResponse.ts';
import type { UserCommitFilesAction as _gitaly_UserCommitFilesAction, UserCommitFilesAction__Output as _gitaly_UserCommitFilesAction__Output } from './gitaly/UserCommitFilesAction.ts';
import type { UserCommitFilesActionHeader as _gitaly_UserCommitFilesActionHeader, UserCommitFilesActionHeader__Output as _gitaly_UserCommitFilesActionHeader__Output } from './gitaly/UserCommitFilesActionHeader.ts';
import type { UserCommitFilesError as _gitaly_UserCommitFilesError, UserCommitFilesError__Output as _gitaly_UserCommitFilesError__Output } from './gitaly/UserCommitFilesError.ts';
import type { UserCommitFilesRequest as _gitaly_UserCommitFilesRequest, UserCommitFilesRequest__Output as _gitaly_UserCommitFilesRequest__Output } from './gitaly/UserCommitFilesRequest.ts';
import type { UserCommitFilesRequestHeader as _gitaly_UserCommitFilesRequestHeader, UserCommitFilesRequestHeader__Output as _gitaly_UserCommitFilesRequestHeader__Output } from './gitaly/UserCommitFilesRequestHeader.ts';
import type { UserCommitFilesResponse as _gitaly_UserCommitFilesResponse, UserCommitFilesResponse__Output as _gitaly_UserCommitFilesResponse__Output } from './gitaly/UserCommitFilesResponse.ts';
import type { UserCreateBranchError as _gitaly_UserCreateBranchError, UserCreateBranchError__Output as _gitaly_UserCreateBranchError__Output } from './gitaly/UserCreateBranchError.ts';
import type { UserCreateBranchRequest as _gitaly_UserCreateBranchRequest, UserCreateBranchRequest__Output as _gitaly_UserCreateBranchRequest__Output } from './gitaly/UserCreateBranchRequest.ts';
import type { UserCreateBranchResponse as _gitaly_UserCreateBranchResponse, UserCreateBranchResponse__Output as _gitaly_UserCreateBranchResponse__Output } from './gitaly/UserCreateBranchResponse.ts';
import type { UserCreateTagError as _gitaly_UserCreateTagError, UserCreateTagError__Output as _gitaly_UserCreateTagError__Output } from './gitaly/UserCreateTagError.ts';
import type { UserCreateTagRequest as _gitaly_UserCreateTagRequest, UserCreateTagRequest__Output as _gitaly_UserCreateTagRequest__Output } from './gitaly/UserCreateTagRequest.ts';
import type { UserCreateTagResponse as _gitaly_UserCreateTagResponse, UserCreateTagResponse__Output as _gitaly_UserCreateTagResponse__Output } from './gitaly/UserCreateTagResponse.ts';
import type { UserDeleteBranchError as _gitaly_UserDeleteBranchError, UserDeleteBranchError__Output as _gitaly_UserDeleteBranchError__Output } from './gitaly/UserDeleteBranchError.ts';
import type { UserDeleteBranchRequest as _gitaly_UserDeleteBranchRequest, UserDeleteBranchRequest__Output as _gitaly_UserDeleteBranchRequest__Output } from './gitaly/UserDeleteBranchRequest.ts';
import type { UserDeleteBranchResponse as _gitaly_UserDeleteBranchResponse, UserDeleteBranchResponse__Output as _gitaly_UserDeleteBranchResponse__Output } from './gitaly/UserDeleteBranchResponse.ts';
import type { UserDeleteTagRequest as _gitaly_UserDeleteTagRequest, UserDeleteTagRequest__Output as _gitaly_UserDeleteTagRequest__Output } from './gitaly/UserDeleteTagRequest.ts';
import type { UserDeleteTagResponse as _gitaly_UserDeleteTagResponse, UserDeleteTagResponse__Output as _gitaly_UserDeleteTagResponse__Output } from './gitaly/UserDeleteTagResponse.ts';
import type { UserFFBranchError as _gitaly_UserFFBranchError, UserFFBranchError__Output as _gitaly_UserFFBranchError__Output } from './gitaly/UserFFBranchError.ts';
import type { UserFFBranchRequest as _gitaly_UserFFBranchRequest, UserFFBranchRequest__Output as _gitaly_UserFFBranchRequest__Output } from './gitaly/UserFFBranchRequest.ts';
import type { UserFFBranchResponse as _gitaly_UserFFBranchResponse, UserFFBranchResponse__Output as _gitaly_UserFFBranchResponse__Output } from './gitaly/UserFFBranchResponse.ts';
import type { UserMergeBranchError as _gitaly_UserMergeBranchError, UserMergeBranchError__Output as _gitaly_UserMergeBranchError__Output } from './gitaly/UserMergeBranchError.ts';
import type { UserMergeBranchRequest as _gitaly_UserMergeBranchRequest, UserMergeBranchRequest__Output as _gitaly_UserMergeBranchRequest__Output } from './gitaly/UserMergeBranchRequest.ts';
import type { UserMergeBranchResponse as _gitaly_UserMergeBranchResponse, UserMergeBranchResponse__Output as _gitaly_UserMergeBranchResponse__Output } from './gitaly/UserMergeBranchResponse.ts';
import type { UserMergeToRefError as _gitaly_UserMergeToRefError, UserMergeToRefError__Output as _gitaly_UserMergeToRefError__Output } from './gitaly/UserMergeToRefError.ts';
import type { UserMergeToRefRequest as _gitaly_UserMergeToRefRequest, UserMergeToRefRequest__Output as _gitaly_UserMergeToRefRequest__Output } from './gitaly/UserMergeToRefRequest.ts';
import type { UserMergeToRefResponse as _gitaly_UserMergeToRefResponse, UserMergeToRefResponse__Output as _gitaly_UserMergeToRefResponse__Output } from './gitaly/UserMergeToRefResponse.ts';
import type { UserRebaseConfirmableError as _gitaly_UserRebaseConfirmableError, UserRebaseConfirmableError__Output as _gitaly_UserRebaseConfirmableError__Output } from './gitaly/UserRebaseConfirmableError.ts';
import type { UserRebaseConfirmableRequest as _gitaly_UserRebaseConfirmableRequest, UserRebaseConfirmableRequest__Output as _gitaly_UserRebaseConfirmableRequest__Output } from './gitaly/UserRebaseConfirmableRequest.ts';
import type { UserRebaseConfirmableResponse as _gitaly_UserRebaseConfirmableResponse, UserRebaseConfirmableResponse__Output as _gitaly_UserRebaseConfirmableResponse__Output } from './gitaly/UserRebaseConfirmableResponse.ts';
import type { UserRebaseToRefRequest as _gitaly_UserRebaseToRefRequest, UserRebaseToRefRequest__Output as _gitaly_UserRebaseToRefRequest__Output } from './gitaly/UserRebaseToRefRequest.ts';
import type { UserRebaseToRefResponse as _gitaly_UserRebaseToRefResponse, UserRebaseToRefResponse__Output as _gitaly_UserRebaseToRefResponse__Output } from './gitaly/UserRebaseToRefResponse.ts';
import type { UserRevertError as _gitaly_UserRevertError, UserRevertError__Output as _gitaly_UserRevertError__Output } from './gitaly/UserRevertError.ts';
import type { UserRevertRequest as _gitaly_UserRevertRequest, UserRevertRequest__Output as _gitaly_UserRevertRequest__Output } from './gitaly/UserRevertRequest.ts';
import type { UserRevertResponse as _gitaly_UserRevertResponse, UserRevertResponse__Output as _gitaly_UserRevertResponse__Output } from './gitaly/UserRevertResponse.ts';
import type { UserSquashError as _gitaly_UserSquashError, UserSquashError__Output as _gitaly_UserSquashError__Output } from './gitaly/UserSquashError.ts';
import type { UserSquashRequest as _gitaly_UserSquashRequest, UserSquashRequest__Output as _gitaly_UserSquashRequest__Output } from './gitaly/UserSquashRequest.ts';
import type { UserSquashResponse as _gitaly_UserSquashResponse, UserSquashResponse__Output as _gitaly_UserSquashResponse__Output } from './gitaly/UserSquashResponse.ts';
import type { UserUpdateBranchRequest as _gitaly_UserUpdateBranchRequest, UserUpdateBranchRequest__Output as _gitaly_UserUpdateBranchRequest__Output } from './gitaly/UserUpdateBranchRequest.ts';
import type { UserUpdateBranchResponse as _gitaly_UserUpdateBranchResponse, UserUpdateBranchResponse__Output as _gitaly_UserUpdateBranchResponse__Output } from './gitaly/UserUpdateBranchResponse.ts';
import type { UserUpdateSubmoduleError as _gitaly_UserUpdateSubmoduleError, UserUpdateSubmoduleError__Output as _gitaly_UserUpdateSubmoduleError__Output } from './gitaly/UserUpdateSubmoduleError.ts';
import type { UserUpdateSubmoduleRequest as _gitaly_UserUpdateSubmoduleRequest, UserUpdateSubmoduleRequest__Output as _gitaly_UserUpdateSubmoduleRequest__Output } from './gitaly/UserUpdateSubmoduleRequest.ts';
import type { UserUpdateSubmoduleResponse as _gitaly_UserUpdateSubmoduleResponse, UserUpdateSubmoduleResponse__Output as _gitaly_UserUpdateSubmoduleResponse__Output } from './gitaly/UserUpdateSubmoduleResponse.ts';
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
    ExitStatus: MessageTypeDefinition<_gitaly_ExitStatus, _gitaly_ExitStatus__Output>
    GitCommit: MessageTypeDefinition<_gitaly_GitCommit, _gitaly_GitCommit__Output>
    GlobalOptions: MessageTypeDefinition<_gitaly_GlobalOptions, _gitaly_GlobalOptions__Output>
    IndexError: MessageTypeDefinition<_gitaly_IndexError, _gitaly_IndexError__Output>
    InvalidRefFormatError: MessageTypeDefinition<_gitaly_InvalidRefFormatError, _gitaly_InvalidRefFormatError__Output>
    InvalidRevisionRange: MessageTypeDefinition<_gitaly_InvalidRevisionRange, _gitaly_InvalidRevisionRange__Output>
    LimitError: MessageTypeDefinition<_gitaly_LimitError, _gitaly_LimitError__Output>
    LineRange: MessageTypeDefinition<_gitaly_LineRange, _gitaly_LineRange__Output>
    MergeConflictError: MessageTypeDefinition<_gitaly_MergeConflictError, _gitaly_MergeConflictError__Output>
    NotAncestorError: MessageTypeDefinition<_gitaly_NotAncestorError, _gitaly_NotAncestorError__Output>
    ObjectFormat: EnumTypeDefinition
    ObjectPool: MessageTypeDefinition<_gitaly_ObjectPool, _gitaly_ObjectPool__Output>
    ObjectType: EnumTypeDefinition
    OperationBranchUpdate: MessageTypeDefinition<_gitaly_OperationBranchUpdate, _gitaly_OperationBranchUpdate__Output>
    OperationMsg: MessageTypeDefinition<_gitaly_OperationMsg, _gitaly_OperationMsg__Output>
    OperationService: SubtypeConstructor<typeof grpc.Client, _gitaly_OperationServiceClient> & { service: _gitaly_OperationServiceDefinition }
    PackfileNegotiationStatistics: MessageTypeDefinition<_gitaly_PackfileNegotiationStatistics, _gitaly_PackfileNegotiationStatistics__Output>
    PaginationCursor: MessageTypeDefinition<_gitaly_PaginationCursor, _gitaly_PaginationCursor__Output>
    PaginationParameter: MessageTypeDefinition<_gitaly_PaginationParameter, _gitaly_PaginationParameter__Output>
    Partition: MessageTypeDefinition<_gitaly_Partition, _gitaly_Partition__Output>
    PathError: MessageTypeDefinition<_gitaly_PathError, _gitaly_PathError__Output>
    PathNotFoundError: MessageTypeDefinition<_gitaly_PathNotFoundError, _gitaly_PathNotFoundError__Output>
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
    User: MessageTypeDefinition<_gitaly_User, _gitaly_User__Output>
    UserApplyPatchError: MessageTypeDefinition<_gitaly_UserApplyPatchError, _gitaly_UserApplyPatchError__Output>
    UserApplyPatchRequest: MessageTypeDefinition<_gitaly_UserApplyPatchRequest, _gitaly_UserApplyPatchRequest__Output>
    UserApplyPatchResponse: MessageTypeDefinition<_gitaly_UserApplyPatchResponse, _gitaly_UserApplyPatchResponse__Output>
    UserCherryPickError: MessageTypeDefinition<_gitaly_UserCherryPickError, _gitaly_UserCherryPickError__Output>
    UserCherryPickRequest: MessageTypeDefinition<_gitaly_UserCherryPickRequest, _gitaly_UserCherryPickRequest__Output>
    UserCherryPickResponse: MessageTypeDefinition<_gitaly_UserCherryPickResponse, _gitaly_UserCherryPickResponse__Output>
    UserCommitFilesAction: MessageTypeDefinition<_gitaly_UserCommitFilesAction, _gitaly_UserCommitFilesAction__Output>
    UserCommitFilesActionHeader: MessageTypeDefinition<_gitaly_UserCommitFilesActionHeader, _gitaly_UserCommitFilesActionHeader__Output>
    UserCommitFilesError: MessageTypeDefinition<_gitaly_UserCommitFilesError, _gitaly_UserCommitFilesError__Output>
    UserCommitFilesRequest: MessageTypeDefinition<_gitaly_UserCommitFilesRequest, _gitaly_UserCommitFilesRequest__Output>
    UserCommitFilesRequestHeader: MessageTypeDefinition<_gitaly_UserCommitFilesRequestHeader, _gitaly_UserCommitFilesRequestHeader__Output>
    UserCommitFilesResponse: MessageTypeDefinition<_gitaly_UserCommitFilesResponse, _gitaly_UserCommitFilesResponse__Output>
    UserCreateBranchError: MessageTypeDefinition<_gitaly_UserCreateBranchError, _gitaly_UserCreateBranchError__Output>
    UserCreateBranchRequest: MessageTypeDefinition<_gitaly_UserCreateBranchRequest, _gitaly_UserCreateBranchRequest__Output>
    UserCreateBranchResponse: MessageTypeDefinition<_gitaly_UserCreateBranchResponse, _gitaly_UserCreateBranchResponse__Output>
    UserCreateTagError: MessageTypeDefinition<_gitaly_UserCreateTagError, _gitaly_UserCreateTagError__Output>
    UserCreateTagRequest: MessageTypeDefinition<_gitaly_UserCreateTagRequest, _gitaly_UserCreateTagRequest__Output>
    UserCreateTagResponse: MessageTypeDefinition<_gitaly_UserCreateTagResponse, _gitaly_UserCreateTagResponse__Output>
    UserDeleteBranchError: MessageTypeDefinition<_gitaly_UserDeleteBranchError, _gitaly_UserDeleteBranchError__Output>
    UserDeleteBranchRequest: MessageTypeDefinition<_gitaly_UserDeleteBranchRequest, _gitaly_UserDeleteBranchRequest__Output>
    UserDeleteBranchResponse: MessageTypeDefinition<_gitaly_UserDeleteBranchResponse, _gitaly_UserDeleteBranchResponse__Output>
    UserDeleteTagRequest: MessageTypeDefinition<_gitaly_UserDeleteTagRequest, _gitaly_UserDeleteTagRequest__Output>
    UserDeleteTagResponse: MessageTypeDefinition<_gitaly_UserDeleteTagResponse, _gitaly_UserDeleteTagResponse__Output>
    UserFFBranchError: MessageTypeDefinition<_gitaly_UserFFBranchError, _gitaly_UserFFBranchError__Output>
    UserFFBranchRequest: MessageTypeDefinition<_gitaly_UserFFBranchRequest, _gitaly_UserFFBranchRequest__Output>
    UserFFBranchResponse: MessageTypeDefinition<_gitaly_UserFFBranchResponse, _gitaly_UserFFBranchResponse__Output>
    UserMergeBranchError: MessageTypeDefinition<_gitaly_UserMergeBranchError, _gitaly_UserMergeBranchError__Output>
    UserMergeBranchRequest: MessageTypeDefinition<_gitaly_UserMergeBranchRequest, _gitaly_UserMergeBranchRequest__Output>
    UserMergeBranchResponse: MessageTypeDefinition<_gitaly_UserMergeBranchResponse, _gitaly_UserMergeBranchResponse__Output>
    UserMergeToRefError: MessageTypeDefinition<_gitaly_UserMergeToRefError, _gitaly_UserMergeToRefError__Output>
    UserMergeToRefRequest: MessageTypeDefinition<_gitaly_UserMergeToRefRequest, _gitaly_UserMergeToRefRequest__Output>
    UserMergeToRefResponse: MessageTypeDefinition<_gitaly_UserMergeToRefResponse, _gitaly_UserMergeToRefResponse__Output>
    UserRebaseConfirmableError: MessageTypeDefinition<_gitaly_UserRebaseConfirmableError, _gitaly_UserRebaseConfirmableError__Output>
    UserRebaseConfirmableRequest: MessageTypeDefinition<_gitaly_UserRebaseConfirmableRequest, _gitaly_UserRebaseConfirmableRequest__Output>
    UserRebaseConfirmableResponse: MessageTypeDefinition<_gitaly_UserRebaseConfirmableResponse, _gitaly_UserRebaseConfirmableResponse__Output>
    UserRebaseToRefRequest: MessageTypeDefinition<_gitaly_UserRebaseToRefRequest, _gitaly_UserRebaseToRefRequest__Output>
    UserRebaseToRefResponse: MessageTypeDefinition<_gitaly_UserRebaseToRefResponse, _gitaly_UserRebaseToRefResponse__Output>
    UserRevertError: MessageTypeDefinition<_gitaly_UserRevertError, _gitaly_UserRevertError__Output>
    UserRevertRequest: MessageTypeDefinition<_gitaly_UserRevertRequest, _gitaly_UserRevertRequest__Output>
    UserRevertResponse: MessageTypeDefinition<_gitaly_UserRevertResponse, _gitaly_UserRevertResponse__Output>
    UserSquashError: MessageTypeDefinition<_gitaly_UserSquashError, _gitaly_UserSquashError__Output>
    UserSquashRequest: MessageTypeDefinition<_gitaly_UserSquashRequest, _gitaly_UserSquashRequest__Output>
    UserSquashResponse: MessageTypeDefinition<_gitaly_UserSquashResponse, _gitaly_UserSquashResponse__Output>
    UserUpdateBranchRequest: MessageTypeDefinition<_gitaly_UserUpdateBranchRequest, _gitaly_UserUpdateBranchRequest__Output>
    UserUpdateBranchResponse: MessageTypeDefinition<_gitaly_UserUpdateBranchResponse, _gitaly_UserUpdateBranchResponse__Output>
    UserUpdateSubmoduleError: MessageTypeDefinition<_gitaly_UserUpdateSubmoduleError, _gitaly_UserUpdateSubmoduleError__Output>
    UserUpdateSubmoduleRequest: MessageTypeDefinition<_gitaly_UserUpdateSubmoduleRequest, _gitaly_UserUpdateSubmoduleRequest__Output>
    UserUpdateSubmoduleResponse: MessageTypeDefinition<_gitaly_UserUpdateSubmoduleResponse, _gitaly_UserUpdateSubmoduleResponse__Output>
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

