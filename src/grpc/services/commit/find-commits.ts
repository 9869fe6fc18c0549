import { CodedError, runInSlices, toByteString } from "../../../base/index.ts";
import { checkRevisions, logCommits, readMailmap, refsByCommit, type WalkedCommit } from "../../../operations/read/index.ts";
import type { GitCommit } from "../../../proto/gen/gitaly/GitCommit.ts";
import { openForRead, type RepositoryVersion } from "../../../repository/index.ts";
import { type CallContext, DetailedError, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import { byteStrings } from "../byte-strings.ts";
import { chunkedBatches } from "../chunked.ts";
import { defaultBranch } from "../ref/default-branch.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { commitBytes, readGitCommits } from "./commit-groups.ts";
import { findRevisions, timeLimits } from "./find-revisions.ts";

/** FindCommits: the history of a revision as `git log` shows it, or of the default branch, or of all refs with the oldest commit first. */
export function findCommits(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async function* (request: RequestOf<"FindCommits">, call: CallContext): AsyncGenerator<ResponseOf<"FindCommits">> {
    const name = targetRepository(request.repository, deps.storageNames);
    const revision = request.revision.toString("latin1");
    if (revision !== "") checkRevisions([revision]);
    const log = await logOptionsOf(request);
    await using version = await openForRead(deps, name, call);
    const start = request.all ? [...(revision ? [revision] : []), "--all"] : [revision || defaultBranch(version)];
    const found = start[0] === undefined ? undefined : await findRevisions(version, start as string[], call.signal);
    if (!found) throw new DetailedError("not_found", "commits not found", { type: "gitaly.FindCommitsError", message: {} });
    if (request.limit === 0) return;
    const mapAuthors = log.author !== undefined && (await readMailmap(version, call.signal)) !== undefined;
    const commits = annotateCommits(version, logCommits(version, found, { ...log, mapAuthors }, call.signal), request, call.signal);
    for await (const group of chunkedBatches(commits, commitBytes)) yield { commits: group };
  };
}

async function logOptionsOf(request: RequestOf<"FindCommits">) {
  const paths = await byteStrings(request.paths);
  if (paths.includes("")) throw new CodedError("invalid_argument", "path is empty string");
  if (request.follow && paths.length > 1) throw new CodedError("invalid_argument", "follow takes a single path");
  return {
    ...timeLimits(request),
    order: request.order === "TOPO" ? ("topo" as const) : undefined,
    reverse: request.all,
    maxCount: request.limit < 0 ? undefined : request.limit,
    skip: Math.max(0, request.offset),
    firstParent: request.firstParent,
    maxParents: request.skipMerges ? 1 : undefined,
    author: request.author.toString("latin1") || undefined,
    messages: request.messageRegex === "" ? [] : [toByteString(request.messageRegex)],
    ignoreCase: request.messageRegex !== "",
    paths,
    literalPaths: request.globalOptions?.literalPathspecs ?? false,
    follow: request.follow && paths.length === 1,
    withStats: request.includeShortstat,
  };
}

/** Reads the commits of a walk, and adds the requested stats and referencing refs. */
async function* annotateCommits(
  version: RepositoryVersion,
  walk: AsyncIterable<readonly WalkedCommit[]>,
  { trailers, includeReferencedBy }: RequestOf<"FindCommits">,
  signal: AbortSignal,
): AsyncGenerator<readonly GitCommit[]> {
  const patterns = await byteStrings(includeReferencedBy);
  const names = patterns.length === 0 ? undefined : await runInSlices(refsByCommit(version, patterns), signal);
  const stats = new Map<string, WalkedCommit["stats"]>();
  async function* oids() {
    for await (const commits of walk) {
      for (const { oid, stats: counted } of commits) if (counted) stats.set(oid, counted);
      yield commits.map(({ oid }) => oid);
    }
  }
  const complete = (commit: GitCommit): GitCommit => {
    const oid = commit.id as string;
    const shortStats = stats.get(oid) ?? null;
    stats.delete(oid);
    const referencedBy = (names?.get(oid) ?? []).map((name) => Buffer.from(name, "latin1"));
    return { ...commit, shortStats, referencedBy };
  };
  for await (const commits of readGitCommits(version, oids(), signal, { trailers })) yield commits.map(complete);
}
