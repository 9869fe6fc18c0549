import type { Child } from "hono/jsx";
import type { ByteString } from "../../../../base/index.ts";
import { typeOfMode } from "../../../../git/index.ts";
import { decodeText, followLinks } from "../../../../operations/read/index.ts";
import { responseFrom, type WebRequest, type WebResponse } from "../../../site/index.ts";
import { streamedResponse } from "../../layout/document.tsx";
import { PageLinks, pageStart } from "../../layout/page-links.tsx";
import { pageUrl } from "../../layout/page-url.ts";
import { plainText } from "../../layout/plain-text.ts";
import type { PagesDeps } from "../../page.ts";
import { RepositoryFrame } from "../repository-frame.tsx";
import { openView, type PageLocation } from "../repository-view.ts";
import { Breadcrumbs } from "./breadcrumbs.tsx";
import { CloneMenu, EmptyRepository } from "./clone-menu.tsx";
import { type ListedDirectory, listDirectory } from "./directory.ts";
import { DirectoryTable } from "./directory-table.tsx";
import { entryAt } from "./entry-at.ts";
import { openFile, type TextFile, withEncoding } from "./open-file.ts";
import { isMarkdown, renderedMarkdown, TruncatedNotice } from "./rendered-markdown.tsx";
import { textWindow } from "./text-window.ts";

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

/** Renders the README at `path`. For a symbolic link, that is its target, and relative links start in the target's directory. */
async function readmeOf(view: PageLocation, path: ByteString, deps: PagesDeps): Promise<Child> {
  const { version, commitOid = "", signal } = view;
  const name = plainText(decodeText(path.slice(path.lastIndexOf("/") + 1)));
  const entry = await followLinks(version, commitOid, path, signal);
  if (!entry || typeOfMode(entry.mode) !== "blob") return <p class="notice">{name} is a symbolic link to no file of this repository.</p>;
  const file = await withEncoding(view, await openFile(view, entry, deps));
  if (file.encoding === undefined) return null;
  const document = isMarkdown(path) || isMarkdown(file.path) ? await renderedMarkdown(view, file, deps) : undefined;
  return (
    <section class="readme" aria-label={name}>
      {document ?? (await plainReadme(view, file))}
    </section>
  );
}

async function plainReadme({ repository, revision }: PageLocation, file: TextFile): Promise<Child> {
  const { lines, isCut, next } = await textWindow(file, 1);
  return (
    <>
      <pre class="plain">{plainText(lines.join("\n"))}</pre>
      {(isCut || next !== undefined) && <TruncatedNotice url={pageUrl(repository, "blob", revision, file.path)} />}
    </>
  );
}
