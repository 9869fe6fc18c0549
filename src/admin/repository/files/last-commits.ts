import { type ByteString, type Clock, type Late, sharedAbortController, startDeadline } from "../../../base/index.ts";
import { LastCommitsCache, readCommits, readMailmap, toCommit } from "../../../content/index.ts";
import type { Logger } from "../../../observability/index.ts";
import type { Repositories, RepositoryVersion } from "../../../repository/index.ts";
import { within } from "../../layout/within.ts";
import { type ShownCommit, showCommit } from "../history/shown-commit.ts";
import type { RepositoryView } from "../repository-view.ts";

export interface LastCommitsDeps {
  readonly repositories: Pick<Late<Repositories>, "value">;
  readonly clock: Clock;
  readonly logger: Logger;
}

type Place = Pick<RepositoryView, "repository" | "commitOid" | "path">;

/** A page waits this long for the commits. */
const pageMs = 700;
/** A search in the background ends after this time. */
const searchMs = 60_000;
const maxSearches = 4;

/**
 * Finds the last commits that changed the entries of directories. In a long history that takes longer than a page may, so the search goes on in
 * the background, and the next look at the page has its result.
 */
export class LastCommits implements AsyncDisposable {
  readonly #deps: LastCommitsDeps;
  readonly #cache = new LastCommitsCache();
  readonly #closing = sharedAbortController();
  readonly #searches = new Map<string, Promise<void>>();

  constructor(deps: LastCommitsDeps) {
    this.#deps = deps;
  }

  /** The commits by the names of the entries. Undefined if they are not known yet. */
  async of(
    view: RepositoryView,
    names: readonly ByteString[],
    signal: AbortSignal,
  ): Promise<ReadonlyMap<ByteString, ShownCommit> | undefined> {
    const find = (inTime: AbortSignal) => this.#find(view.version, view, names, inTime);
    const found = await within(this.#deps, pageMs, find, signal);
    if (!found) this.#searchOn(view, names);
    return found;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#closing.abort();
    await Promise.all(this.#searches.values());
  }

  async #find(
    version: RepositoryVersion,
    { repository, commitOid = "", path: directory }: Place,
    names: readonly ByteString[],
    signal: AbortSignal,
  ): Promise<ReadonlyMap<ByteString, ShownCommit>> {
    const key = version.repoId ?? `${repository.storageName}/${repository.relativePath}`;
    const found = await this.#cache.find(version, key, { commitOid, directory, names }, signal);
    const commits = new Map<string, ShownCommit>();
    const oids = new Set(names.flatMap((name) => found.get(name) ?? []));
    const mailmap = await readMailmap(version, signal);
    for await (const part of readCommits(version, [[...oids]], signal)) {
      for (const { revision, object } of part) if (object) commits.set(revision, showCommit(toCommit(object, mailmap)));
    }
    const byName = new Map<ByteString, ShownCommit>();
    for (const name of names) {
      const commit = commits.get(found.get(name) ?? "");
      if (commit) byName.set(name, commit);
    }
    return byName;
  }

  #searchOn(place: Place, names: readonly ByteString[]): void {
    const { repository, commitOid, path } = place;
    const key = `${repository.relativePath}\0${commitOid}\0${path}\0${names[0]}`;
    if (this.#searches.has(key) || this.#searches.size >= maxSearches) return;
    const search = async () => {
      using deadline = startDeadline(this.#deps.clock, searchMs, this.#closing.signal);
      // The version of the page is closed as soon as the page is sent.
      await using version = await this.#deps.repositories.value.open(repository, deadline.signal);
      await this.#find(version, place, names, deadline.signal);
    };
    const running = search()
      .catch((error: unknown) =>
        this.#deps.logger.debug("a search for last commits ended early", { error, relativePath: repository.relativePath }),
      )
      .finally(() => this.#searches.delete(key));
    this.#searches.set(key, running);
  }
}
