export {
  createRepositoryCache,
  defaultRepositoryCacheOptions,
  type RepositoryCacheDeps,
  type RepositoryCacheOptions,
} from "./create-repository-cache.ts";
export { digestFile } from "./digest-file.ts";
export { linkPacks, packBaseIn } from "./hydrate.ts";
export type { LocalRepositoryCache, RepositoryCache, RepositoryPin } from "./repository-cache.ts";
