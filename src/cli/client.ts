import type { ClientTls } from "../client/index.ts";
import type { CreateForkRequest } from "../proto/gen/gitaly/CreateForkRequest.ts";
import type { CreateRepositoryRequest } from "../proto/gen/gitaly/CreateRepositoryRequest.ts";
import type { FindCommitsRequest } from "../proto/gen/gitaly/FindCommitsRequest.ts";
import type { FindCommitsResponse__Output } from "../proto/gen/gitaly/FindCommitsResponse.ts";
import type { ListRefsRequest } from "../proto/gen/gitaly/ListRefsRequest.ts";
import type { ListRefsResponse__Output } from "../proto/gen/gitaly/ListRefsResponse.ts";
import type { PostReceivePackRequest } from "../proto/gen/gitaly/PostReceivePackRequest.ts";
import type { PostReceivePackResponse__Output } from "../proto/gen/gitaly/PostReceivePackResponse.ts";
import type { RemoveRepositoryRequest } from "../proto/gen/gitaly/RemoveRepositoryRequest.ts";
import type { SSHReceivePackRequest } from "../proto/gen/gitaly/SSHReceivePackRequest.ts";
import type { SSHReceivePackResponse__Output } from "../proto/gen/gitaly/SSHReceivePackResponse.ts";
import type { SSHUploadArchiveRequest } from "../proto/gen/gitaly/SSHUploadArchiveRequest.ts";
import type { SSHUploadArchiveResponse__Output } from "../proto/gen/gitaly/SSHUploadArchiveResponse.ts";
import type { SSHUploadPackRequest } from "../proto/gen/gitaly/SSHUploadPackRequest.ts";
import type { SSHUploadPackResponse__Output } from "../proto/gen/gitaly/SSHUploadPackResponse.ts";
import type { TreeEntryRequest } from "../proto/gen/gitaly/TreeEntryRequest.ts";
import type { TreeEntryResponse__Output } from "../proto/gen/gitaly/TreeEntryResponse.ts";
import type { UserCommitFilesRequest } from "../proto/gen/gitaly/UserCommitFilesRequest.ts";
import type { UserCommitFilesResponse__Output } from "../proto/gen/gitaly/UserCommitFilesResponse.ts";
import type { AuthenticateLargeFilesRequest } from "../proto/gen/gitaly_gossip/v1/AuthenticateLargeFilesRequest.ts";
import type { AuthenticateLargeFilesResponse__Output } from "../proto/gen/gitaly_gossip/v1/AuthenticateLargeFilesResponse.ts";
import type { CheckRepositoryRequest } from "../proto/gen/gitaly_gossip/v1/CheckRepositoryRequest.ts";
import type { CheckRepositoryResponse__Output } from "../proto/gen/gitaly_gossip/v1/CheckRepositoryResponse.ts";
import type { CollectGarbageRequest } from "../proto/gen/gitaly_gossip/v1/CollectGarbageRequest.ts";
import type { CollectGarbageResponse__Output } from "../proto/gen/gitaly_gossip/v1/CollectGarbageResponse.ts";
import type { CreateRepositoryTokenRequest } from "../proto/gen/gitaly_gossip/v1/CreateRepositoryTokenRequest.ts";
import type { CreateRepositoryTokenResponse__Output } from "../proto/gen/gitaly_gossip/v1/CreateRepositoryTokenResponse.ts";
import type { DatabaseStatusRequest } from "../proto/gen/gitaly_gossip/v1/DatabaseStatusRequest.ts";
import type { DatabaseStatusResponse__Output } from "../proto/gen/gitaly_gossip/v1/DatabaseStatusResponse.ts";
import type { DrainRequest } from "../proto/gen/gitaly_gossip/v1/DrainRequest.ts";
import type { DrainResponse__Output } from "../proto/gen/gitaly_gossip/v1/DrainResponse.ts";
import type { FindMissingLfsObjectsRequest } from "../proto/gen/gitaly_gossip/v1/FindMissingLfsObjectsRequest.ts";
import type { FindMissingLfsObjectsResponse__Output } from "../proto/gen/gitaly_gossip/v1/FindMissingLfsObjectsResponse.ts";
import type { GetRepositoryRequest } from "../proto/gen/gitaly_gossip/v1/GetRepositoryRequest.ts";
import type { GetRepositoryResponse__Output } from "../proto/gen/gitaly_gossip/v1/GetRepositoryResponse.ts";
import type { ListGenerationsRequest } from "../proto/gen/gitaly_gossip/v1/ListGenerationsRequest.ts";
import type { ListGenerationsResponse__Output } from "../proto/gen/gitaly_gossip/v1/ListGenerationsResponse.ts";
import type { ListMembersRequest } from "../proto/gen/gitaly_gossip/v1/ListMembersRequest.ts";
import type { ListMembersResponse__Output } from "../proto/gen/gitaly_gossip/v1/ListMembersResponse.ts";
import type { ListRepositoriesRequest } from "../proto/gen/gitaly_gossip/v1/ListRepositoriesRequest.ts";
import type { ListRepositoriesResponse__Output } from "../proto/gen/gitaly_gossip/v1/ListRepositoriesResponse.ts";
import type { PreviewRingRequest } from "../proto/gen/gitaly_gossip/v1/PreviewRingRequest.ts";
import type { PreviewRingResponse__Output } from "../proto/gen/gitaly_gossip/v1/PreviewRingResponse.ts";
import type { PurgeObjectsRequest } from "../proto/gen/gitaly_gossip/v1/PurgeObjectsRequest.ts";
import type { PurgeObjectsResponse__Output } from "../proto/gen/gitaly_gossip/v1/PurgeObjectsResponse.ts";
import type { RemoveUnchangedRepositoryRequest } from "../proto/gen/gitaly_gossip/v1/RemoveUnchangedRepositoryRequest.ts";
import type { RestoreRepositoryRequest } from "../proto/gen/gitaly_gossip/v1/RestoreRepositoryRequest.ts";
import type { RestoreRepositoryResponse__Output } from "../proto/gen/gitaly_gossip/v1/RestoreRepositoryResponse.ts";
import type { RevokeRepositoryTokenRequest } from "../proto/gen/gitaly_gossip/v1/RevokeRepositoryTokenRequest.ts";
import type { RevokeRepositoryTokenResponse__Output } from "../proto/gen/gitaly_gossip/v1/RevokeRepositoryTokenResponse.ts";
import type { RouteRequest } from "../proto/gen/gitaly_gossip/v1/RouteRequest.ts";
import type { RouteResponse__Output } from "../proto/gen/gitaly_gossip/v1/RouteResponse.ts";
import type { SetDefaultBranchRequest } from "../proto/gen/gitaly_gossip/v1/SetDefaultBranchRequest.ts";
import type { SetDefaultBranchResponse__Output } from "../proto/gen/gitaly_gossip/v1/SetDefaultBranchResponse.ts";
import type { SetExpiryRequest } from "../proto/gen/gitaly_gossip/v1/SetExpiryRequest.ts";
import type { SetExpiryResponse__Output } from "../proto/gen/gitaly_gossip/v1/SetExpiryResponse.ts";
import type { SetPlacementRequest } from "../proto/gen/gitaly_gossip/v1/SetPlacementRequest.ts";
import type { SetPlacementResponse__Output } from "../proto/gen/gitaly_gossip/v1/SetPlacementResponse.ts";
import type { SetProtectionRequest } from "../proto/gen/gitaly_gossip/v1/SetProtectionRequest.ts";
import type { SetProtectionResponse__Output } from "../proto/gen/gitaly_gossip/v1/SetProtectionResponse.ts";
import type { SetSymbolicRefRequest } from "../proto/gen/gitaly_gossip/v1/SetSymbolicRefRequest.ts";
import type { SetSymbolicRefResponse__Output } from "../proto/gen/gitaly_gossip/v1/SetSymbolicRefResponse.ts";
import type { StatusRequest } from "../proto/gen/gitaly_gossip/v1/StatusRequest.ts";
import type { StatusResponse__Output } from "../proto/gen/gitaly_gossip/v1/StatusResponse.ts";
import type { UploadLfsObjectRequest } from "../proto/gen/gitaly_gossip/v1/UploadLfsObjectRequest.ts";
import type { WarmRepositoriesRequest } from "../proto/gen/gitaly_gossip/v1/WarmRepositoriesRequest.ts";
import type { WarmRepositoriesResponse__Output } from "../proto/gen/gitaly_gossip/v1/WarmRepositoriesResponse.ts";

interface CallOptions {
  readonly signal: AbortSignal;
  readonly metadata?: Readonly<Record<string, string>>;
}

/** The calls that the commands make. */
export interface CliClient extends AsyncDisposable {
  readonly cluster: {
    listMembers(request: ListMembersRequest, options: CallOptions): Promise<ListMembersResponse__Output>;
    route(request: RouteRequest, options: CallOptions): Promise<RouteResponse__Output>;
    databaseStatus(request: DatabaseStatusRequest, options: CallOptions): Promise<DatabaseStatusResponse__Output>;
    status(request: StatusRequest, options: CallOptions): Promise<StatusResponse__Output>;
    getRepository(request: GetRepositoryRequest, options: CallOptions): Promise<GetRepositoryResponse__Output>;
    authenticateLargeFiles(request: AuthenticateLargeFilesRequest, options: CallOptions): Promise<AuthenticateLargeFilesResponse__Output>;
    createRepositoryToken(request: CreateRepositoryTokenRequest, options: CallOptions): Promise<CreateRepositoryTokenResponse__Output>;
    findMissingLfsObjects(request: FindMissingLfsObjectsRequest, options: CallOptions): Promise<FindMissingLfsObjectsResponse__Output>;
    uploadLfsObject(requests: AsyncIterable<UploadLfsObjectRequest>, options: CallOptions): Promise<unknown>;
    removeUnchangedRepository(request: RemoveUnchangedRepositoryRequest, options: CallOptions): Promise<unknown>;
    setDefaultBranch(request: SetDefaultBranchRequest, options: CallOptions): Promise<SetDefaultBranchResponse__Output>;
    setSymbolicRef(request: SetSymbolicRefRequest, options: CallOptions): Promise<SetSymbolicRefResponse__Output>;
    revokeRepositoryToken(request: RevokeRepositoryTokenRequest, options: CallOptions): Promise<RevokeRepositoryTokenResponse__Output>;
    setProtection(request: SetProtectionRequest, options: CallOptions): Promise<SetProtectionResponse__Output>;
    setExpiry(request: SetExpiryRequest, options: CallOptions): Promise<SetExpiryResponse__Output>;
    setPlacement(request: SetPlacementRequest, options: CallOptions): Promise<SetPlacementResponse__Output>;
    restoreRepository(request: RestoreRepositoryRequest, options: CallOptions): Promise<RestoreRepositoryResponse__Output>;
    checkRepository(request: CheckRepositoryRequest, options: CallOptions): Promise<CheckRepositoryResponse__Output>;
    collectGarbage(request: CollectGarbageRequest, options: CallOptions): Promise<CollectGarbageResponse__Output>;
    purgeObjects(request: PurgeObjectsRequest, options: CallOptions): Promise<PurgeObjectsResponse__Output>;
    listGenerations(request: ListGenerationsRequest, options: CallOptions): AsyncIterable<ListGenerationsResponse__Output>;
    listRepositories(request: ListRepositoriesRequest, options: CallOptions): AsyncIterable<ListRepositoriesResponse__Output>;
    previewRing(request: PreviewRingRequest, options: CallOptions): AsyncIterable<PreviewRingResponse__Output>;
    drain(request: DrainRequest, options: CallOptions): AsyncIterable<DrainResponse__Output>;
    warmRepositories(request: WarmRepositoriesRequest, options: CallOptions): AsyncIterable<WarmRepositoriesResponse__Output>;
  };
  readonly repository: {
    createRepository(request: CreateRepositoryRequest, options: CallOptions): Promise<unknown>;
    createFork(request: CreateForkRequest, options: CallOptions): Promise<unknown>;
    removeRepository(request: RemoveRepositoryRequest, options: CallOptions): Promise<unknown>;
  };
  readonly commit: {
    treeEntry(request: TreeEntryRequest, options: CallOptions): AsyncIterable<TreeEntryResponse__Output>;
    findCommits(request: FindCommitsRequest, options: CallOptions): AsyncIterable<FindCommitsResponse__Output>;
  };
  readonly operation: {
    userCommitFiles(requests: AsyncIterable<UserCommitFilesRequest>, options: CallOptions): Promise<UserCommitFilesResponse__Output>;
  };
  readonly ref: {
    listRefs(request: ListRefsRequest, options: CallOptions): AsyncIterable<ListRefsResponse__Output>;
  };
  readonly ssh: {
    sshUploadPack(requests: AsyncIterable<SSHUploadPackRequest>, options: CallOptions): AsyncIterable<SSHUploadPackResponse__Output>;
    sshReceivePack(requests: AsyncIterable<SSHReceivePackRequest>, options: CallOptions): AsyncIterable<SSHReceivePackResponse__Output>;
    sshUploadArchive(
      requests: AsyncIterable<SSHUploadArchiveRequest>,
      options: CallOptions,
    ): AsyncIterable<SSHUploadArchiveResponse__Output>;
  };
  readonly smartHttp: {
    postReceivePack(requests: AsyncIterable<PostReceivePackRequest>, options: CallOptions): AsyncIterable<PostReceivePackResponse__Output>;
  };
}

/**
 * Opens a client for the node at `grpc://HOST:PORT`, `grpcs://HOST:PORT` or `unix:PATH`, with the cluster's token if there is one.
 * `deadlineMs` replaces the client's default deadline for unary requests.
 */
export type Connect = (address: string, token: string | undefined, tls: () => ClientTls, deadlineMs?: number) => CliClient;
