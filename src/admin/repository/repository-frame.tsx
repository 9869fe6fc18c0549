import type { Child, PropsWithChildren } from "hono/jsx";
import { type ByteString, displayText, type KnownRepository } from "../../base/index.ts";
import { pageUrl } from "../layout/page-url.ts";
import { plainText } from "../layout/plain-text.ts";
import { firstNames } from "./first-names.ts";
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

/** So many branches and tags are offered. Their pages have all of them. */
const maxOffered = 50;

interface RepositoryFrameProps {
  readonly repository: KnownRepository;
  readonly tab: keyof typeof tabs;
  /** Only if the page shows one revision. */
  readonly view?: RepositoryView;
  /** The name of the page that shows the same path in another revision. Default: the page of the tab. */
  readonly page?: string;
}

/** What all pages of a repository have: tabs, and a choice of the revision. */
export function RepositoryFrame({ repository, tab, view, page, children }: PropsWithChildren<RepositoryFrameProps>): Child {
  return (
    <>
      <div class="repository">
        <nav class="tabs" aria-label="Repository">
          {Object.entries(tabs).map(([name, [to, ofRevision]]) => (
            <a href={pageUrl(repository, to, ofRevision && view ? view.revision : "")} aria-current={name === tab ? "page" : undefined}>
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
          const names = firstNames(version.refs, prefix, maxOffered + 1);
          return (
            names.length > 0 && (
              <section>
                <h2>{title}</h2>
                {names.slice(0, maxOffered).map((name) => (
                  <a class="choice" href={pageUrl(repository, page, name, path)} aria-current={name === revision ? "true" : undefined}>
                    {plainText(displayText(name))}
                  </a>
                ))}
                {names.length > maxOffered && (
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

/** The name of a branch or tag, or the beginning of a commit's id. */
export function shortRevision(revision: ByteString): string {
  return /^[0-9a-f]{40,64}$/.test(revision) ? revision.slice(0, 10) : plainText(displayText(revision));
}
