import { availableParallelism } from "node:os";
import type { Catalog, CatalogDatabase } from "../../catalog/index.ts";
import {
  copyHolders,
  databaseConflict,
  livenessOf,
  meteredReads,
  nodesWithoutRelay,
  openStandbyNotifier,
  type PeerCredentials,
  persistedRevocations,
  purgeOtherCaches,
  RevokedTokens,
  reportWrite,
  Takeover,
} from "../../cluster/index.ts";
import type { Config } from "../../config/index.ts";
import { defaultLimits } from "../../git/index.ts";
import { type LfsService, poolLfsStores } from "../../lfs/index.ts";
import { Compactor, ReadMeter } from "../../maintenance/index.ts";
import { publicEndpointProblem, SigningWatch } from "../../objectstore/index.ts";
import { ClusteredHousekeeping, ClusteredRepositories, LinkedPacks, SharedFetches } from "../../repository/index.ts";
import { ownersOf } from "../../routing/index.ts";
import { openPublicObjects, type PublicObjects } from "../../storage/index.ts";
import type { PeriodicTask } from "../../tasks/index.ts";
import { dispose, disposeAsync } from "../close-stack.ts";
import type { NodeParts } from "../node-parts.ts";
import { openHooks, storedHooksDir } from "../open-hooks.ts";
import { openLfsService } from "../open-lfs.ts";
import type { StartedGossip } from "./enter-gossip.ts";
import type { OpenedStorage, StorageEvents } from "./open-storage.ts";

interface OpenRepositoriesDeps {
  readonly credentials: PeerCredentials;
  readonly database: CatalogDatabase;
  readonly catalog: Catalog;
  readonly stored: OpenedStorage;
  readonly gossip: StartedGossip;
  readonly events: StorageEvents;
}

/** What a member of a cluster serves, and what keeps that warm and compact. The node closes them. */
export interface OpenedRepositories {
  readonly repositories: ClusteredRepositories;
  readonly lfs: LfsService;
  /** Undefined if clients get all objects from the node. */
  readonly publicObjects: PublicObjects | undefined;
  /** Undefined if the node signs no URLs of the store. */
  readonly signingCheck: PeriodicTask | undefined;
  readonly revokedTokens: RevokedTokens;
  readonly takeover: Takeover;
  readonly compactor: Compactor;
  readonly meter: ReadMeter;
}

/** Errors: `bad_config`. */
export async function openRepositories(
  config: Config,
  parts: NodeParts,
  { credentials, database, catalog, stored, gossip, events }: OpenRepositoriesDeps,
  signal: AbortSignal,
): Promise<OpenedRepositories> {
  const { clock, random, logger, metrics, tracer, tasks, closing, dataDir, name, git, views } = parts;
  const { store, storage, cache, cacheDir, originId } = stored;
  const { membership, recordFormat } = gossip;
  const { storageName, heat } = config.cluster;
  /** This node's rank among the owners of a repository. */
  const rankOf = (relativePath: string) => {
    const owners = ownersOf(views.current.ring, { storageName, relativePath }, catalog.placementOf(relativePath));
    const rank = owners.findIndex((owner) => owner.name === name);
    return rank < 0 ? undefined : rank;
  };

  const persisted = persistedRevocations(dataDir, originId, logger);
  const revokedTokens = new RevokedTokens(
    { acceptsTokens: config.httpAccess.tokenKeys.length > 0 },
    { clock, random, logger, tasks, store, recordFormat, pin: () => membership.pins.lowest, view: () => views.current, persisted },
  );
  await revokedTokens.refresh(signal);

  const takeover = new Takeover(config, { node: parts, database, cache, catalog, store, membership });
  const standbys = openStandbyNotifier({ node: parts, catalog, calls: { ...credentials, storageName } });
  closing.use("standbys", standbys, disposeAsync);
  const meter = new ReadMeter({ clock });
  const linkedPacks = new LinkedPacks();
  const housekeeping = new ClusteredHousekeeping({ logger, storage, cache, git, linkedPacks });
  const fetches = new SharedFetches({ maxDiskBytes: config.cache.maxAnswerBytes }, { clock, logger, metrics, tasks, cache, git });
  closing.use("shared fetches", fetches, dispose);
  const { publicUrl, onOutage } = config.objectStorage;
  const signing = new SigningWatch({ hasPublicEndpoint: publicUrl !== undefined }, { clock, random, logger, tasks, store });
  const isPublic = publicUrl !== undefined && publicEndpointProblem(store) === "";
  const publicObjects = isPublic ? openPublicObjects(publicUrl, { clock, random, store: signing.store }) : undefined;

  const repositories = new ClusteredRepositories(
    { storageName, clusterId: originId, cacheDir, onOutage },
    {
      clock,
      random,
      logger,
      metrics,
      tracer,
      tasks,
      store,
      storage,
      cache,
      git,
      catalog,
      fetches,
      linkedPacks,
      publicObjects,
      pushRestrictions: config.git.pushRestrictions,
      hooks: await openHooks(config, { clock, logger, tracer, git, scripts: parts.scripts }),
      storedHooksDir: await storedHooksDir(config, dataDir),
      cluster: {
        self: name,
        nodes: () => livenessOf(views.current),
        isMine: (path) => rankOf(path) === 0,
        withoutRelay: () => nodesWithoutRelay(views.current),
      },
      signingProblem: () => signing.problem,
      catalogConflict: () => databaseConflict(views.current),
      peers: () => copyHolders(views.current, storageName, credentials),
      purgeOtherCaches: (path, limited) => purgeOtherCaches(path, views.current, credentials, limited),
      prune: (path, limited, which) => housekeeping.prune(path, limited, which),
      optimize: (path, options, limited) => housekeeping.optimize(path, options, limited),
      onRead: meteredReads(heat, meter),
      onUsed: (generation) => {
        housekeeping.used(generation);
        takeover.recordUse(generation.path);
      },
    },
  );
  closing.use("repositories", repositories, disposeAsync);
  events.on("written", (generation, previous) => {
    if (generation.sameAs === undefined) reportWrite(standbys, generation, previous);
    repositories.noteWritten(generation);
  });

  const maxRunning = config.storage.compactions ?? defaultLimits().compactions;
  const isBusy = () => git.running >= availableParallelism();
  const isAllowed = () => stored.fence.allowsMaintenance;
  const compactor = new Compactor({ maxRunning }, { clock, random, logger, metrics, tasks, housekeeping, rankOf, isBusy, isAllowed });
  closing.use("compaction", compactor, disposeAsync);
  const lfs = openLfsService(
    config,
    poolLfsStores({ direct: config.lfs.signedUrls }, { clock, random, storage, store: signing.store }),
    parts,
  );
  const signingCheck = config.lfs.signedUrls || publicUrl !== undefined ? signing.task : undefined;
  return { repositories, lfs, publicObjects, signingCheck, revokedTokens, takeover, compactor, meter };
}
