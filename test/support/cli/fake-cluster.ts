import type { CliClient, Connect } from "../../../src/cli/client.ts";
import type { Member__Output } from "../../../src/proto/gen/gitaly_gossip/v1/Member.ts";
import type { RepositoryInfo__Output } from "../../../src/proto/gen/gitaly_gossip/v1/RepositoryInfo.ts";
import type { StatusResponse__Output } from "../../../src/proto/gen/gitaly_gossip/v1/StatusResponse.ts";

/** A member as a node reports it. */
export function fakeMember(name: string, more: Partial<Member__Output> = {}): Member__Output {
  return {
    name,
    status: "ready",
    grpcAddress: `${name}:8075`,
    httpUrl: `http://${name}:8076`,
    gossipAddress: `${name}:7946`,
    weight: 1,
    zone: "",
    version: "1.2.3",
    grpcTls: false,
    note: "",
    loadPercent: 0,
    ...more,
  };
}

/** A node's answer to Status. */
export function fakeStatus(node: string, more: Partial<StatusResponse__Output> = {}): StatusResponse__Output {
  return {
    node,
    clusterId: "c1",
    state: "ready",
    version: "1.2.3",
    gitVersion: "2.44.0",
    uptimeSeconds: "93784",
    ringFingerprint: "00000000000000aa",
    memberCount: 3,
    siteCount: 2,
    checks: [],
    objectStorage: "file:///d/objects",
    database: "embedded",
    cacheBytes: "1536",
    storages: [{ name: "default", httpUrl: `http://${node}:8076` }],
    standalone: false,
    disks: [{ name: "data", roomBytes: "1048576", sizeBytes: "4194304" }],
    drain: null,
    ...more,
  };
}

/** A repository as a node reports it. */
export function fakeRepository(relativePath: string, more: Partial<RepositoryInfo__Output> = {}): RepositoryInfo__Output {
  return {
    relativePath,
    id: "r1",
    objectFormat: "sha1",
    defaultBranch: Buffer.from("main"),
    generation: "7",
    replicas: 1,
    sizeBytes: "2048",
    refs: "3",
    packs: "2",
    createdAtMs: "1",
    expiresAtMs: "0",
    updatedAtMs: "2",
    zone: "",
    zonePinned: false,
    ...more,
  };
}

/** The responses of a cluster's nodes. A test fails if it makes a call that has no response here, except Status. */
export interface FakeCluster {
  readonly cluster?: Partial<CliClient["cluster"]>;
  readonly repository?: Partial<CliClient["repository"]>;
  readonly ref?: Partial<CliClient["ref"]>;
  readonly commit?: Partial<CliClient["commit"]>;
  readonly operation?: Partial<CliClient["operation"]>;
  readonly smartHttp?: Partial<CliClient["smartHttp"]>;
  readonly ssh?: Partial<CliClient["ssh"]>;
  /** Answers Status by the address of the connection. Default: the node has the name of its host. */
  readonly statusAt?: (address: string, signal: AbortSignal) => Promise<StatusResponse__Output>;
}

/** Connects to a simulated cluster. `dialled` receives every address. */
export function fakeConnect(
  { cluster = {}, repository = {}, ref = {}, commit = {}, operation = {}, smartHttp = {}, ssh = {}, statusAt }: FakeCluster,
  dialled: string[] = [],
): Connect {
  const unexpected = () => {
    throw new Error("the test does not expect this call");
  };
  return (address) => {
    dialled.push(address);
    return {
      cluster: {
        listMembers: unexpected,
        databaseStatus: unexpected,
        route: unexpected,
        findMissingLfsObjects: unexpected,
        uploadLfsObject: unexpected,
        removeUnchangedRepository: unexpected,
        ...{ getRepository: unexpected, createRepositoryToken: unexpected, authenticateLargeFiles: unexpected },
        ...{ setDefaultBranch: unexpected, setSymbolicRef: unexpected, setProtection: unexpected, revokeRepositoryToken: unexpected },
        ...{ setExpiry: unexpected, setPlacement: unexpected, listGenerations: unexpected, restoreRepository: unexpected },
        ...{ restoreGeneration: unexpected, restoreFromBackup: unexpected, repairFromBackup: unexpected },
        ...{ checkRepository: unexpected, collectGarbage: unexpected, purgeObjects: unexpected },
        ...{ listRepositories: unexpected, warmRepositories: unexpected, previewRing: unexpected, drain: unexpected },
        status: async (_, { signal }) => (statusAt ? statusAt(address, signal) : fakeStatus(new URL(address).hostname)),
        ...cluster,
      },
      repository: { createRepository: unexpected, createFork: unexpected, removeRepository: unexpected, ...repository },
      ref: { listRefs: unexpected, ...ref },
      commit: { treeEntry: unexpected, findCommits: unexpected, ...commit },
      operation: { userCommitFiles: unexpected, ...operation },
      ssh: { sshUploadPack: unexpected, sshReceivePack: unexpected, sshUploadArchive: unexpected, ...ssh },
      smartHttp: { postReceivePack: unexpected, ...smartHttp },
      [Symbol.asyncDispose]: async () => {},
    };
  };
}
