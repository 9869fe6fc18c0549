import type { Child } from "hono/jsx";
import { decodeText } from "../../../../operations/read/index.ts";
import { responseFrom, type WebRequest, type WebResponse } from "../../../site/index.ts";
import { streamedResponse } from "../../layout/document.tsx";
import { PageLinks, pageStart } from "../../layout/page-links.tsx";
import { pageUrl } from "../../layout/page-url.ts";
import type { PagesDeps } from "../../page.ts";
import { RepositoryFrame } from "../repository-frame.tsx";
import { openView, type PageLocation } from "../repository-view.ts";
import { Breadcrumbs } from "./breadcrumbs.tsx";
import { CloneMenu, EmptyRepository } from "./clone-menu.tsx";
import { type ListedDirectory, listDirectory } from "./directory.ts";
import { DirectoryTable } from "./directory-table.tsx";
import { entryAt } from "./entry-at.ts";
import { readmeOf } from "./readme.tsx";

const pageSize = 250;

/** Shows a directory and its README. Without a path, it is the repository's start page. */
export async function directoryPage(request: WebRequest, rest: string, deps: PagesDeps): Promise<WebResponse> {
  return await responseFrom(await openView(request, rest, deps), async (view) => {
    const { repository, revision, path } = view;
    const title = `${path === "" ? "" : `${decodeText(path)} · `}${repository.relativePath}`;
    if (view.commitOid === undefined)
      return streamedResponse({ title, repository }, once(<EmptyRepository view={view} baseUrl={request.baseUrl} />));
    const entry = await entryAt(view, request.signal);
    if (entry.type === "commit") return streamedResponse({ title, repository }, once(<Submodule view={view} oid={entry.oid} />));
    if (entry.type !== "tree") return { status: 302, headers: { Location: pageUrl(repository, "blob", revision, path) }, body: "" };
    const start = pageStart(request.query);
    const listed = await listDirectory(view, entry.oid, { start, count: pageSize }, request.signal);
    return streamedResponse({ title, repository }, parts(request, view, listed, start, deps));
  });
}

async function* parts(
  request: WebRequest,
  view: PageLocation,
  listed: ListedDirectory,
  start: number,
  deps: PagesDeps,
): AsyncGenerator<Child> {
  const { repository, revision, path } = view;
  const { entries, total, readme } = listed;
  yield (
    <RepositoryFrame repository={repository} tab="Files" view={view}>
      <div class="bar">
        <Breadcrumbs view={view} />
        <nav aria-label="Directory">
          <a href={pageUrl(repository, "commits", revision, path)}>History</a>
          <CloneMenu view={view} baseUrl={request.baseUrl} />
        </nav>
      </div>
    </RepositoryFrame>
  );
  const names = entries.map(({ name }) => name);
  const commits = await deps.lastCommits.of(view, names, request.signal);
  yield (
    <>
      {!commits && <p class="notice">The last commits are still being computed. Reload the page to see them.</p>}
      <DirectoryTable view={view} entries={entries} commits={commits} nowMs={deps.clock.now()} />
      {total > pageSize && <p class="quiet">{total} entries</p>}
      <PageLinks url={pageUrl(repository, "tree", revision, path)} start={start} pageSize={pageSize} hasMore={start + pageSize < total} />
    </>
  );
  if (readme) yield await readmeOf(view, path === "" ? readme.name : `${path}/${readme.name}`, deps);
}

function Submodule({ view, oid }: { readonly view: PageLocation; readonly oid: string }): Child {
  return (
    <RepositoryFrame repository={view.repository} tab="Files" view={view}>
      <div class="bar">
        <Breadcrumbs view={view} />
      </div>
      <p class="notice">
        This is a submodule, at commit <code>{oid}</code> of another repository.
      </p>
    </RepositoryFrame>
  );
}

async function* once(part: Child): AsyncGenerator<Child> {
  yield part;
}
