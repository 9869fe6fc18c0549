export type { Catalog, CatalogCaller, CatalogEntry, CatalogQuery, CatalogToken } from "./catalog.ts";
export { locateBinaries } from "./embedded/binaries.ts";
export { startEmbeddedPostgres } from "./embedded/embedded-postgres.ts";

export { type CatalogDatabase, type CatalogOptions, createCatalog } from "./postgres-catalog.ts";
export type { RecentRepository } from "./recent-use.ts";
export { rebuild } from "./reconcile/rebuild.ts";
export type { ReconcileCounts } from "./reconcile/reconcile.ts";
export { Reconciler, type ReconcilerDeps, type ReconcilerOptions, type RequiredReconcilerOptions } from "./reconcile/reconciler.ts";
export type { ChangeSource, RepositorySource } from "./reconcile/repository-source.ts";
export { type CatalogChange, removal } from "./statements.ts";
