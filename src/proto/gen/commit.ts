import type * as grpc from '@grpc/grpc-js';
import type { EnumTypeDefinition, MessageTypeDefinition } from '@grpc/proto-loader';

import type { AccessCheckError as _gitaly_AccessCheckError, AccessCheckError__Output as _gitaly_AccessCheckError__Output } from './gitaly/AccessCheckError.ts';
import type { AmbiguousReferenceError as _gitaly_AmbiguousReferenceError, AmbiguousReferenceError__Output as _gitaly_AmbiguousReferenceError__Output } from './gitaly/AmbiguousReferenceError.ts';
import type { BadObjectError as _gitaly_BadObjectError, BadObjectError__Output as _gitaly_BadObjectError__Output } from './gitaly/BadObjectError.ts';
import type { Branch as _gitaly_Branch, Branch__Output as _gitaly_Branch__Output } from './gitaly/Branch.ts';
import type { ChangesAlreadyAppliedError as _gitaly_ChangesAlreadyAppliedError, ChangesAlreadyAppliedError__Output as _gitaly_ChangesAlreadyAppliedError__Output } from './gitaly/ChangesAlreadyAppliedError.ts';
import type { CheckObjectsExistRequest as _gitaly_CheckObjectsExistRequest, CheckObjectsExistRequest__Output as _gitaly_CheckObjectsExistRequest__Output } from './gitaly/CheckObjectsExistRequest.ts';
import type { CheckObjectsExistResponse as _gitaly_CheckObjectsExistResponse, CheckObjectsExistResponse__Output as _gitaly_CheckObjectsExistResponse__Output } from './gitaly/CheckObjectsExistResponse.ts';
import type { CommitAuthor as _gitaly_CommitAuthor, CommitAuthor__Output as _gitaly_CommitAuthor__Output } from './gitaly/CommitAuthor.ts';
import type { CommitIsAncestorRequest as _gitaly_CommitIsAncestorRequest, CommitIsAncestorRequest__Output as _gitaly_CommitIsAncestorRequest__Output } from './gitaly/CommitIsAncestorRequest.ts';
import type { CommitIsAncestorResponse as _gitaly_CommitIsAncestorResponse, CommitIsAncestorResponse__Output as _gitaly_CommitIsAncestorResponse__Output } from './gitaly/CommitIsAncestorResponse.ts';
import type { CommitLanguagesRequest as _gitaly_CommitLanguagesRequest, CommitLanguagesRequest__Output as _gitaly_CommitLanguagesRequest__Output } from './gitaly/CommitLanguagesRequest.ts';
import type { CommitLanguagesResponse as _gitaly_CommitLanguagesResponse, CommitLanguagesResponse__Output as _gitaly_CommitLanguagesResponse__Output } from './gitaly/CommitLanguagesResponse.ts';
import type { CommitServiceClient as _gitaly_CommitServiceClient, CommitServiceDefinition as _gitaly_CommitServiceDefinition } from './gitaly/CommitService.ts';
import type { CommitStatInfo as _gitaly_CommitStatInfo, CommitStatInfo__Output as _gitaly_CommitStatInfo__Output } from './gitaly/CommitStatInfo.ts';
import type { CommitStatsRequest as _gitaly_CommitStatsRequest, CommitStatsRequest__Output as _gitaly_CommitStatsRequest__Output } from './gitaly/CommitStatsRequest.ts';
import type { CommitStatsResponse as _gitaly_CommitStatsResponse, CommitStatsResponse__Output as _gitaly_CommitStatsResponse__Output } from './gitaly/CommitStatsResponse.ts';
import type { CommitTrailer as _gitaly_CommitTrailer, CommitTrailer__Output as _gitaly_CommitTrailer__Output } from './gitaly/CommitTrailer.ts';
import type { CommitsByMessageRequest as _gitaly_CommitsByMessageRequest, CommitsByMessageRequest__Output as _gitaly_CommitsByMessageRequest__Output } from './gitaly/CommitsByMessageRequest.ts';
import type { CommitsByMessageResponse as _gitaly_CommitsByMessageResponse, CommitsByMessageResponse__Output as _gitaly_CommitsByMessageResponse__Output } from './gitaly/CommitsByMessageResponse.ts';
import type { CountCommitsRequest as _gitaly_CountCommitsRequest, CountCommitsRequest__Output as _gitaly_CountCommitsRequest__Output } from './gitaly/CountCommitsRequest.ts';
import type { CountCommitsResponse as _gitaly_CountCommitsResponse, CountCommitsResponse__Output as _gitaly_CountCommitsResponse__Output } from './gitaly/CountCommitsResponse.ts';
import type { CountDivergingCommitsRequest as _gitaly_CountDivergingCommitsRequest, CountDivergingCommitsRequest__Output as _gitaly_CountDivergingCommitsRequest__Output } from './gitaly/CountDivergingCommitsRequest.ts';
import type { CountDivergingCommitsResponse as _gitaly_CountDivergingCommitsResponse, CountDivergingCommitsResponse__Output as _gitaly_CountDivergingCommitsResponse__Output } from './gitaly/CountDivergingCommitsResponse.ts';
import type { CustomHookError as _gitaly_CustomHookError, CustomHookError__Output as _gitaly_CustomHookError__Output } from './gitaly/CustomHookError.ts';
import type { ExitStatus as _gitaly_ExitStatus, ExitStatus__Output as _gitaly_ExitStatus__Output } from './gitaly/ExitStatus.ts';
import type { FilterShasWithSignaturesRequest as _gitaly_FilterShasWithSignaturesRequest, FilterShasWithSignaturesRequest__Output as _gitaly_FilterShasWithSignaturesRequest__Output } from './gitaly/FilterShasWithSignaturesRequest.ts';
import type { FilterShasWithSignaturesResponse as _gitaly_FilterShasWithSignaturesResponse, FilterShasWithSignaturesResponse__Output as _gitaly_FilterShasWithSignaturesResponse__Output } from './gitaly/FilterShasWithSignaturesResponse.ts';
import type { FindAllCommitsRequest as _gitaly_FindAllCommitsRequest, FindAllCommitsRequest__Output as _gitaly_FindAllCommitsRequest__Output } from './gitaly/FindAllCommitsRequest.ts';
import type { FindAllCommitsResponse as _gitaly_FindAllCommitsResponse, FindAllCommitsResponse__Output as _gitaly_FindAllCommitsResponse__Output } from './gitaly/FindAllCommitsResponse.ts';
import type { FindCommitRequest as _gitaly_FindCommitRequest, FindCommitRequest__Output as _gitaly_FindCommitRequest__Output } from './gitaly/FindCommitRequest.ts';
import type { FindCommitResponse as _gitaly_FindCommitResponse, FindCommitResponse__Output as _gitaly_FindCommitResponse__Output } from './gitaly/FindCommitResponse.ts';
import type { FindCommitsError as _gitaly_FindCommitsError, FindCommitsError__Output as _gitaly_FindCommitsError__Output } from './gitaly/FindCommitsError.ts';
import type { FindCommitsRequest as _gitaly_FindCommitsRequest, FindCommitsRequest__Output as _gitaly_FindCommitsRequest__Output } from './gitaly/FindCommitsRequest.ts';
import type { FindCommitsResponse as _gitaly_FindCommitsResponse, FindCommitsResponse__Output as _gitaly_FindCommitsResponse__Output } from './gitaly/FindCommitsResponse.ts';
import type { GetCommitMessagesRequest as _gitaly_GetCommitMessagesRequest, GetCommitMessagesRequest__Output as _gitaly_GetCommitMessagesRequest__Output } from './gitaly/GetCommitMessagesRequest.ts';
import type { GetCommitMessagesResponse as _gitaly_GetCommitMessagesResponse, GetCommitMessagesResponse__Output as _gitaly_GetCommitMessagesResponse__Output } from './gitaly/GetCommitMessagesResponse.ts';
import type { GetCommitSignaturesRequest as _gitaly_GetCommitSignaturesRequest, GetCommitSignaturesRequest__Output as _gitaly_GetCommitSignaturesRequest__Output } from './gitaly/GetCommitSignaturesRequest.ts';
import type { GetCommitSignaturesResponse as _gitaly_GetCommitSignaturesResponse, GetCommitSignaturesResponse__Output as _gitaly_GetCommitSignaturesResponse__Output } from './gitaly/GetCommitSignaturesResponse.ts';
import type { GetTreeEntriesError as _gitaly_GetTreeEntriesError, GetTreeEntriesError__Output as _gitaly_GetTreeEntriesError__Output } from './gitaly/GetTreeEntriesError.ts';
import type { GetTreeEntriesRequest as _gitaly_GetTreeEntriesRequest, GetTreeEntriesRequest__Output as _gitaly_GetTreeEntriesRequest__Output } from './gitaly/GetTreeEntriesRequest.ts';
import type { GetTreeEntriesResponse as _gitaly_GetTreeEntriesResponse, GetTreeEntriesResponse__Output as _gitaly_GetTreeEntriesResponse__Output } from './gitaly/GetTreeEntriesResponse.ts';
import type { GitCommit as _gitaly_GitCommit, GitCommit__Output as _gitaly_GitCommit__Output } from './gitaly/GitCommit.ts';
import type { GlobalOptions as _gitaly_GlobalOptions, GlobalOptions__Output as _gitaly_GlobalOptions__Output } from './gitaly/GlobalOptions.ts';
import type { IndexError as _gitaly_IndexError, IndexError__Output as _gitaly_IndexError__Output } from './gitaly/IndexError.ts';
import type { InvalidRefFormatError as _gitaly_InvalidRefFormatError, InvalidRefFormatError__Output as _gitaly_InvalidRefFormatError__Output } from './gitaly/InvalidRefFormatError.ts';
import type { InvalidRevisionRange as _gitaly_InvalidRevisionRange, InvalidRevisionRange__Output as _gitaly_InvalidRevisionRange__Output } from './gitaly/InvalidRevisionRange.ts';
import type { LastCommitForPathRequest as _gitaly_LastCommitForPathRequest, LastCommitForPathRequest__Output as _gitaly_LastCommitForPathRequest__Output } from './gitaly/LastCommitForPathRequest.ts';
import type { LastCommitForPathResponse as _gitaly_LastCommitForPathResponse, LastCommitForPathResponse__Output as _gitaly_LastCommitForPathResponse__Output } from './gitaly/LastCommitForPathResponse.ts';
import type { LimitError as _gitaly_LimitError, LimitError__Output as _gitaly_LimitError__Output } from './gitaly/LimitError.ts';
import type { LineRange as _gitaly_LineRange, LineRange__Output as _gitaly_LineRange__Output } from './gitaly/LineRange.ts';
import type { ListAllCommitsRequest as _gitaly_ListAllCommitsRequest, ListAllCommitsRequest__Output as _gitaly_ListAllCommitsRequest__Output } from './gitaly/ListAllCommitsRequest.ts';
import type { ListAllCommitsResponse as _gitaly_ListAllCommitsResponse, ListAllCommitsResponse__Output as _gitaly_ListAllCommitsResponse__Output } from './gitaly/ListAllCommitsResponse.ts';
import type { ListCommitsByOidRequest as _gitaly_ListCommitsByOidRequest, ListCommitsByOidRequest__Output as _gitaly_ListCommitsByOidRequest__Output } from './gitaly/ListCommitsByOidRequest.ts';
import type { ListCommitsByOidResponse as _gitaly_ListCommitsByOidResponse, ListCommitsByOidResponse__Output as _gitaly_ListCommitsByOidResponse__Output } from './gitaly/ListCommitsByOidResponse.ts';
import type { ListCommitsByRefNameRequest as _gitaly_ListCommitsByRefNameRequest, ListCommitsByRefNameRequest__Output as _gitaly_ListCommitsByRefNameRequest__Output } from './gitaly/ListCommitsByRefNameRequest.ts';
import type { ListCommitsByRefNameResponse as _gitaly_ListCommitsByRefNameResponse, ListCommitsByRefNameResponse__Output as _gitaly_ListCommitsByRefNameResponse__Output } from './gitaly/ListCommitsByRefNameResponse.ts';
import type { ListCommitsRequest as _gitaly_ListCommitsRequest, ListCommitsRequest__Output as _gitaly_ListCommitsRequest__Output } from './gitaly/ListCommitsRequest.ts';
import type { ListCommitsResponse as _gitaly_ListCommitsResponse, ListCommitsResponse__Output as _gitaly_ListCommitsResponse__Output } from './gitaly/ListCommitsResponse.ts';
import type { ListFilesRequest as _gitaly_ListFilesRequest, ListFilesRequest__Output as _gitaly_ListFilesRequest__Output } from './gitaly/ListFilesRequest.ts';
import type { ListFilesResponse as _gitaly_ListFilesResponse, ListFilesResponse__Output as _gitaly_ListFilesResponse__Output } from './gitaly/ListFilesResponse.ts';
import type { ListLastCommitsForTreeRequest as _gitaly_ListLastCommitsForTreeRequest, ListLastCommitsForTreeRequest__Output as _gitaly_ListLastCommitsForTreeRequest__Output } from './gitaly/ListLastCommitsForTreeRequest.ts';
import type { ListLastCommitsForTreeResponse as _gitaly_ListLastCommitsForTreeResponse, ListLastCommitsForTreeResponse__Output as _gitaly_ListLastCommitsForTreeResponse__Output } from './gitaly/ListLastCommitsForTreeResponse.ts';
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
import type { RawBlameError as _gitaly_RawBlameError, RawBlameError__Output as _gitaly_RawBlameError__Output } from './gitaly/RawBlameError.ts';
import type { RawBlameRequest as _gitaly_RawBlameRequest, RawBlameRequest__Output as _gitaly_RawBlameRequest__Output } from './gitaly/RawBlameRequest.ts';
import type { RawBlameResponse as _gitaly_RawBlameResponse, RawBlameResponse__Output as _gitaly_RawBlameResponse__Output } from './gitaly/RawBlameResponse.ts';
import type { ReferenceExistsError as _gitaly_ReferenceExistsError, ReferenceExistsError__Output as _gitaly_ReferenceExistsError__Output } from './gitaly/ReferenceExistsError.ts';
import type { ReferenceNotFoundError as _gitaly_ReferenceNotFoundError, ReferenceNotFoundError__Output as _gitaly_ReferenceNotFoundError__Output } from './gitaly/ReferenceNotFoundError.ts';
import type { ReferenceStateMismatchError as _gitaly_ReferenceStateMismatchError, ReferenceStateMismatchError__Output as _gitaly_ReferenceStateMismatchError__Output } from './gitaly/ReferenceStateMismatchError.ts';
import type { ReferenceUpdateError as _gitaly_ReferenceUpdateError, ReferenceUpdateError__Output as _gitaly_ReferenceUpdateError__Output } from './gitaly/ReferenceUpdateError.ts';
import type { ReferencesLockedError as _gitaly_ReferencesLockedError, ReferencesLockedError__Output as _gitaly_ReferencesLockedError__Output } from './gitaly/ReferencesLockedError.ts';
import type { RemoteNotFoundError as _gitaly_RemoteNotFoundError, RemoteNotFoundError__Output as _gitaly_RemoteNotFoundError__Output } from './gitaly/RemoteNotFoundError.ts';
import type { Repository as _gitaly_Repository, Repository__Output as _gitaly_Repository__Output } from './gitaly/Repository.ts';
import type { ResolveRevisionError as _gitaly_ResolveRevisionError, ResolveRevisionError__Output as _gitaly_ResolveRevisionError__Output } from './gitaly/ResolveRevisionError.ts';
import type { Tag as _gitaly_Tag, Tag__Output as _gitaly_Tag__Output } from './gitaly/Tag.ts';
import type { TreeEntry as _gitaly_TreeEntry, TreeEntry__Output as _gitaly_TreeEntry__Output } from './gitaly/TreeEntry.ts';
import type { TreeEntryRequest as _gitaly_TreeEntryRequest, TreeEntryRequest__Output as _gitaly_TreeEntryRequest__Output } from './gitaly/TreeEntryRequest.ts';
import type { TreeEntryResponse as _gitaly_TreeEntryResponse, TreeEntryResponse__Output as _gitaly_TreeEntryResponse__Output } from './gitaly/TreeEntryResponse.ts';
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
    CheckObjectsExistRequest: MessageTypeDefinition<_gitaly_CheckObjectsExistRequest, _gitaly_CheckObjectsExistRequest__Output>
    CheckObjectsExistResponse: MessageTypeDefinition<_gitaly_CheckObjectsExistResponse, _gitaly_CheckObjectsExistResponse__Output>
    CommitAuthor: MessageTypeDefinition<_gitaly_CommitAuthor, _gitaly_CommitAuthor__Output>
    CommitIsAncestorRequest: MessageTypeDefinition<_gitaly_CommitIsAncestorRequest, _gitaly_CommitIsAncestorRequest__Output>
    CommitIsAncestorResponse: MessageTypeDefinition<_gitaly_CommitIsAncestorResponse, _gitaly_CommitIsAncestorResponse__Output>
    CommitLanguagesRequest: MessageTypeDefinition<_gitaly_CommitLanguagesRequest, _gitaly_CommitLanguagesRequest__Output>
    CommitLanguagesResponse: MessageTypeDefinition<_gitaly_CommitLanguagesResponse, _gitaly_CommitLanguagesResponse__Output>
    CommitService: SubtypeConstructor<typeof grpc.Client, _gitaly_CommitServiceClient> & { service: _gitaly_CommitServiceDefinition }
    CommitStatInfo: MessageTypeDefinition<_gitaly_CommitStatInfo, _gitaly_CommitStatInfo__Output>
    CommitStatsRequest: MessageTypeDefinition<_gitaly_CommitStatsRequest, _gitaly_CommitStatsRequest__Output>
    CommitStatsResponse: MessageTypeDefinition<_gitaly_CommitStatsResponse, _gitaly_CommitStatsResponse__Output>
    CommitTrailer: MessageTypeDefinition<_gitaly_CommitTrailer, _gitaly_CommitTrailer__Output>
    CommitsByMessageRequest: MessageTypeDefinition<_gitaly_CommitsByMessageRequest, _gitaly_CommitsByMessageRequest__Output>
    CommitsByMessageResponse: MessageTypeDefinition<_gitaly_CommitsByMessageResponse, _gitaly_CommitsByMessageResponse__Output>
    CountCommitsRequest: MessageTypeDefinition<_gitaly_CountCommitsRequest, _gitaly_CountCommitsRequest__Output>
    CountCommitsResponse: MessageTypeDefinition<_gitaly_CountCommitsResponse, _gitaly_CountCommitsResponse__Output>
    CountDivergingCommitsRequest: MessageTypeDefinition<_gitaly_CountDivergingCommitsRequest, _gitaly_CountDivergingCommitsRequest__Output>
    CountDivergingCommitsResponse: MessageTypeDefinition<_gitaly_CountDivergingCommitsResponse, _gitaly_CountDivergingCommitsResponse__Output>
    CustomHookError: MessageTypeDefinition<_gitaly_CustomHookError, _gitaly_CustomHookError__Output>
    ExitStatus: MessageTypeDefinition<_gitaly_ExitStatus, _gitaly_ExitStatus__Output>
    FilterShasWithSignaturesRequest: MessageTypeDefinition<_gitaly_FilterShasWithSignaturesRequest, _gitaly_FilterShasWithSignaturesRequest__Output>
    FilterShasWithSignaturesResponse: MessageTypeDefinition<_gitaly_FilterShasWithSignaturesResponse, _gitaly_FilterShasWithSignaturesResponse__Output>
    FindAllCommitsRequest: MessageTypeDefinition<_gitaly_FindAllCommitsRequest, _gitaly_FindAllCommitsRequest__Output>
    FindAllCommitsResponse: MessageTypeDefinition<_gitaly_FindAllCommitsResponse, _gitaly_FindAllCommitsResponse__Output>
    FindCommitRequest: MessageTypeDefinition<_gitaly_FindCommitRequest, _gitaly_FindCommitRequest__Output>
    FindCommitResponse: MessageTypeDefinition<_gitaly_FindCommitResponse, _gitaly_FindCommitResponse__Output>
    FindCommitsError: MessageTypeDefinition<_gitaly_FindCommitsError, _gitaly_FindCommitsError__Output>
    FindCommitsRequest: MessageTypeDefinition<_gitaly_FindCommitsRequest, _gitaly_FindCommitsRequest__Output>
    FindCommitsResponse: MessageTypeDefinition<_gitaly_FindCommitsResponse, _gitaly_FindCommitsResponse__Output>
    GetCommitMessagesRequest: MessageTypeDefinition<_gitaly_GetCommitMessagesRequest, _gitaly_GetCommitMessagesRequest__Output>
    GetCommitMessagesResponse: MessageTypeDefinition<_gitaly_GetCommitMessagesResponse, _gitaly_GetCommitMessagesResponse__Output>
    GetCommitSignaturesRequest: MessageTypeDefinition<_gitaly_GetCommitSignaturesRequest, _gitaly_GetCommitSignaturesRequest__Output>
    GetCommitSignaturesResponse: MessageTypeDefinition<_gitaly_GetCommitSignaturesResponse, _gitaly_GetCommitSignaturesResponse__Output>
    GetTreeEntriesError: MessageTypeDefinition<_gitaly_GetTreeEntriesError, _gitaly_GetTreeEntriesError__Output>
    GetTreeEntriesRequest: MessageTypeDefinition<_gitaly_GetTreeEntriesRequest, _gitaly_GetTreeEntriesRequest__Output>
    GetTreeEntriesResponse: MessageTypeDefinition<_gitaly_GetTreeEntriesResponse, _gitaly_GetTreeEntriesResponse__Output>
    GitCommit: MessageTypeDefinition<_gitaly_GitCommit, _gitaly_GitCommit__Output>
    GlobalOptions: MessageTypeDefinition<_gitaly_GlobalOptions, _gitaly_GlobalOptions__Output>
    IndexError: MessageTypeDefinition<_gitaly_IndexError, _gitaly_IndexError__Output>
    InvalidRefFormatError: MessageTypeDefinition<_gitaly_InvalidRefFormatError, _gitaly_InvalidRefFormatError__Output>
    InvalidRevisionRange: MessageTypeDefinition<_gitaly_InvalidRevisionRange, _gitaly_InvalidRevisionRange__Output>
    LastCommitForPathRequest: MessageTypeDefinition<_gitaly_LastCommitForPathRequest, _gitaly_LastCommitForPathRequest__Output>
    LastCommitForPathResponse: MessageTypeDefinition<_gitaly_LastCommitForPathResponse, _gitaly_LastCommitForPathResponse__Output>
    LimitError: MessageTypeDefinition<_gitaly_LimitError, _gitaly_LimitError__Output>
    LineRange: MessageTypeDefinition<_gitaly_LineRange, _gitaly_LineRange__Output>
    ListAllCommitsRequest: MessageTypeDefinition<_gitaly_ListAllCommitsRequest, _gitaly_ListAllCommitsRequest__Output>
    ListAllCommitsResponse: MessageTypeDefinition<_gitaly_ListAllCommitsResponse, _gitaly_ListAllCommitsResponse__Output>
    ListCommitsByOidRequest: MessageTypeDefinition<_gitaly_ListCommitsByOidRequest, _gitaly_ListCommitsByOidRequest__Output>
    ListCommitsByOidResponse: MessageTypeDefinition<_gitaly_ListCommitsByOidResponse, _gitaly_ListCommitsByOidResponse__Output>
    ListCommitsByRefNameRequest: MessageTypeDefinition<_gitaly_ListCommitsByRefNameRequest, _gitaly_ListCommitsByRefNameRequest__Output>
    ListCommitsByRefNameResponse: MessageTypeDefinition<_gitaly_ListCommitsByRefNameResponse, _gitaly_ListCommitsByRefNameResponse__Output>
    ListCommitsRequest: MessageTypeDefinition<_gitaly_ListCommitsRequest, _gitaly_ListCommitsRequest__Output>
    ListCommitsResponse: MessageTypeDefinition<_gitaly_ListCommitsResponse, _gitaly_ListCommitsResponse__Output>
    ListFilesRequest: MessageTypeDefinition<_gitaly_ListFilesRequest, _gitaly_ListFilesRequest__Output>
    ListFilesResponse: MessageTypeDefinition<_gitaly_ListFilesResponse, _gitaly_ListFilesResponse__Output>
    ListLastCommitsForTreeRequest: MessageTypeDefinition<_gitaly_ListLastCommitsForTreeRequest, _gitaly_ListLastCommitsForTreeRequest__Output>
    ListLastCommitsForTreeResponse: MessageTypeDefinition<_gitaly_ListLastCommitsForTreeResponse, _gitaly_ListLastCommitsForTreeResponse__Output>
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
    RawBlameError: MessageTypeDefinition<_gitaly_RawBlameError, _gitaly_RawBlameError__Output>
    RawBlameRequest: MessageTypeDefinition<_gitaly_RawBlameRequest, _gitaly_RawBlameRequest__Output>
    RawBlameResponse: MessageTypeDefinition<_gitaly_RawBlameResponse, _gitaly_RawBlameResponse__Output>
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
    TreeEntry: MessageTypeDefinition<_gitaly_TreeEntry, _gitaly_TreeEntry__Output>
    TreeEntryRequest: MessageTypeDefinition<_gitaly_TreeEntryRequest, _gitaly_TreeEntryRequest__Output>
    TreeEntryResponse: MessageTypeDefinition<_gitaly_TreeEntryResponse, _gitaly_TreeEntryResponse__Output>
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

