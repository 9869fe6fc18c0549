export { digestFile } from "./artifact-digest.ts";
export {
  createRepositoryCache,
  type RepositoryCacheDeps,
} from "./create-repository-cache.ts";
export { statIfExists } from "./fs-errors.ts";
export { refsKey } from "./git-dir.ts";
export { commitGraphIn, linkPacks, packBaseIn } from "./hydrate.ts";
export type { RepositoryCache, VersionPin } from "./repository-cache.ts";
