export {
  createRepositoryCache,
  type RepositoryCacheDeps,
} from "./create-repository-cache.ts";
export { digestFile } from "./digest-file.ts";
export { refsKey } from "./git-dir.ts";
export { commitGraphIn, linkPacks, packBaseIn } from "./hydrate.ts";
export type { RepositoryCache, RepositoryPin } from "./repository-cache.ts";
export { statIfExists } from "./stat-if-exists.ts";
