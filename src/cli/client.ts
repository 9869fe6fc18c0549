import type { ClientTls, GitalyClient } from "../client/index.ts";

interface CallOptions {
  readonly signal: AbortSignal;
  readonly metadata?: Readonly<Record<string, string>>;
}

/** The client also takes one message in place of a stream. The commands always pass a stream. */
type RequestOf<Accepted> = [Extract<Accepted, AsyncIterable<unknown>>] extends [never]
  ? Accepted
  : Extract<Accepted, AsyncIterable<unknown>>;

/** Some methods of a service, each with a required signal. */
type Calls<Service, Names extends keyof Service> = {
  readonly [Name in Names]: Service[Name] extends (request: infer Accepted) => infer Result
    ? (request: RequestOf<Accepted>, options: CallOptions) => Result
    : never;
};

/** The calls that the commands make. */
export interface CliClient extends AsyncDisposable {
  readonly cluster: Calls<
    GitalyClient["cluster"],
    | "listMembers"
    | "route"
    | "databaseStatus"
    | "status"
    | "getRepository"
    | "authenticateLargeFiles"
    | "createRepositoryToken"
    | "findMissingLfsObjects"
    | "uploadLfsObject"
    | "removeUnchangedRepository"
    | "setDefaultBranch"
    | "setSymbolicRef"
    | "revokeRepositoryToken"
    | "setProtection"
    | "setExpiry"
    | "setPlacement"
    | "restoreRepository"
    | "restoreGeneration"
    | "checkRepository"
    | "repairFromBackup"
    | "restoreFromBackup"
    | "collectGarbage"
    | "purgeObjects"
    | "listGenerations"
    | "listRepositories"
    | "previewRing"
    | "drain"
    | "warmRepositories"
  >;
  readonly repository: Calls<GitalyClient["repository"], "createRepository" | "createFork" | "removeRepository">;
  readonly commit: Calls<GitalyClient["commit"], "treeEntry" | "findCommits">;
  readonly operation: Calls<GitalyClient["operation"], "userCommitFiles">;
  readonly ref: Calls<GitalyClient["ref"], "listRefs">;
  readonly ssh: Calls<GitalyClient["ssh"], "sshUploadPack" | "sshReceivePack" | "sshUploadArchive">;
  readonly smartHttp: Calls<GitalyClient["smartHttp"], "postReceivePack">;
}

/**
 * Opens a client for the node at `grpc://HOST:PORT`, `grpcs://HOST:PORT` or `unix:PATH`, with the cluster's token if there is one.
 * `deadlineMs` replaces the client's default deadline for unary requests.
 */
export type Connect = (address: string, token: string | undefined, tls: () => ClientTls, deadlineMs?: number) => CliClient;
