import { type ByteString, type Clock, sharedAbortController, startDeadline } from "../../../../base/index.ts";
import type { Logger } from "../../../../observability/index.ts";
import { cacheKeyOf, LastCommitsCache, readCommits, readMailmap, toCommit } from "../../../../operations/read/index.ts";
import type { Repositories, RepositoryVersion } from "../../../../repository/index.ts";
import { type MonitorDeps, TaskTracker } from "../../../../tasks/index.ts";
import { withTimeLimit } from "../../layout/with-time-limit.ts";
import { type FormattedCommit, formatCommit } from "../history/formatted-commit.ts";
import type { PageLocation } from "../repository-view.ts";

export interface LastCommitsDeps extends MonitorDeps {
  readonly repositories: () => Repositories;
  readonly clock: Clock;
  readonly logger: Logger;
}

type DirectoryLocation = Pick<PageLocation, "repository" | "commitOid" | "path">;

/** A page waits this long for the commits. */
const pageTimeoutMs = 700;
/** The timeout of a background search. */
const searchTimeoutMs = 60_000;
const maxSearches = 4;

/**
 * Finds the last commits that changed the entries of directories. In a long history this exceeds the page's timeout, so the search
 * continues in the background and the next page load gets the result from the cache.
 */
export class LastCommits implements AsyncDisposable {
  readonly #deps: LastCommitsDeps;
  readonly #cache = new LastCommitsCache();
  readonly #closing = sharedAbortController();
  readonly #searches = new Map<string, Promise<void>>();
  readonly #running: TaskTracker;

  constructor(deps: LastCommitsDeps) {
    this.#deps = deps;
    this.#running = new TaskTracker("last_commits_search", deps);
  }

  /** The commits by the names of the entries. Undefined if they are not known yet. */
  async of(
    view: PageLocation,
    names: readonly ByteString[],
    signal: AbortSignal,
  ): Promise<ReadonlyMap<ByteString, FormattedCommit> | undefined> {
    const find = (deadlineSignal: AbortSignal) => this.#find(view.version, view, names, deadlineSignal);
    const found = await withTimeLimit(this.#deps, pageTimeoutMs, find, signal);
    if (!found) this.#searchInBackground(view, names);
    return found;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#closing.abort();
    await Promise.all(this.#searches.values());
  }

  async #find(
    version: RepositoryVersion,
    { repository, commitOid = "", path: directory }: DirectoryLocation,
    names: readonly ByteString[],
    signal: AbortSignal,
  ): Promise<ReadonlyMap<ByteString, FormattedCommit>> {
    const found = await this.#cache.find(version, cacheKeyOf(version, repository), { commitOid, directory, names }, signal);
    const commits = new Map<string, FormattedCommit>();
    const oids = new Set(names.flatMap((name) => found.get(name) ?? []));
    const mailmap = await readMailmap(version, signal);
    for await (const batch of readCommits(version, [[...oids]], signal)) {
      for (const { revision, object } of batch) if (object) commits.set(revision, formatCommit(toCommit(object, mailmap)));
    }
    const byName = new Map<ByteString, FormattedCommit>();
    for (const name of names) {
      const commit = commits.get(found.get(name) ?? "");
      if (commit) byName.set(name, commit);
    }
    return byName;
  }

  #searchInBackground(location: DirectoryLocation, names: readonly ByteString[]): void {
    const { repository, commitOid, path } = location;
    const key = `${repository.relativePath}\0${commitOid}\0${path}\0${names[0]}`;
    if (this.#searches.has(key) || this.#searches.size >= maxSearches) return;
    const search = async () => {
      using deadline = startDeadline(this.#deps.clock, searchTimeoutMs, this.#closing.signal);
      // The page's own version is closed as soon as the page is sent.
      await using version = await this.#deps.repositories().open(repository, deadline.signal);
      await this.#find(version, location, names, deadline.signal);
    };
    const running = search()
      .catch((error: unknown) =>
        this.#deps.logger.debug("a search for last commits ended early", { error, relativePath: repository.relativePath }),
      )
      .finally(() => this.#searches.delete(key));
    this.#searches.set(key, this.#running.track(running));
  }
}
