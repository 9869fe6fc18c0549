import { lengthOfMarks, parsePlace, type RepositoryPlace, splitTarget } from "./repository-url.ts";

/** The parts of a URL of a page or of the JSON API. */
export interface WebUrl {
  /** Undefined if the URL is about the node. */
  readonly place: RepositoryPlace | undefined;
  /** The raw path behind `/-/`. */
  readonly path: string;
  /** The text after `?`, not decoded. */
  readonly query: string;
}

/**
 * Parses a raw request target. The first `/-/` ends the path of the repository, so a repository whose own path has such a part has no pages.
 * Undefined if the target is neither about a repository's pages nor about the node. Errors: `invalid_path`.
 */
export function parseWebUrl(target: string): WebUrl | undefined {
  const { rawPath, query } = splitTarget(target);
  if (rawPath === "/") return { place: undefined, path: "", query };
  const rest = rawPath.slice(1);
  const start = lengthOfMarks(rest);
  if (start === 0 && rest.startsWith("-/")) return { place: undefined, path: rest.slice(2), query };
  // Without a page, people see the repository when they open the URL that they clone.
  const clone = /^(.+\.git)\/?$/s.exec(rest)?.[1];
  if (clone !== undefined && !clone.includes("/-/", start)) return { place: parsePlace(clone), path: "", query };
  const end = rest.indexOf("/-/", start);
  return end < 0 ? undefined : { place: parsePlace(rest.slice(0, end)), path: rest.slice(end + 3), query };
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
  if (!rawPath.startsWith("/") || /(?:^|\/)-(?:\/|$)|\.git\/|\/info\/(?:refs$|lfs\/)|\/git-\w+-pack$/.test(rest.slice(lengthOfMarks(rest))))
    return undefined;
  try {
    return { place: parsePlace(rest), path: "", query };
  } catch {
    return undefined;
  }
}

/** Whether a request is one of git or git-lfs, although a page could have its address. */
export function isFromGit(method: string, target: string): boolean {
  const { rawPath, query } = splitTarget(target);
  if (/\/info\/lfs\/(objects|uploads|locks)(\/|$)/.test(rawPath)) return true;
  if (rawPath.endsWith("/info/refs")) return new URLSearchParams(query).has("service");
  return method === "POST" && /\/git-(?:upload|receive)-pack$/.test(rawPath);
}
