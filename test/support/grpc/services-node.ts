import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { type Caller, type Clock, neverAborted, systemClock, systemRandom } from "../../../src/base/index.ts";
import { createRepositoryCache } from "../../../src/cache/index.ts";
import type { CatalogEntry } from "../../../src/catalog/index.ts";
import { createGit, type GitOptions } from "../../../src/git/index.ts";
import type { ServicesDeps } from "../../../src/grpc/services/index.ts";
import { Hooks, type HooksOptions } from "../../../src/hooks/index.ts";
import { openObjectStore } from "../../../src/objectstore/index.ts";
import { type Metrics, noMetrics, silentLogger } from "../../../src/observability/index.ts";
import { postJson } from "../../../src/policy/auth/index.ts";
import {
  ClusteredHousekeeping,
  ClusteredRepositories,
  createGitSessions,
  createSmartHttp,
  LinkedPacks,
  SharedFetches,
  type SharedFetchesOptions,
  type SmartHttp,
} from "../../../src/repository/index.ts";
import { createRepositoryStorage, openPublicObjects, type PublicObjects, type RepositoryStorage } from "../../../src/storage/index.ts";
import type { TaskMonitor } from "../../../src/tasks/index.ts";
import { startSmartHttpFront } from "../repository/smart-http-front.ts";
import { ServicesFixture } from "./services-fixture.ts";

/** A node's real storage, cache and git below the services. Only the catalog and the cluster are simulated. */
export interface ServicesNode extends AsyncDisposable {
  readonly deps: ServicesDeps;
  readonly smartHttp: SmartHttp;
  readonly storage: RepositoryStorage;
  readonly cacheDir: string;
  /** Undefined without `publicUrl`. */
  readonly publicObjects: PublicObjects | undefined;
  readonly upkeep: ClusteredHousekeeping;
  readonly linkedPacks: LinkedPacks;
  /** An upkeep that calls `beforeWrite` when its packs are uploaded, before it writes the generation that names them. */
  upkeepWith(beforeWrite: () => Promise<void>): ClusteredHousekeeping;
  /** The entries that the catalog received. */
  readonly recorded: readonly CatalogEntry[];
  /** The root URL of a plain HTTP front for stock git. */
  readonly url: string;
}

const shared = { clock: systemClock, random: systemRandom, logger: silentLogger, metrics: noMetrics };

/** Starts a node on the object store in `dir/objects`, which nodes may share, with its own cache. */
export async function startServicesNode(
  dir: string,
  name = "n1",
  change: {
    storage?: (storage: RepositoryStorage) => RepositoryStorage;
    clock?: Clock;
    /** Default: each client gets an answer of its own, so that each clone shows the present packs. */
    fetches?: Partial<SharedFetchesOptions>;
    metrics?: Metrics;
    /** Monitors the shared fetches. */
    tasks?: TaskMonitor;
    publicUrl?: string;
    hooks?: Partial<HooksOptions>;
    git?: Partial<GitOptions>;
    /** The nodes that this one knows, and whether each of them lives. */
    nodes?: ReadonlyMap<string, boolean>;
    caller?: Caller;
  } = {},
): Promise<ServicesNode> {
  const store = await openObjectStore(pathToFileURL(join(dir, "objects")).href, shared);
  const probed = createRepositoryStorage({ writer: name }, { ...shared, store });
  await probed.selfTest(neverAborted);
  const storage = change.storage?.(probed) ?? probed;
  const cacheDir = join(dir, `cache-${name}`);
  const cache = await createRepositoryCache({ dir: cacheDir, minFreeBytes: 0 }, { ...shared, clock: change.clock ?? systemClock, storage });
  probed.cacheRefTablesIn(cache.refTables);
  const git = await createGit(change.git ?? {}, shared);
  const linkedPacks = new LinkedPacks();
  const upkeep = new ClusteredHousekeeping({ ...shared, storage: probed, cache, git, linkedPacks });
  const { metrics = noMetrics, tasks } = change;
  const fetches = new SharedFetches(change.fetches ?? { maxDiskBytes: 0 }, { ...shared, metrics, tasks, cache, git });
  const publicObjects = change.publicUrl === undefined ? undefined : openPublicObjects(change.publicUrl, { ...shared, store });
  const fixture = new ServicesFixture();
  const clustered = new ClusteredRepositories(
    { storageName: "default", clusterId: "cluster-1", cacheDir },
    {
      ...{ ...shared, storage, cache, git, fetches, linkedPacks, publicObjects, catalog: fixture.fakeCatalog() },
      hooks: new Hooks(change.hooks ?? {}, { ...shared, git, post: postJson }),
      store,
      cluster: { self: name, nodes: () => change.nodes ?? new Map([[name, true]]), isMine: () => true },
      onUsed: (generation) => upkeep.used(generation),
      prune: (path, signal, which) => upkeep.prune(path, signal, which),
      optimize: (path, wish, signal) => upkeep.optimize(path, wish, signal),
    },
  );
  const repositories = () => clustered;
  const smartHttp = createSmartHttp(repositories);
  const sessions = createGitSessions(repositories, { clock: systemClock });
  const deps: ServicesDeps = { ...fixture.deps, repositories, smartHttp, sessions, filterHistory: git.filterHistory };
  const front = await startSmartHttpFront(smartHttp, change.caller);
  return {
    deps,
    smartHttp,
    storage,
    cacheDir,
    publicObjects,
    upkeep,
    linkedPacks,
    upkeepWith: (beforeWrite) => {
      const adopt: typeof cache.adopt = async (...args) => {
        await beforeWrite();
        return await cache.adopt(...args);
      };
      const slow = new Proxy(cache, { get: (target, key) => (key === "adopt" ? adopt : boundMember(target, key)) });
      return new ClusteredHousekeeping({ ...shared, storage: probed, cache: slow, git, linkedPacks });
    },
    recorded: fixture.recorded,
    url: front.url,
    [Symbol.asyncDispose]: async () => {
      await front[Symbol.asyncDispose]();
      await clustered[Symbol.asyncDispose]();
      fetches[Symbol.dispose]();
      await git[Symbol.asyncDispose]();
      await cache[Symbol.asyncDispose]();
      await probed[Symbol.asyncDispose]();
      await store[Symbol.asyncDispose]();
    },
  };
}

/** A member of an object for a proxy of it; a method keeps its object. */
export function boundMember<T extends object>(target: T, key: string | symbol): unknown {
  const value: unknown = Reflect.get(target, key, target);
  return typeof value === "function" ? value.bind(target) : value;
}
