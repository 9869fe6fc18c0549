import * as z from "zod";
import { CodedError, parseJson } from "../../../base/index.ts";
import { checkRevisions, logCommits, readMailmap, type WalkedCommit } from "../../../operations/read/index.ts";
import { openForRead } from "../../../repository/index.ts";
import type { MemberView } from "../../../routing/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import { byteStrings } from "../byte-strings.ts";
import { withErrorPrefix } from "../error-prefix.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { commitGroups } from "./commit-groups.ts";
import { findRevisions, timeLimits, walkOrders } from "./find-revisions.ts";

/** ListCommits: the commits that `git rev-list` finds. If there is a next page, the last message has its cursor. */
export function listCommits(deps: Pick<ServicesDeps, "repositories" | "storageNames" | "view">) {
  return async function* (request: RequestOf<"ListCommits">, call: CallContext): AsyncGenerator<ResponseOf<"ListCommits">> {
    const name = targetRepository(request.repository, deps.storageNames);
    const revisions = await byteStrings(request.revisions, (revision) =>
      withErrorPrefix("invalid revision", () => checkRevisions([revision])),
    );
    if (revisions.length === 0) throw new CodedError("invalid_argument", "missing revisions");
    if (request.follow) checkFollow(request);
    const filter = {
      ...timeLimits(request),
      order: walkOrders[request.order],
      reverse: request.reverse,
      skip: request.skip,
      noWalk: request.disableWalk,
      firstParent: request.firstParent,
      maxParents: request.maxParents || undefined,
      author: request.author.toString("latin1") || undefined,
      messages: await byteStrings(request.commitMessagePatterns),
      ignoreCase: request.ignoreCase,
      paths: await byteStrings(request.paths),
      literalPaths: request.globalOptions?.literalPathspecs ?? false,
    };
    await using version = await openForRead(deps, name, call);
    const found = await findRevisions(version, revisions, call.signal);
    if (!found) throw new CodedError("failed_precondition", "a revision names no commit");
    const mapAuthors = request.honorMailmap && filter.author !== undefined && (await readMailmap(version, call.signal)) !== undefined;
    const page = new Page(
      logCommits(version, found, { ...filter, follow: request.follow, mapAuthors }, call.signal),
      request.paginationParams,
    );
    let pending: ResponseOf<"ListCommits"> | undefined;
    for await (const commits of commitGroups(version, page, call.signal, { trailers: request.trailers })) {
      if (pending) yield pending;
      pending = { commits };
    }
    if (pending) yield page.hasMore ? { ...pending, paginationCursor: { nextCursor: pageToken(page.last, deps.view()) } } : pending;
  };
}

/** Git loses track of a renamed path in a reversed walk, and if it skips the rename. */
function checkFollow({ paths, reverse, skip }: RequestOf<"ListCommits">): void {
  if (paths.length !== 1) throw new CodedError("invalid_argument", "follow requires exactly one path");
  if (reverse) throw new CodedError("invalid_argument", "follow is incompatible with reverse");
  if (skip > 0) throw new CodedError("invalid_argument", "follow is incompatible with skip");
}

const tokenSchema = z.object({ commit_id: z.string().min(1) });

/** The token of the page after this commit: JSON in base64, as Gitaly's, or its id while a node that accepts nothing else may get it. */
function pageToken(oid: string, { members }: MemberView): string {
  if (members.some(({ status, version }) => status !== "left" && ["0.1.0", "0.2.0"].includes(version))) return oid;
  return Buffer.from(JSON.stringify({ commit_id: oid })).toString("base64");
}

/** The commit that a token names. Clients may also send its id, which was the token before Gitaly 19.3. */
function commitOf(token: string): string {
  // A longer token names no commit, and is not worth parsing.
  if (token.length > 1024) return token;
  return tokenSchema.safeParse(parseJson(Buffer.from(token, "base64").toString("utf8"))).data?.commit_id ?? token;
}

/** The ids after a page token, up to a limit, in batches. As in Gitaly, there are none if the walk lacks the token's commit. */
class Page implements AsyncIterable<readonly string[]> {
  /** The last id, and whether more follow. Valid once iteration has finished. */
  last = "";
  hasMore = false;
  readonly #parts: AsyncIterable<readonly WalkedCommit[]>;
  readonly #token: string;
  readonly #limit: number;

  constructor(parts: AsyncIterable<readonly WalkedCommit[]>, params: RequestOf<"ListCommits">["paginationParams"]) {
    this.#parts = parts;
    this.#token = commitOf(params?.pageToken ?? "");
    this.#limit = params && params.limit > 0 ? params.limit : Number.POSITIVE_INFINITY;
  }

  async *[Symbol.asyncIterator](): AsyncGenerator<readonly string[]> {
    let isAfterToken = this.#token === "";
    let remaining = this.#limit;
    for await (const commits of this.#parts) {
      const part = commits.map(({ oid }) => oid);
      const start = isAfterToken ? 0 : part.indexOf(this.#token) + 1;
      isAfterToken ||= start > 0;
      const rest = isAfterToken ? part.slice(start) : [];
      const oids = rest.slice(0, remaining);
      remaining -= oids.length;
      this.last = oids.at(-1) ?? this.last;
      if (oids.length > 0) yield oids;
      this.hasMore = oids.length < rest.length;
      if (this.hasMore) return;
    }
  }
}
