import { CodedError, checkRelativePath } from "../../base/index.ts";
import { encodeRepositoryPath } from "../site/index.ts";

const apiRoot = "/info/lfs";

/** The end of a URL, which shows the kind of request. */
type GitRoute = "info/refs" | "git-upload-pack" | "git-receive-pack";

/** The repository that a URL names. */
export interface RepositoryLocator {
  /** Undefined if the URL names no storage, which means the node's default one. */
  readonly storageName: string | undefined;
  /** The validated relative path of the repository. */
  readonly path: string;
  /** Whether another node redirected the client here. This node then serves the request even if it is no owner. */
  readonly redirected: boolean;
}

/** The parts of a URL with which git addresses a repository. */
export interface RepositoryUrl extends RepositoryLocator {
  readonly route: GitRoute;
  /** The text after `?`, not decoded. */
  readonly query: string;
}

const routes: readonly GitRoute[] = ["info/refs", "git-upload-pack", "git-receive-pack"];
const utf8 = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true });

/**
 * The path prefix of a redirect's URL. It ends the redirect chain. It is part of the path because git keeps the path for its later requests
 * and rejects a redirect with a different query. If a repository's own path starts like this, its URL needs the prefix before the path, or
 * a percent-encoded first character.
 */
const redirectPrefix = "-/hop/1/";

/**
 * The optional prefixes of a repository path: the redirect prefix and a storage name. The redirect prefix may be followed by the request's
 * trace context: git sends none of our headers, but keeps the path for all its later requests.
 */
const prefixPattern = /^(-\/hop\/1\/(?:-\/trace\/([0-9a-f-]{55})\/)?)?(?:-\/storage\/([^/]+)\/(?=.))?/;

/** Parses a raw request target. Undefined if it is not a request of git. Errors: `invalid_path`. */
export function parseRepositoryUrl(target: string): RepositoryUrl | undefined {
  const { rawPath, query } = splitTarget(target);
  const route = routes.find((candidate) => rawPath.endsWith(`/${candidate}`));
  if (route === undefined || !rawPath.startsWith("/")) return undefined;
  return { route, query, ...parseLocator(rawPath.slice(1, Math.max(1, rawPath.length - route.length - 1))) };
}

/** Parses the part of a raw path that names the repository, without the slashes around it. As in git, one more at its end is ignored. Errors: `invalid_path`. */
export function parseLocator(rest: string): RepositoryLocator {
  const [before = "", redirect, , storage] = prefixPattern.exec(rest) ?? [];
  return {
    storageName: storage === undefined ? undefined : decode(storage),
    path: checkRelativePath(decode(rest.slice(before.length).replace(/\/$/, ""))),
    redirected: redirect !== undefined,
  };
}

/** The length of the prefixes before the repository path in `rest`, as passed to `parseLocator`. */
export function prefixLength(rest: string): number {
  return prefixPattern.exec(rest)?.[0].length ?? 0;
}

/**
 * The URL of a repository on the node at `baseUrl`, which then serves the request itself. `tail` is what follows the repository, for
 * example `git-upload-pack`. That node continues the trace of `traceparent` if it is sampled.
 */
export function ownerUrl(baseUrl: string, path: string, tail: string, traceparent?: string): string {
  const trace = traceparent?.endsWith("-01") ? `-/trace/${traceparent}/` : "";
  return `${baseUrl.replace(/\/+$/, "")}/${redirectPrefix}${trace}${encodeRepositoryPath(path)}/${tail}`;
}

/** The trace that a redirect's URL carries, as `traceparent`; undefined if it carries none. */
export function traceInUrl(target: string): string | undefined {
  return prefixPattern.exec(splitTarget(target).rawPath.slice(1))?.[2];
}

/** The URL of a storage on the node at `baseUrl`. The path of a repository follows it after a slash. */
export function storageUrl(baseUrl: string, storageName: string): string {
  return `${baseUrl.replace(/\/+$/, "")}/-/storage/${encodeURIComponent(storageName)}`;
}

/** Splits a request target into path and query. Proxies send a whole URL as the target. */
export function splitTarget(target: string): { rawPath: string; query: string } {
  const local = target.replace(/^https?:\/\/[^/?#]*/i, "");
  const mark = local.indexOf("?");
  return mark < 0 ? { rawPath: local, query: "" } : { rawPath: local.slice(0, mark), query: local.slice(mark + 1) };
}

/** The target with repeated slashes merged in the repository's path, as nginx and Apache do. Undefined if it has none there. */
export function withMergedSlashes(target: string): string | undefined {
  const { rawPath, query } = splitTarget(target);
  const end = rawPath.includes("/-/") ? rawPath.indexOf("/-/") + 3 : rawPath.length;
  const start = rawPath.slice(0, end);
  // `parseLocator` ignores one slash after the repository.
  if (!start.startsWith("/") || !start.replace(/\/(?=\/(?:info\/|git-\w+-pack$|-\/$))/, "").includes("//")) return undefined;
  return `${start.replace(/\/{2,}/g, "/")}${rawPath.slice(end)}${query === "" ? "" : `?${query}`}`;
}

/** Percent-decodes `raw` once. Node's parser passes each byte as one character. */
function decode(raw: string): string {
  const bytes: number[] = [];
  for (let i = 0; i < raw.length; i++) {
    if (raw[i] !== "%") {
      bytes.push(raw.charCodeAt(i) & 255);
      continue;
    }
    const digits = raw.slice(i + 1, i + 3);
    if (!/^[0-9a-fA-F]{2}$/.test(digits)) throw new CodedError("invalid_path", "URL has a malformed percent escape");
    const byte = Number.parseInt(digits, 16);
    if (byte === 0x2f) throw new CodedError("invalid_path", "URL has an encoded slash");
    bytes.push(byte);
    i += 2;
  }
  try {
    return utf8.decode(Uint8Array.from(bytes));
  } catch {
    throw new CodedError("invalid_path", "relative path is not valid UTF-8");
  }
}

/** The parts of an LFS API URL. */
export interface LfsUrl extends RepositoryLocator {
  /** The raw path up to the end of `/info/lfs`: the prefix of the URLs returned to the client. */
  readonly root: string;
  /** The raw path after `/info/lfs/`, for example `objects/batch`. */
  readonly resource: string;
  readonly query: URLSearchParams;
}

/** Parses a raw request target. Undefined if it is not an LFS API URL. Errors: `invalid_path`. */
export function parseLfsUrl(target: string): LfsUrl | undefined {
  const { rawPath, query } = splitTarget(target);
  const at = rawPath.lastIndexOf(`${apiRoot}/`);
  if (at < 1) return undefined;
  const root = rawPath.slice(0, at + apiRoot.length);
  return { ...parseLocator(rawPath.slice(1, at)), root, resource: rawPath.slice(root.length + 1), query: new URLSearchParams(query) };
}
