import type { Child, PropsWithChildren } from "hono/jsx";
import { type ByteString, displayText, type KnownRepository } from "../../../base/index.ts";
import { pageUrl } from "../layout/page-url.ts";
import { plainText } from "../layout/plain-text.ts";
import { firstRefNames } from "./first-ref-names.ts";
import type { RepositoryView } from "./repository-view.ts";

/** The tabs of a repository, each with the name of its page and whether the page shows one revision. */
const tabs = {
  Files: ["tree", true],
  Commits: ["commits", true],
  Branches: ["branches", false],
  Tags: ["tags", false],
  Changes: ["changes", false],
  Owners: ["owners", false],
} as const;

/** The maximum number of branches, and of tags, in the revision menu. Their own pages list all of them. */
const maxMenuRefs = 50;

interface RepositoryFrameProps {
  readonly repository: KnownRepository;
  readonly tab: keyof typeof tabs;
  /** Only if the page shows one revision. */
  readonly view?: RepositoryView;
  /** The name of the page that shows the same path in another revision. Default: the page of the tab. */
  readonly page?: string;
}

/** The layout of all repository pages: tabs and the revision menu. */
export function RepositoryFrame({ repository, tab, view, page, children }: PropsWithChildren<RepositoryFrameProps>): Child {
  return (
    <>
      <div class="repository">
        <nav class="tabs" aria-label="Repository">
          {Object.entries(tabs).map(([name, [to, hasRevision]]) => (
            <a href={pageUrl(repository, to, hasRevision && view ? view.revision : "")} aria-current={name === tab ? "page" : undefined}>
              {name}
            </a>
          ))}
        </nav>
        {view?.commitOid !== undefined && <RevisionSwitch view={view} page={page ?? tabs[tab][0]} />}
      </div>
      {children}
    </>
  );
}

function RevisionSwitch({ view, page }: { readonly view: RepositoryView; readonly page: string }): Child {
  const { repository, version, revision, path } = view;
  const kinds = [
    ["Branches", "branches", "refs/heads/"],
    ["Tags", "tags", "refs/tags/"],
  ] as const;
  return (
    <details class="menu">
      <summary>
        <span class="quiet">at</span> {shortRevision(revision)}
      </summary>
      <div>
        {kinds.map(([title, all, prefix]) => {
          const names = firstRefNames(version.refs, prefix, maxMenuRefs + 1);
          return (
            names.length > 0 && (
              <section>
                <h2>{title}</h2>
                {names.slice(0, maxMenuRefs).map((name) => (
                  <a class="choice" href={pageUrl(repository, page, name, path)} aria-current={name === revision ? "true" : undefined}>
                    {plainText(displayText(name))}
                  </a>
                ))}
                {names.length > maxMenuRefs && (
                  <a class="choice" href={pageUrl(repository, all)}>
                    All {title.toLowerCase()}
                  </a>
                )}
              </section>
            )
          );
        })}
      </div>
    </details>
  );
}

/** The name of a branch or tag, or an abbreviated commit id. */
export function shortRevision(revision: ByteString): string {
  return /^[0-9a-f]{40,64}$/.test(revision) ? revision.slice(0, 10) : plainText(displayText(revision));
}
