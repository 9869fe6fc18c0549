import type { Child } from "hono/jsx";
import { type ByteString, CodedError } from "../../../base/index.ts";
import { decodeText, unambiguousName } from "../../../operations/read/index.ts";
import { shortRefName } from "../../../refs/index.ts";
import { pageUrl } from "../layout/page-url.ts";
import { plainText } from "../layout/plain-text.ts";
import type { Page } from "../page.ts";
import { openView, type PageLocation } from "./repository-view.ts";
import { firstRefs, namesCommit, shortRevision } from "./revision-names.ts";

/** The maximum number of branches, and of tags, in the menu. Their own pages list all of them. */
const maxMenuRefs = 50;
/** Marks the menu's links. Looking up the path in every listed revision would slow down each page. */
const orRootParameter = "or-root";

interface RevisionMenuProps {
  readonly view: PageLocation;
  /** The name of the page that shows the same path in another revision. */
  readonly page: string;
}

/** Links to the same path in other branches and tags. */
export function RevisionMenu(props: RevisionMenuProps): Child {
  return (
    <details class="menu">
      <summary>
        <span class="quiet">at</span> {shortRevision(props.view.revision)}
      </summary>
      <div>
        <MenuSection {...props} title="Branches" prefix="refs/heads/" />
        <MenuSection {...props} title="Tags" prefix="refs/tags/" />
      </div>
    </details>
  );
}

async function MenuSection({
  view,
  page,
  title,
  prefix,
}: RevisionMenuProps & { readonly title: string; readonly prefix: ByteString }): Promise<Child> {
  const { repository, version, fullName, path, signal } = view;
  const refs = firstRefs(version.refs, prefix, maxMenuRefs + 1);
  if (refs.length === 0) return null;
  const listed = refs.slice(0, maxMenuRefs);
  const hasPages = await Promise.all(listed.map((ref) => namesCommit(version, ref, signal)));
  const urlOf = (name: ByteString) =>
    pageUrl(repository, page, unambiguousName(version, name), path) + (path === "" ? "" : `?${orRootParameter}`);
  return (
    <section>
      <h2>{title}</h2>
      {listed
        .filter((_, at) => hasPages[at])
        .map(({ name }) => (
          <a class="choice" href={urlOf(name)} aria-current={name === fullName ? "true" : undefined}>
            {plainText(decodeText(shortRefName(name)))}
          </a>
        ))}
      {refs.length > maxMenuRefs && (
        <a class="choice" href={pageUrl(repository, title.toLowerCase())}>
          All {title.toLowerCase()}
        </a>
      )}
    </section>
  );
}

/** Makes a page redirect to the root directory if the menu has led to a revision that lacks the path. */
export function orRoot(serve: Page["serve"]): Page["serve"] {
  return async (request, rest, deps) => {
    try {
      return await serve(request, rest, deps);
    } catch (error) {
      if (!request.query.has(orRootParameter) || !CodedError.is(error, "not_found")) throw error;
      await using view = await openView(request, rest, deps);
      return { status: 302, headers: { Location: pageUrl(view.repository, "tree", view.revision) }, body: "" };
    }
  };
}
