import type { AnalysisServiceDefinition } from "../../proto/gen/gitaly/AnalysisService.ts";
import type { BackupServiceDefinition } from "../../proto/gen/gitaly/BackupService.ts";
import type { BlobServiceDefinition } from "../../proto/gen/gitaly/BlobService.ts";
import type { CleanupServiceDefinition } from "../../proto/gen/gitaly/CleanupService.ts";
import type { CommitServiceDefinition } from "../../proto/gen/gitaly/CommitService.ts";
import type { ConflictsServiceDefinition } from "../../proto/gen/gitaly/ConflictsService.ts";
import type { DiffServiceDefinition } from "../../proto/gen/gitaly/DiffService.ts";
import type { ObjectPoolServiceDefinition } from "../../proto/gen/gitaly/ObjectPoolService.ts";
import type { OperationServiceDefinition } from "../../proto/gen/gitaly/OperationService.ts";
import type { RefServiceDefinition } from "../../proto/gen/gitaly/RefService.ts";
import type { RemoteServiceDefinition } from "../../proto/gen/gitaly/RemoteService.ts";
import type { RepositoryServiceDefinition } from "../../proto/gen/gitaly/RepositoryService.ts";
import type { ServerServiceDefinition } from "../../proto/gen/gitaly/ServerService.ts";
import type { SmartHTTPServiceDefinition } from "../../proto/gen/gitaly/SmartHTTPService.ts";
import type { SSHServiceDefinition } from "../../proto/gen/gitaly/SSHService.ts";
import type { ClusterServiceDefinition } from "../../proto/gen/gitaly_gossip/v1/ClusterService.ts";

/** The generated definitions also have an index signature, which would accept any name. */
type Named<Service> = { [Name in keyof Service as string extends Name ? never : Name]: Service[Name] };

type GitalyRpcs = Named<ServerServiceDefinition> &
  Named<RepositoryServiceDefinition> &
  Named<BlobServiceDefinition> &
  Named<RefServiceDefinition> &
  Named<CommitServiceDefinition> &
  Named<DiffServiceDefinition> &
  Named<OperationServiceDefinition> &
  Named<ConflictsServiceDefinition> &
  Named<ObjectPoolServiceDefinition> &
  Named<AnalysisServiceDefinition> &
  Named<BackupServiceDefinition> &
  Named<CleanupServiceDefinition> &
  Named<RemoteServiceDefinition> &
  Named<SmartHTTPServiceDefinition> &
  Named<SSHServiceDefinition>;

/** If both have an RPC of one name, it means Gitaly's. */
type Rpcs = GitalyRpcs & Omit<Named<ClusterServiceDefinition>, keyof GitalyRpcs>;

/** The request of an RPC, as its handler receives it. Three have bytes where proto/ declares strings: see `withByteRevisions`. */
export type RequestOf<Name extends keyof Rpcs> = Name extends "ListCommits" | "ListBlobs" | "ListLFSPointers"
  ? Omit<Declared<Name>, "revisions"> & { revisions: (string | Buffer)[] }
  : Declared<Name>;

type Declared<Name extends keyof Rpcs> = ReturnType<Rpcs[Name]["requestDeserialize"]>;

/** The response of an RPC, as its handler builds it. */
export type ResponseOf<Name extends keyof Rpcs> = Parameters<Rpcs[Name]["responseSerialize"]>[0];
