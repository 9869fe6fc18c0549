import { type ByteString, CodedError, toByteString } from "../../../base/index.ts";
import { cacheKeyOf, LastCommitsCache, listTree, readMailmap, readObjects } from "../../../operations/read/index.ts";
import type {
  _gitaly_ListLastCommitsForTreeResponse_CommitForTree as CommitForTree,
  ListLastCommitsForTreeResponse,
} from "../../../proto/gen/gitaly/ListLastCommitsForTreeResponse.ts";
import { checkRevision } from "../../../refs/index.ts";
import { openForRead, type RepositoryVersion } from "../../../repository/index.ts";
import { type CallContext, type RequestOf, targetRepository } from "../../server/index.ts";
import { chunkedAsync } from "../chunked.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { commitBytes } from "./commit-groups.ts";
import { localPath } from "./local-path.ts";
import { parseCommit } from "./parse-commit.ts";

/**
 * ListLastCommitsForTree: the entries of a directory, directories first, each with the last commit that changed it. A path without a
 * trailing slash means the entry itself, not its contents.
 */
export function listLastCommitsForTree(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  const cache = new LastCommitsCache();
  return async function* (request: RequestOf<"ListLastCommitsForTree">, call: CallContext): AsyncGenerator<ListLastCommitsForTreeResponse> {
    const name = targetRepository(request.repository, deps.storageNames);
    const revision = toByteString(request.revision);
    checkRevision(revision);
    const { offset, limit } = request;
    if (offset < 0) throw new CodedError("invalid_argument", "offset negative");
    if (limit < 0) throw new CodedError("invalid_argument", "limit negative");
    const given = stripPathspecMagic(request);
    const path = localPath(given);
    if (path === undefined) throw new CodedError("invalid_argument", "path escapes repository");

    await using version = await openForRead(deps, name, call);
    const commit = await version.describeObject(revision, { as: "commit" }, call.signal);
    // Gitaly's clients recognize a missing commit by this code. They would take NOT_FOUND for a missing repository.
    if (!commit) throw new CodedError("internal", "revision names no commit");
    const isDirectory = path === "" || given.endsWith("/");
    const directory = isDirectory ? path : path.slice(0, Math.max(0, path.lastIndexOf("/")));
    const entries = await namesIn(version, commit.oid, directory, call.signal);
    const names = isDirectory
      ? entries.slice(offset, offset + limit)
      : entries.filter((entry) => entry === path.slice(path.lastIndexOf("/") + 1));
    const page = { commitOid: commit.oid, directory, names };
    const found = await cache.find(version, cacheKeyOf(version, name), page, call.signal);
    const sizeOf = ({ pathBytes, commit: last }: CommitForTree) => (pathBytes?.length ?? 0) + 8 + commitBytes(last ?? {});
    for await (const commits of chunkedAsync(withCommits(version, page, found, call.signal), sizeOf)) yield { commits };
  };
}

/** Strips pathspec magic, unless pathspecs are literal. Only `top` and `literal` are meaningful here. */
function stripPathspecMagic({ path, globalOptions, literalPathspec }: RequestOf<"ListLastCommitsForTree">): ByteString {
  const text = path.toString("latin1").replace(/^\/$/, "");
  return globalOptions?.literalPathspecs || literalPathspec ? text : text.replace(/^:(?:\([a-z,]*\)|\/)?/, "");
}

async function namesIn(
  version: RepositoryVersion,
  commitOid: string,
  directory: ByteString,
  signal: AbortSignal,
): Promise<readonly ByteString[]> {
  const tree = await version.describeObject(commitOid, { as: "tree", path: directory }, signal);
  if (tree?.type !== "tree") return [];
  const names: ByteString[] = [];
  for await (const entries of listTree(version, tree.oid, { recursive: false, order: "trees first" }, signal)) {
    for (const entry of entries) names.push(entry.path);
  }
  return names;
}

async function* withCommits(
  version: RepositoryVersion,
  page: { readonly directory: ByteString; readonly names: readonly ByteString[] },
  found: ReadonlyMap<ByteString, string>,
  signal: AbortSignal,
): AsyncGenerator<CommitForTree> {
  const mailmap = await readMailmap(version, signal);
  const names = page.names.filter((name) => found.has(name));
  const oids = names.map((name) => found.get(name) as string);
  let at = 0;
  for await (const { object } of readObjects(version, oids, { as: "commit" }, signal)) {
    const path = page.directory === "" ? (names[at++] as string) : `${page.directory}/${names[at++]}`;
    if (object) yield { pathBytes: Buffer.from(path, "latin1"), commit: parseCommit(object.oid, object.content, { mailmap }) };
  }
}
