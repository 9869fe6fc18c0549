import type { Child } from "hono/jsx";
import type { ByteString } from "../../../../base/index.ts";
import { decodeText, walkCommits, walkWithParents } from "../../../../operations/read/index.ts";
import { hasRefs } from "../../../../refs/index.ts";
import { responseFrom, type WebRequest, type WebResponse } from "../../../site/index.ts";
import { streamedResponse } from "../../layout/document.tsx";
import { PageLinks, pageStart } from "../../layout/page-links.tsx";
import { pageUrl } from "../../layout/page-url.ts";
import { plainText } from "../../layout/plain-text.ts";
import { withTimeLimit } from "../../layout/with-time-limit.ts";
import type { PagesDeps } from "../../page.ts";
import { MissingHead } from "../missing-head.tsx";
import { RepositoryFrame } from "../repository-frame.tsx";
import { openView, type PageLocation } from "../repository-view.ts";
import { CommitGraph, type GraphRow } from "./commit-graph.ts";
import { CommitList, listedCommits } from "./commit-list.tsx";

const pageSize = 100;
/** Past this offset, the graph restarts on each page, because its lines would need all preceding commits. */
const maxGraphed = 10_000;
const walkTimeoutMs = 5000;

/** The commits of a revision, or those that changed one path. */
export async function commitsPage(request: WebRequest, rest: string, deps: PagesDeps): Promise<WebResponse> {
  return await responseFrom(await openView(request, rest, deps), async (view) => {
    const { repository, revision, path } = view;
    const name = plainText(decodeText(path === "" ? revision : path));
    const title = `Commits of ${name} · ${repository.relativePath}`;
    return streamedResponse({ title, repository }, commitsParts(view, request, deps));
  });
}

async function* commitsParts(view: PageLocation, { query, signal }: WebRequest, deps: PagesDeps): AsyncGenerator<Child> {
  const { repository, version, revision, path, commitOid } = view;
  yield (
    <RepositoryFrame repository={repository} tab="Commits" view={view} page="commits">
      <div class="bar">
        <h1>{path === "" ? "Commits" : <CommitsOf path={path} />}</h1>
        {commitOid !== undefined && (
          <nav aria-label="Commits">
            {path !== "" && <a href={pageUrl(repository, "commits", revision)}>All commits</a>}
            <a href={pageUrl(repository, "compare", revision)}>Compare</a>
          </nav>
        )}
      </div>
    </RepositoryFrame>
  );
  if (commitOid === undefined) {
    yield hasRefs(version.refs) ? <MissingHead view={view} /> : <p>Nothing was pushed yet.</p>;
    return;
  }
  const start = pageStart(query);
  const find = path === "" ? historyOf : pathHistoryOf;
  const found = await withTimeLimit(deps, walkTimeoutMs, (deadlineSignal) => find(view, commitOid, start, deadlineSignal), signal);
  if (!found) {
    yield (
      <p class="notice">
        The search for these commits timed out. <code>git log</code> in a clone shows them.
      </p>
    );
    return;
  }
  const { oids, graph } = found;
  const pageOids = oids.slice(0, pageSize);
  if (pageOids.length === 0) yield <p>There are no {start > 0 ? "older " : ""}commits.</p>;
  else
    yield <CommitList {...{ repository, version, graph, nowMs: deps.clock.now() }} {...(await listedCommits(version, pageOids, signal))} />;
  // Later pages are pinned to this commit, whatever is pushed meanwhile.
  const url = pageUrl(repository, "commits", commitOid, path);
  yield <PageLinks url={url} start={start} pageSize={pageSize} hasMore={oids.length > pageSize} names={["Newer", "Older"]} />;
}

interface FoundCommits {
  /** One more than the page shows if there are more. */
  readonly oids: readonly string[];
  readonly graph: ReadonlyMap<string, GraphRow> | undefined;
}

async function historyOf({ version }: PageLocation, commitOid: string, start: number, signal: AbortSignal): Promise<FoundCommits> {
  const skip = start > maxGraphed ? start : 0;
  const graph = new CommitGraph();
  const rows = new Map<string, GraphRow>();
  let at = skip;
  for await (const commits of walkWithParents(version, commitOid, { skip, maxCount: start - skip + pageSize + 1 }, signal)) {
    for (const commit of commits) {
      const row = graph.add(commit);
      if (at++ >= start) rows.set(commit.oid, row);
    }
  }
  return { oids: [...rows.keys()], graph: rows };
}

async function pathHistoryOf({ version, path }: PageLocation, commitOid: string, skip: number, signal: AbortSignal): Promise<FoundCommits> {
  const oids: string[] = [];
  const filter = { paths: [path], literalPaths: true, skip, maxCount: pageSize + 1 };
  for await (const batch of walkCommits(version, new Set([commitOid]), filter, signal)) oids.push(...batch);
  return { oids, graph: undefined };
}

function CommitsOf({ path }: { readonly path: ByteString }): Child {
  return (
    <>
      Commits that changed <code>{plainText(decodeText(path))}</code>
    </>
  );
}
