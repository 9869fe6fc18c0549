import { parseLocator, type RepositoryLocator, splitTarget } from "./repository-url.ts";

/** The parts of an LFS API URL. */
export interface LfsUrl extends RepositoryLocator {
  /** The raw path up to the end of `/info/lfs`: the prefix of the URLs returned to the client. */
  readonly root: string;
  /** The raw path after `/info/lfs/`, for example `objects/batch`. */
  readonly resource: string;
  readonly query: URLSearchParams;
}

const apiRoot = "/info/lfs";

/** Parses a raw request target. Undefined if it is not an LFS API URL. Errors: `invalid_path`. */
export function parseLfsUrl(target: string): LfsUrl | undefined {
  const { rawPath, query } = splitTarget(target);
  const at = rawPath.lastIndexOf(`${apiRoot}/`);
  if (at < 1) return undefined;
  const root = rawPath.slice(0, at + apiRoot.length);
  return { ...parseLocator(rawPath.slice(1, at)), root, resource: rawPath.slice(root.length + 1), query: new URLSearchParams(query) };
}
