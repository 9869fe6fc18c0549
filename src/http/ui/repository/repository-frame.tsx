import type { Child, PropsWithChildren } from "hono/jsx";
import { type LinkedRepository, pageUrl } from "../layout/page-url.ts";
import type { PageLocation } from "./repository-view.ts";
import { RevisionMenu } from "./revision-menu.tsx";

/** The tabs of a repository, each with the name of its page and whether the page shows one revision. */
const tabs = {
  Files: ["tree", true],
  Commits: ["commits", true],
  Branches: ["branches", false],
  Tags: ["tags", false],
  Changes: ["changes", false],
  Owners: ["owners", false],
} as const;

interface RepositoryFrameProps {
  readonly repository: LinkedRepository;
  readonly tab: keyof typeof tabs;
  /** Only if the page shows one revision. */
  readonly view?: PageLocation;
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
            <a
              href={pageUrl(repository, to, hasRevision && view?.commitOid !== undefined ? view.revision : "")}
              aria-current={name === tab ? "page" : undefined}
            >
              {name}
            </a>
          ))}
        </nav>
        {view?.commitOid !== undefined && <RevisionMenu view={view} page={page ?? tabs[tab][0]} />}
      </div>
      {children}
    </>
  );
}
