import { pathToFileURL } from "node:url";
import { neverAborted, systemClock, systemRandom } from "../../../src/base/index.ts";
import {
  type Catalog,
  type CatalogDatabase,
  type CatalogEntry,
  type ChangeSource,
  createCatalog,
  type RepositorySource,
} from "../../../src/catalog/index.ts";
import { createLoadBalancer, type LoadBalancer } from "../../../src/db/index.ts";
import { openObjectStore } from "../../../src/objectstore/index.ts";
import { noMetrics, silentLogger } from "../../../src/observability/index.ts";
import { createRepositorySource } from "../../../src/repository/index.ts";
import { CloseStack, disposeAsync } from "../../../src/server/close-stack.ts";
import { changedRepositories, RepositoryScan, type RepositoryStorage } from "../../../src/storage/index.ts";
import { tempDir } from "../base/temp-dir.ts";
import type { PostgresCluster } from "../db/postgres-cluster.ts";
import { provenStorage, push, withChangeMarks } from "../storage/scratch-storage.ts";

const parts = { clock: systemClock, random: systemRandom, logger: silentLogger, metrics: noMetrics };

/** Repositories in a directory store, with a catalog database. */
export interface CatalogScene extends AsyncDisposable {
  readonly parts: typeof parts;
  readonly storage: RepositoryStorage;
  readonly source: RepositorySource;
  readonly changes: ChangeSource;
  readonly database: LoadBalancer;
  /** Another storage on the same directory, like that of another process. It leaves no change marks. */
  openStorage(): Promise<RepositoryStorage>;
  /** A node's catalog. It is closed with the scene. */
  openCatalog(): Promise<Catalog>;
  create(path: string): Promise<CatalogEntry>;
  /** Commits a change of a repository. Returns the row that a node would write. */
  push(path: string): Promise<CatalogEntry>;
  remove(path: string): Promise<{ readonly path: string; readonly repoId: string; readonly generation: number }>;
  /** The catalog's row of a path. */
  rowOf(path: string): Promise<Record<string, unknown> | undefined>;
  /** Path and generation of the live rows, and of the live repositories in the store. */
  listed(): Promise<string[]>;
  stored(): Promise<string[]>;
}

/** Opens a scene on a cluster, after it has dropped the schema. */
export async function openCatalogScene(cluster: PostgresCluster): Promise<CatalogScene> {
  await cluster.sql(cluster.primary, "DROP SCHEMA IF EXISTS gitaly CASCADE");
  const dir = await tempDir();
  const closing = new CloseStack(silentLogger);
  const use = <T extends AsyncDisposable>(part: T): T => closing.use("part", part, disposeAsync);
  use(dir);
  const database = use(await createLoadBalancer({ primary: cluster.primary.url }, parts));
  const openStore = async () => use(await openObjectStore(pathToFileURL(`${dir.path}/objects`).href, parts));
  const openStorage = async () => use(provenStorage(await openStore()));
  const tracked = withChangeMarks({ ...parts, store: await openStore() });
  use(tracked.changes);
  const storage = use(provenStorage(tracked.store, {}, tracked));
  const source = createRepositorySource(new RepositoryScan({ ...parts, store: await openStore() }));
  const truth = async (path: string): Promise<CatalogEntry> => {
    const found = await source.newest(path, neverAborted);
    if (!found || found.removed) throw new Error(`${path} is not in the store`);
    const { removed: _removed, ...entry } = found;
    return entry;
  };
  return {
    parts,
    storage,
    source,
    changes: { areComplete: () => true, since: (ageMs, signal) => changedRepositories(ageMs, { ...parts, ...tracked }, signal) },
    database,
    openStorage,
    openCatalog: async () =>
      use(await createCatalog({ maxRetryDelayMs: 200, healthIntervalMs: 100 }, { ...parts, database: openDatabase(database) })),
    create: async (path) => {
      await storage.create(path, { objectFormat: "sha1", head: "refs/heads/main" }, neverAborted);
      return await truth(path);
    },
    push: async (path) => {
      const base = await storage.newest(path, neverAborted);
      if (!base) throw new Error(`${path} is not in the store`);
      const { results } = await push(storage, base, [`r${base.n} 0 1`]);
      if (results[0]?.status !== "ok") throw new Error("the push was refused");
      return await truth(path);
    },
    remove: async (path) => {
      const { repoId, n } = await storage.remove(path, neverAborted);
      return { path, repoId, generation: n };
    },
    rowOf: async (path) =>
      (await cluster.sql(cluster.primary, `SELECT * FROM gitaly.repositories WHERE path = '${path.replaceAll("'", "''")}'`))[0],
    listed: async () =>
      (await cluster.sql(cluster.primary, "SELECT path, generation FROM gitaly.repositories WHERE NOT removed"))
        .map(({ path, generation }) => `${path}@${generation}`)
        .sort(),
    stored: async () => {
      const found: string[] = [];
      for await (const path of storage.paths(neverAborted)) found.push(`${path}@${(await storage.newest(path, neverAborted))?.n}`);
      return found.sort();
    },
    [Symbol.asyncDispose]: () => closing.close(),
  };
}

/** The database of a catalog, open from the start. */
export function openDatabase(balancer: LoadBalancer): CatalogDatabase {
  return { balancer, problem: "", whenOpen: async () => balancer };
}
