import { parseLocator, prefixLength, type RepositoryLocator, splitTarget } from "./repository-url.ts";

/** The parts of a URL of a page or of the JSON API. */
export interface WebUrl {
  /** Undefined for node-level URLs. */
  readonly locator: RepositoryLocator | undefined;
  /** The raw path after `/-/`. */
  readonly path: string;
  /** The text after `?`, not decoded. */
  readonly query: string;
}

/**
 * Parses a raw request target. The first `/-/` ends the repository path, so a repository whose own path contains it has no pages. Undefined
 * if the target is neither a repository page nor a node-level URL. Errors: `invalid_path`.
 */
export function parseWebUrl(target: string): WebUrl | undefined {
  const { rawPath, query } = splitTarget(target);
  if (rawPath === "/") return { locator: undefined, path: "", query };
  const rest = rawPath.slice(1);
  const start = prefixLength(rest);
  if (start === 0 && rest.startsWith("-/")) return { locator: undefined, path: rest.slice(2), query };
  // The clone URL itself opens the repository's start page.
  const clone = /^(.+\.git)\/?$/s.exec(rest)?.[1];
  if (clone !== undefined && !clone.includes("/-/", start)) return { locator: parseLocator(clone), path: "", query };
  const end = rest.indexOf("/-/", start);
  return end < 0 ? undefined : { locator: parseLocator(rest.slice(0, end)), path: rest.slice(end + 3), query };
}

/**
 * Takes a target that nothing else serves for a clone URL without `.git`, which shows the repository's first page. Undefined if it is below
 * a repository or about the node, or is no valid name.
 */
export function parseCloneUrl(target: string): WebUrl | undefined {
  const { rawPath, query } = splitTarget(target);
  const rest = rawPath.slice(1);
  // Browsers and crawlers request these by themselves.
  if (rest === "favicon.ico" || rest === "robots.txt") return undefined;
  if (!rawPath.startsWith("/") || /(?:^|\/)-(?:\/|$)|\.git\/|\/info\/(?:refs$|lfs\/)|\/git-\w+-pack$/.test(rest.slice(prefixLength(rest))))
    return undefined;
  try {
    return { locator: parseLocator(rest), path: "", query };
  } catch {
    return undefined;
  }
}

/** Whether a request comes from git or git-lfs, although its URL could also be that of a page. */
export function isFromGit(method: string, target: string): boolean {
  const { rawPath, query } = splitTarget(target);
  // A page's URL may end with any file path.
  if (rawPath.includes(".git/-/")) return false;
  if (/\/info\/lfs\/(?:objects\/(?:batch|verify|[0-9a-f]{64})$|uploads\/[0-9a-f]{64}\/|locks(?:\/|$))/.test(rawPath)) return true;
  if (rawPath.endsWith("/info/refs")) return new URLSearchParams(query).has("service");
  return method === "POST" && /\/git-(?:upload|receive)-pack$/.test(rawPath);
}
