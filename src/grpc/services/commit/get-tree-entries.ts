import { type ByteString, CodedError } from "../../../base/index.ts";
import {
  allEntries,
  cacheKeyOf,
  flatPath,
  LastCommitsCache,
  listTree,
  mapAhead,
  type PathEntry,
  TreeEntryFinder,
  type TreeOrder,
} from "../../../operations/read/index.ts";
import type { GitCommit } from "../../../proto/gen/gitaly/GitCommit.ts";
import type { PaginationParameter__Output } from "../../../proto/gen/gitaly/PaginationParameter.ts";
import type { TreeEntry } from "../../../proto/gen/gitaly/TreeEntry.ts";
import { checkRevision } from "../../../refs/index.ts";
import { openForRead, type RepositoryVersion } from "../../../repository/index.ts";
import { type CallContext, DetailedError, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import { chunked } from "../chunked.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { commitBytes, readGitCommits } from "./commit-groups.ts";

/** Where the last commits are searched. */
interface History {
  readonly version: RepositoryVersion;
  /** The repository's cache key. */
  readonly repository: string;
  readonly commitOid: string;
}

/** Bounds the JSON that is parsed. A path of 40,000 bytes fits in any encoding. */
const maxTokenLength = 512 * 1024;

/** Where a page of a tree's listing begins. */
interface TreePageToken {
  /** The entry before the page: its path, or its object in tokens of Gitaly before 17. */
  readonly after: { readonly path: ByteString } | { readonly oid: string };
  /** The tree of the first page. Later pages list the same one, regardless of concurrent pushes. */
  readonly treeOid?: string;
}

type Request = RequestOf<"GetTreeEntries">;

/** The decoder keeps numbers that the .proto file does not define. */
const orders: Readonly<Partial<Record<Request["sort"], TreeOrder>>> = {
  TREES_FIRST: "trees first",
  FILESYSTEM: "by path",
  TREES_FIRST_FILESYSTEM: "trees first, by path",
};
const types = { blob: "BLOB", tree: "TREE", commit: "COMMIT" } as const;
const overheadBytes = 32;

/**
 * GetTreeEntries: the entries of a directory, optionally recursive. Unless the request is recursive or skips flat paths, each directory
 * comes with its flat path, which descends through directories that contain only one directory.
 */
export function getTreeEntries(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  const cache = new LastCommitsCache();
  return async function* (request: Request, call: CallContext): AsyncGenerator<ResponseOf<"GetTreeEntries">> {
    const name = targetRepository(request.repository, deps.storageNames);
    const revision = request.revision.toString("latin1");
    checkRevision(revision);
    checkRequest(request);
    // "." is the root.
    const path = request.path.toString("latin1").replace(/^\.$|(?<=[^/])\/+$/, "");
    const { paginationParams: pagination, recursive } = request;
    const token = pagination?.pageToken ? readTreePageToken(pagination.pageToken) : undefined;

    await using version = await openForRead(deps, name, call);
    const treeOid = token?.treeOid ?? (await findTree(version, revision, path, recursive, call.signal));
    const listed = listTree(version, treeOid, { recursive, order: orders[request.sort] ?? "git" }, call.signal);
    const below = path === "" ? "" : `${path}/`;
    const { parts, nextCursor } = pagination
      ? await paginate(listed, { ...pagination, offset: request.offset }, token, { below, treeOid })
      : { parts: listed, nextCursor: "" };

    const commitOid = request.revision.toString("utf8");
    const commit = request.withLastCommit ? await version.describeObject(revision, { as: "commit" }, call.signal) : undefined;
    if (request.withLastCommit && !commit)
      throw new CodedError("invalid_argument", "with_last_commit needs a revision that names a commit");
    const history = commit && { version, repository: cacheKeyOf(version, name), commitOid: commit.oid };
    const withFlatPaths = !recursive && !request.skipFlatPaths;
    let paginationCursor: { nextCursor: string } | undefined = { nextCursor };
    // Each part takes a walk through the history.
    for await (const part of history && !recursive ? [await allEntries(parts)] : parts) {
      const directories = withFlatPaths ? part.filter(({ type }) => type === "tree") : [];
      const paths = history ? part.map((entry) => below + entry.path) : [];
      const lastCommits = history && (await lastCommitsOf(cache, history, paths, call.signal));
      const flatPaths = mapAhead(directories, (entry) => flatPath(version, entry, call.signal));
      const messages: TreeEntry[] = [];
      for (const entry of part) {
        const flat = withFlatPaths && entry.type === "tree" ? (await flatPaths.next()).value : undefined;
        const message = messageOf(entry, { below, commitOid, flat: flat ?? (withFlatPaths ? entry.path : undefined) });
        const lastCommit = lastCommits?.get(below + entry.path);
        messages.push(lastCommit ? { ...message, lastCommit } : message);
      }
      for (const entries of chunked(messages, sizeOf)) {
        yield { entries, ...(paginationCursor && { paginationCursor }) };
        paginationCursor = undefined;
      }
    }
  };
}

function checkRequest({ path, offset, paginationParams }: Request): void {
  if (path.length === 0) {
    const detail = { type: "gitaly.GetTreeEntriesError", message: { path: { errorType: "ERROR_TYPE_EMPTY_PATH" } } };
    throw new DetailedError("invalid_argument", "empty path", detail);
  }
  if (offset < 0) throw new CodedError("invalid_argument", "offset negative");
  if (offset > 0 && !paginationParams) throw new CodedError("invalid_argument", "offset requires pagination_params");
  if (offset > 0 && paginationParams?.pageToken) throw new CodedError("invalid_argument", "offset and page_token are mutually exclusive");
}

/** Finds the directory that the request names. Errors: as Gitaly's clients expect them. */
async function findTree(
  version: RepositoryVersion,
  revision: ByteString,
  path: ByteString,
  recursive: boolean,
  signal: AbortSignal,
): Promise<string> {
  const found = await version.describeObject(revision, { as: "tree", path }, signal);
  if (found?.type === "tree") return found.oid;
  const detail = { type: "gitaly.GetTreeEntriesError", message: { resolveTree: { revision: Buffer.from(revision, "latin1") } } };
  if (found) throw new DetailedError("invalid_argument", "path not treeish", detail);
  // The commit of a submodule is in another repository.
  if (await new TreeEntryFinder(version).find(revision, path, signal))
    throw new DetailedError("not_found", "revision doesn't exist", detail);
  throw new DetailedError(recursive ? "not_found" : "invalid_argument", "invalid revision or path", detail);
}

async function paginate(
  listed: AsyncIterable<readonly PathEntry[]>,
  { limit, pageToken, offset }: PaginationParameter__Output & Pick<Request, "offset">,
  token: TreePageToken | undefined,
  tree: { readonly below: ByteString; readonly treeOid: string },
): Promise<{ parts: readonly (readonly PathEntry[])[]; nextCursor: string }> {
  const entries = await allEntries(listed);
  let start = offset;
  if (token) {
    const { after } = token;
    start = entries.findIndex(({ oid, path }) => ("oid" in after ? oid === after.oid : tree.below + path === after.path)) + 1;
    if (start === 0) throw new CodedError("invalid_argument", `could not find starting OID: ${pageToken.slice(0, 200)}`);
  }
  if (limit === 0) return { parts: [], nextCursor: "" };
  const end = limit < 0 ? entries.length : start + limit;
  const last = end < entries.length ? entries[end - 1] : undefined;
  return { parts: [entries.slice(start, end)], nextCursor: last ? writeTreePageToken(tree.below + last.path, tree.treeOid) : "" };
}

function messageOf(
  { path, mode, type, oid }: PathEntry,
  { below, commitOid, flat }: { readonly below: ByteString; readonly commitOid: string; readonly flat: ByteString | undefined },
): TreeEntry {
  const fullPath = Buffer.from(below + path, "latin1");
  const message: TreeEntry = { oid, path: fullPath, type: types[type], mode, commitOid };
  if (flat !== undefined) message.flatPath = flat === path ? fullPath : Buffer.from(below + flat, "latin1");
  return message;
}

function sizeOf({ oid = "", path, flatPath, commitOid = "", lastCommit }: TreeEntry): number {
  const textBytes = oid.length + (path?.length ?? 0) + (flatPath?.length ?? 0) + 3 * commitOid.length;
  return textBytes + (lastCommit ? commitBytes(lastCommit) : 0) + overheadBytes;
}

/** The last commit that changed each of these paths, which may lie in different directories. */
async function lastCommitsOf(
  cache: LastCommitsCache,
  { version, repository, commitOid }: History,
  paths: readonly ByteString[],
  signal: AbortSignal,
): Promise<ReadonlyMap<ByteString, GitCommit | undefined>> {
  const namesByDir = new Map<ByteString, ByteString[]>();
  for (const path of paths) {
    const dir = path.slice(0, path.lastIndexOf("/") + 1);
    const names = namesByDir.get(dir) ?? [];
    names.push(path.slice(dir.length));
    namesByDir.set(dir, names);
  }
  const oids = new Map<ByteString, string>();
  for (const [dir, names] of namesByDir) {
    const found = await cache.find(version, repository, { commitOid, directory: dir.slice(0, -1), names }, signal);
    for (const name of names) if (found.has(name)) oids.set(dir + name, found.get(name) as string);
  }
  const commits = new Map<string | undefined, GitCommit>();
  for await (const part of readGitCommits(version, [[...new Set(oids.values())]], signal)) {
    for (const commit of part) commits.set(commit.id, commit);
  }
  return new Map(Array.from(oids, ([path, oid]) => [path, commits.get(oid)]));
}

/** Writes a token as Gitaly does. JSON cannot hold a name that is not UTF-8, which gets a field of its own. */
export function writeTreePageToken(path: ByteString, treeOid: string): string {
  const bytes = Buffer.from(path, "latin1");
  const text = bytes.toString("utf8");
  const exact = Buffer.from(text, "utf8").equals(bytes) ? {} : { path_hex: bytes.toString("hex") };
  return Buffer.from(JSON.stringify({ file_name: text, tree_oid: treeOid, ...exact })).toString("base64");
}

/** Reads any token: what is not Gitaly's JSON is an object id. Errors: `invalid_argument` if it is too long. */
export function readTreePageToken(token: string): TreePageToken {
  if (token.length > maxTokenLength)
    throw new CodedError("invalid_argument", `the page token is too long: it may have at most ${maxTokenLength} characters`);
  try {
    const fields: unknown = JSON.parse(Buffer.from(token, "base64").toString("utf8"));
    if (typeof fields === "object" && fields !== null) {
      const { file_name: name, tree_oid: treeOid, path_hex: hex } = fields as Record<string, unknown>;
      const bytes = typeof hex === "string" ? Buffer.from(hex, "hex") : Buffer.from(String(name ?? ""), "utf8");
      return {
        after: { path: bytes.toString("latin1") },
        ...(typeof treeOid === "string" && /^[0-9a-f]{40,64}$/.test(treeOid) && { treeOid }),
      };
    }
  } catch {
    // Not JSON, so an object id.
  }
  return { after: { oid: token } };
}
