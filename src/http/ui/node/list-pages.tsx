import type { Child } from "hono/jsx";
import { CodedError } from "../../../base/index.ts";
import { openPolicy } from "../../../policy/admission/index.ts";
import type { RepositoryInfo } from "../../../repository/index.ts";
import type { WebRequest, WebResponse } from "../../site/index.ts";
import { csrfToken } from "../layout/csrf-token.ts";
import { documentResponse } from "../layout/document.tsx";
import { formatSize } from "../layout/format-size.ts";
import { linkedRepository, pageUrl } from "../layout/page-url.ts";
import { RelativeTime } from "../layout/relative-time.tsx";
import { TableHead } from "../layout/table-head.tsx";
import type { Pages, PagesDeps } from "../page.ts";
import { createPage, NewRepository, newPage } from "./new-repository.tsx";
import { storageOf, type VisibleRepositories, visibleRepositories } from "./visible-repositories.ts";

const pageSize = 100;
const title = "Repositories · gitaly";

/** The node's start page: the repositories that the caller may read. */
async function listPage(request: WebRequest, _rest: string, deps: PagesDeps): Promise<WebResponse> {
  const { query, headers, basePath } = request;
  const isAnonymous = headers.authorization === undefined;
  if (isAnonymous && query.has("sign-in")) throw signInRequired();
  const storageName = storageOf(query, deps.storageNames);
  const prefix = query.get("search") ?? "";
  const after = query.get("after") ?? "";
  // Rejects a wrong password before the search, so that the rejection reveals nothing about the results.
  const mayReadExample = await request.may("read", { storageName, relativePath: "demo/app.git" });
  const found = await visibleRepositories(request, { storageName, prefix, after, count: pageSize }, deps).catch((error: unknown) => {
    if (!CodedError.is(error, "database_unavailable")) throw error;
    return undefined;
  });
  if (!found) return await databaseUnavailablePage(basePath);
  const isEmpty = found.visible.length === 0 && found.end === "last" && prefix === "" && after === "";
  if (isEmpty && isAnonymous && !mayReadExample) throw signInRequired();
  const last = found.visible.at(-1);
  const token = csrfToken(request, deps.random);
  return await documentResponse(
    { title, basePath, headers: token.headers },
    isEmpty && !found.hidesSome ? (
      <FirstSteps>
        <NewRepository basePath={basePath} storageName={storageName} token={token.value} path="demo/app.git" />
      </FirstSteps>
    ) : (
      <>
        <div class="bar">
          <h1>Repositories</h1>
          <nav aria-label="Actions">
            {isAnonymous && request.requiresAuth && <a href={`${basePath}/?sign-in`}>Sign in to see more</a>}
            <a class="button" href={`${basePath}/-/new?${new URLSearchParams({ storage: storageName })}`}>
              New repository
            </a>
          </nav>
        </div>
        <Search {...{ storageName, prefix, storageNames: deps.storageNames }} />
        <RepositoryTable {...{ basePath, storageName, deps, found }} />
        {found.end === "late" && <p class="quiet">The search timed out. Enter a longer prefix to find more repositories.</p>}
        {found.end !== "last" && last && (
          <nav class="pages" aria-label="Pages">
            <a rel="next" href={`${basePath}/?${new URLSearchParams({ storage: storageName, search: prefix, after: last.path })}`}>
              Next
            </a>
          </nav>
        )}
      </>
    ),
  );
}

/** The page refreshes itself, because a node that has just started may still be waiting for its database. */
async function databaseUnavailablePage(basePath: string): Promise<WebResponse> {
  return await documentResponse(
    { title, basePath, status: 503, headers: { Refresh: "5" } },
    <>
      <h1>Repository list unavailable</h1>
      <p>The catalog database does not respond. Git and the pages of each repository work without it.</p>
      <p>
        <a href={`${basePath}/-/new`}>New repository</a>
      </p>
    </>,
  );
}

function signInRequired(): CodedError {
  return new CodedError("unauthenticated", "sign in to see repositories");
}

function FirstSteps({ children }: { readonly children: Child }): Child {
  return (
    <>
      <h1>No repositories yet</h1>
      <p>Create one here. The next page has the commands that push to it and clone it.</p>
      {children}
    </>
  );
}

interface SearchProps {
  readonly storageName: string;
  readonly prefix: string;
  readonly storageNames: readonly string[];
}

function Search({ storageName, prefix, storageNames }: SearchProps): Child {
  return (
    <form class="fields">
      <label>
        Path begins with <input name="search" value={prefix} maxlength={1024} spellcheck={false} />
      </label>
      {storageNames.length > 1 && (
        <label>
          Storage{" "}
          <select name="storage">
            {storageNames.map((name) => (
              <option selected={name === storageName}>{name}</option>
            ))}
          </select>
        </label>
      )}
      <button type="submit" class="button">
        Search
      </button>
    </form>
  );
}

interface RepositoryTableProps {
  readonly basePath: string;
  readonly storageName: string;
  readonly found: VisibleRepositories;
  readonly deps: PagesDeps;
}

function RepositoryTable({ basePath, storageName, found: { visible }, deps }: RepositoryTableProps): Child {
  if (visible.length === 0) return <p class="quiet">The search found no repository that you may read.</p>;
  const row = ({ path, sizeBytes, updatedAtMs }: RepositoryInfo) => (
    <tr>
      <td>
        <a href={pageUrl(linkedRepository({ storageName, relativePath: path }, { basePath }, deps))}>
          <bdi>{path}</bdi>
        </a>
      </td>
      <td>{formatSize(sizeBytes)}</td>
      <td>
        <RelativeTime seconds={updatedAtMs / 1000} nowMs={deps.clock.now()} />
      </td>
    </tr>
  );
  return (
    <table class="list repositories">
      <TableHead columns={["Repository", "Size", "Last change"]} />
      <tbody>{visible.map(row)}</tbody>
    </table>
  );
}

export const listPages: Pages = {
  "": { policy: openPolicy, serve: listPage },
  new: { policy: openPolicy, serve: newPage },
  create: { method: "POST", policy: { ...openPolicy, audit: "change" }, serve: createPage },
};
