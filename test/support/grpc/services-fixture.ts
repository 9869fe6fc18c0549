import { type Clock, CodedError, defaultPlacement, MemoryBudget, systemClock, systemRandom } from "../../../src/base/index.ts";
import type { RepositoryCache, VersionPin } from "../../../src/cache/index.ts";
import type { Catalog, CatalogEntry } from "../../../src/catalog/index.ts";
import type { Git, GitObject } from "../../../src/git/index.ts";
import { type CallContext, rpcNamesOf } from "../../../src/grpc/server/index.ts";
import {
  createServices,
  type DrainProgress,
  type LeaseHolder,
  type NodeCheck,
  type PeerProbes,
  type ServicesDeps,
} from "../../../src/grpc/services/index.ts";
import { Hooks } from "../../../src/hooks/index.ts";
import type { StoreHealth } from "../../../src/objectstore/index.ts";
import { silentLogger } from "../../../src/observability/index.ts";
import { postJson } from "../../../src/policy/auth/index.ts";
import type { Repository__Output } from "../../../src/proto/gen/gitaly/Repository.ts";
import type { RefEntry } from "../../../src/refs/index.ts";
import { ClusteredRepositories, createGitSessions, createSmartHttp, LinkedPacks } from "../../../src/repository/index.ts";
import { Ring } from "../../../src/ring/index.ts";
import type { MemberInfo, MemberView } from "../../../src/routing/index.ts";
import type { Generation, PublishRequest, PublishResult, RepositoryStorage } from "../../../src/storage/index.ts";
import { memberInfo } from "../cluster/member-view.ts";
import { repositoryTokens } from "../policy/repository-tokens.ts";
import { refTableOf } from "../refs/ref-tables.ts";
import { MemoryObjectStore } from "../storage/memory-object-store.ts";

/** A repository as a test describes it. */
export interface FakeRepository {
  generation: Generation;
  refs: RefEntry[];
}

/** A first generation with the given `content`. */
export function fakeGeneration(path: string, content: Partial<Generation> = {}): Generation {
  const none = { change: undefined, lastDrop: undefined, commitGraph: undefined, expiresAtMs: 0, ancestors: [], holders: [] };
  return {
    ...none,
    format: 1,
    n: 1,
    parentDigest: "",
    txid: "t1",
    writer: "n1",
    writtenAtMs: 2000,
    state: "live",
    repoId: `id-of-${path}`,
    poolId: "p1",
    path,
    objectFormat: "sha1",
    createdAtMs: 1000,
    head: "refs/heads/main",
    refTables: [],
    inlineRefTable: new Uint8Array(),
    packs: [],
    settings: { replicas: 0, placement: "" },
    pruneEpoch: 0,
    gcEpoch: 0,
    bumpGen: 0,
    headChosen: false,
    symbolicRefs: new Map(),
    protectedBranches: [],
    trash: {},
    digest: `digest-of-${path}-${content.n ?? 1}`,
    ...content,
  };
}

/** A ready member. */
export function fakeMember(name: string, content: Partial<MemberInfo> = {}): MemberInfo {
  return memberInfo(name, { version: "1.0.0", ...content });
}

/** A view in which the ready members own the repositories. */
export function fakeView(members: readonly MemberInfo[], replicas = 1): MemberView {
  return {
    self: members[0]?.name ?? "",
    members,
    ring: new Ring(
      members.filter((member) => member.status === "ready"),
      { replicas },
    ),
  };
}

/** The repository field of a request. */
export function repositoryMessage(relativePath: string, storageName = "default"): Repository__Output {
  return { storageName, relativePath, gitObjectDirectory: "", gitAlternateObjectDirectories: [], glRepository: "", glProjectPath: "" };
}

/** Collects all items of an iterable. */
export async function collect<T>(items: AsyncIterable<T>): Promise<T[]> {
  const all: T[] = [];
  for await (const item of items) all.push(item);
  return all;
}

const noSidechannel = async () => {
  throw new CodedError("internal", "this test has no sidechannel");
};
const noWishes = {
  openSidechannel: noSidechannel,
  maxStalenessMs: undefined,
  consistency: undefined,
  metadata: () => undefined,
  setTrailer: () => {},
  caller: { user: "", address: "127.0.0.1", action: "test", correlationId: "c1" },
  onOpen: () => {},
  onDenied: () => {},
};

/** In-memory versions of the parts that the services use. Tests set and observe them. */
export class ServicesFixture {
  readonly repositories = new Map<string, FakeRepository>();
  /** The results of `readObject`, by revision. */
  readonly objects = new Map<string, GitObject>();
  readonly recorded: CatalogEntry[] = [];
  readonly removed: { path: string; repoId: string; generation: number }[] = [];
  readonly published: PublishRequest[] = [];
  openLeases = 0;
  listeners = new Set<() => void>();
  storeHealth: StoreHealth = { state: "proven", message: "" };
  catalogHealth = { ok: true, message: "" };
  nodeState: { state: "warming" | "ready" | "draining"; checks: readonly NodeCheck[] } = { state: "ready", checks: [] };
  drainProgress: DrainProgress | undefined;
  clock: Clock = systemClock;
  cacheDir = "/";
  tokenKeys: readonly string[] = [];
  requiresHttpAuth = false;
  probes: PeerProbes | undefined;
  leases: LeaseHolder | undefined;
  git: Partial<Git> = {};
  cache: Partial<RepositoryCache> = {};
  storage: Partial<RepositoryStorage> = {};
  catalog: Partial<Catalog> = {};
  #view = fakeView([fakeMember("n1")]);

  add(path: string, refs: Readonly<Record<string, string | RefEntry>> = {}, content: Partial<Generation> = {}): FakeRepository {
    const values = Object.entries(refs).map(([name, value]) => (typeof value === "string" ? { name, oid: value } : value));
    const repository = { generation: fakeGeneration(path, content), refs: values.sort((a, b) => (a.name < b.name ? -1 : 1)) };
    this.repositories.set(path, repository);
    return repository;
  }

  /** Replaces the view and notifies its listeners. */
  setView(view: MemberView): void {
    this.#view = view;
    for (const listener of [...this.listeners]) listener();
  }

  /** A call in the form that handlers receive. */
  call(signal: AbortSignal = new AbortController().signal): CallContext {
    return { method: "test", signal, correlationId: "c1", peer: "127.0.0.1:1", logger: silentLogger, ...noWishes };
  }

  get deps(): ServicesDeps {
    const clustered = this.clustered();
    const repositories = () => clustered;
    return {
      tokens: repositoryTokens(this.tokenKeys, this.clock),
      clock: this.clock,
      logger: silentLogger,
      repositories,
      smartHttp: createSmartHttp(repositories),
      lfs: () => {
        throw new Error("this test has no LFS store");
      },
      openLfsObject: async () => undefined,
      requiresHttpAuth: () => this.requiresHttpAuth,
      sessions: createGitSessions(repositories, { clock: this.clock }),
      standalone: false,
      storageNames: ["default"],
      openStorage: () => {
        throw new Error("this test has no other storage");
      },
      filterHistory: () => Promise.reject(new Error("this test has no git")),
      openRemote: () => Promise.reject(new Error("this test has no remote")),
      placementOf: (path) => this.fakeCatalog().placementOf(path),
      node: {
        name: "n1",
        version: "1.2.3",
        gitVersion: "2.45.0",
        storages: () => [{ name: "default", httpUrl: "http://n1:8076" }],
        cacheBytes: () => 4096,
        disks: () => [{ name: "data", roomBytes: 1024, sizeBytes: 2048 }],
        drainProgress: () => this.drainProgress,
        startedAtMs: this.clock.monotonic() - 90_500,
        clusterId: () => "cluster-1",
        locations: () => ({ objectStorage: "file:///objects", database: "postgres://db" }),
        state: () => this.nodeState,
        storageStatuses: () => clustered.storages,
        diagnostics: () => clustered.checks,
      },
      view: () => this.#view,
      routingView: () => this.#view,
      probes: () => this.probes,
      settings: { digest: async () => ({}), compare: async () => [] },
      leases: () => this.leases,
      onViewChange: (listener) => {
        this.listeners.add(listener);
        return { [Symbol.dispose]: () => void this.listeners.delete(listener) };
      },
      warm: async function* () {},
      warmOwners: async () => [],
      drain: () => () => ({ step: "done", runningCalls: 0 }),
      bootstrap: () => undefined,
      database: () => undefined,
    };
  }

  /** The repositories of a cluster over this fixture's storage, cache, git and catalog. */
  clustered(): ClusteredRepositories {
    const parts = {
      storage: this.#storage(),
      cache: this.#cache(),
      git: this.#git(),
      catalog: this.fakeCatalog(),
      linkedPacks: new LinkedPacks(),
    };
    return new ClusteredRepositories(
      { storageName: "default", clusterId: "cluster-1", cacheDir: this.cacheDir },
      {
        ...{ ...parts, clock: this.clock, logger: silentLogger, onUsed: () => {}, prune: async () => {}, optimize: async () => {} },
        hooks: new Hooks({}, { git: parts.git, post: postJson, clock: this.clock, logger: silentLogger }),
        random: systemRandom,
        store: new MemoryObjectStore(),
        cluster: { self: "n1", nodes: () => new Map(), isMine: () => true },
      },
    );
  }

  lease(path: string): VersionPin {
    const repository = this.repositories.get(path);
    if (!repository) throw new CodedError("repository_not_found", "repository not found");
    return this.#leaseOf(repository.generation, repository.refs);
  }

  #leaseOf(generation: Generation, refs: readonly RefEntry[]): VersionPin {
    this.openLeases++;
    return {
      generation,
      objectFormat: generation.objectFormat,
      head: generation.head,
      refs: refTableOf(refs, generation.objectFormat),
      symbolicRefs: generation.symbolicRefs,
      snapshot: async () => ({ gitDir: "", objectDir: "" }),
      [Symbol.asyncDispose]: async () => void this.openLeases--,
    };
  }

  #cache(): RepositoryCache {
    return {
      sizeBytes: 4096,
      onlyCopies: { keep: async () => undefined, of: () => [], release: async () => {} },
      acquire: async (path) => this.lease(path),
      acquireGeneration: async (generation) => this.#leaseOf(generation, this.repositories.get(generation.path)?.refs ?? []),
      fill: async () => 0,
      quarantine: async () => ({ dir: "/quarantine", [Symbol.asyncDispose]: async () => {} }),
      adopt: async () => 0,
      discard: () => {},
      reportDamage: async () => 0,
      purge: async () => 0,
      [Symbol.asyncDispose]: async () => {},
      ...this.cache,
    };
  }

  #storage(): RepositoryStorage {
    const missing = () => new CodedError("repository_not_found", "repository not found");
    const notFaked = async () => {
      throw new CodedError("internal", "this test has no such storage method");
    };
    return {
      ...{ selfTest: notFaked, setHealth: () => {}, cacheRefTablesIn: () => {} },
      changeSettings: notFaked,
      draft: notFaked,
      leased: () => undefined,
      leasedToWrite: async () => undefined,
      ...{ setExpiry: notFaked, removeExpired: notFaked, fork: notFaked, restore: notFaked, history: notFaked },
      setProtection: notFaked,
      removeIf: notFaked,
      previewRestore: notFaked,
      openBackup: notFaked,
      historyPastDamage: notFaked,
      generationAt: notFaked,
      repair: {
        ...{
          checkKnownRecord: notFaked,
          restoreNewestRecords: notFaked,
          storedNewest: notFaked,
          check: notFaked,
          artifactDamage: notFaked,
          upload: notFaked,
        },
        dropOptional: notFaked,
        paths: async function* () {},
        refTableBytes: () => undefined,
      },
      ...{ replacePacks: notFaked, mergeRefTables: notFaked, addChecksums: notFaked, collect: notFaked, pools: async function* () {} },
      replaceCommitGraph: notFaked,
      sweepPool: notFaked,
      recentArtifacts: notFaked,
      purge: {
        poolsOf: notFaked,
        recordPurge: notFaked,
        artifacts: notFaked,
        fetch: notFaked,
        deleteLfsObjects: notFaked,
        storedNames: notFaked,
        incarnations: notFaked,
      },
      health: this.storeHealth,
      newest: async (path) => this.repositories.get(path)?.generation,
      lastKnown: (path) => {
        const generation = this.repositories.get(path)?.generation;
        return generation && { generation, ageMs: 0 };
      },
      create: async (path, { objectFormat, head }) => {
        if (this.repositories.has(path)) throw new CodedError("repository_exists", "repository exists already");
        return this.add(path, {}, { objectFormat, head }).generation;
      },
      setHead: async (path, head) => {
        const repository = this.repositories.get(path);
        if (!repository) throw missing();
        repository.generation = { ...repository.generation, n: repository.generation.n + 1, head, headChosen: true };
        return repository.generation;
      },
      setSymbolicRef: async () => {
        throw missing();
      },
      remove: async (path) => {
        const repository = this.repositories.get(path);
        if (!repository) throw missing();
        this.repositories.delete(path);
        return { ...repository.generation, n: repository.generation.n + 1, state: "deleted" };
      },
      publish: async (request) => this.#publish(request),
      refTable: async (generation) => ({ refs: this.lease(generation.path).refs, [Symbol.dispose]: () => {} }),
      fetchArtifact: async () => {},
      paths: async function* () {},
      [Symbol.asyncDispose]: async () => {},
      ...this.storage,
    };
  }

  #publish(request: PublishRequest): PublishResult {
    this.published.push(request);
    const repository = this.repositories.get(request.path);
    if (!repository) throw new CodedError("repository_not_found", "repository not found");
    repository.generation = { ...repository.generation, n: repository.generation.n + 1 };
    return { generation: repository.generation, results: request.updates.map(({ ref }) => ({ ref, status: "ok" })), packs: [] };
  }

  #git(): Git {
    const none = () => {
      throw new Error("not expected in this test");
    };
    return {
      signer: { committer: undefined, sign: async () => undefined, hasSigned: async () => false, openKeyring: none },
      memory: new MemoryBudget(),
      version: "2.45.0",
      checkProgram: none,
      running: 0,
      advertise: none,
      uploadPack: none,
      createDraft: none,
      ...{ negotiatedFetch: none, uploadArchive: none },
      receivePack: none,
      maxPackBytes: 2 ** 30,
      checkTogether: none,
      quarantine: none,
      readObject: async (_view, revision) => this.objects.get(revision),
      readMany: async (_view, revisions) => revisions.map((revision) => this.objects.get(revision)),
      describeObject: async (_view, revision) => this.objects.get(revision),
      output: none,
      commitGraph: none,
      peel: none,
      packer: { merge: none, repack: none, copyHistory: none, packRemainder: none, packRecent: none, writeCommitGraph: none },
      ...{ holdsExactly: none, historyBytes: none, packHistory: none, fsck: none, indexPackFile: none },
      parseConfig: none,
      runHook: none,
      listRefs: none,
      writeSymbolicRef: none,
      startRefTransaction: none,
      ...{ gc: none, openRemote: none, filterHistory: none, setConfig: none },
      [Symbol.asyncDispose]: async () => {},
      ...this.git,
    };
  }

  /** A catalog that records its entries. */
  fakeCatalog(): Catalog {
    return {
      health: this.catalogHealth,
      databaseId: undefined,
      record: (entry) => void this.recorded.push(entry),
      recordRemoved: (path, repoId, generation) => void this.removed.push({ path, repoId, generation }),
      find: async () => undefined,
      list: async () => [],
      ...{ expired: async () => [], recentlyUsed: async () => [], noteUses: async () => {} },
      openToken: () => undefined,
      awaitCatalogWrite: async () => {},
      placementOf: () => defaultPlacement,
      onPlacementChanges: () => ({ [Symbol.dispose]: () => {} }),
      noteHeat: async () => {},
      flush: async () => {},
      [Symbol.asyncDispose]: async () => {},
      ...this.catalog,
    };
  }
}

/** The RPCs that a node serves besides those of every gRPC server, for example `gitaly.RefService/ListRefs`. */
export const rpcNames: readonly string[] = rpcNamesOf(createServices(new ServicesFixture().deps));
