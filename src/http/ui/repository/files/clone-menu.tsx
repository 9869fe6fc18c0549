import type { Child } from "hono/jsx";
import { hasRefs, shortRefName } from "../../../../refs/index.ts";
import { Command } from "../../layout/command.tsx";
import { cloneUrl, GitCommands } from "../../layout/git-commands.tsx";
import { pageUrl } from "../../layout/page-url.ts";
import { MissingHead } from "../missing-head.tsx";
import { RepositoryFrame } from "../repository-frame.tsx";
import type { PageLocation } from "../repository-view.ts";
import { shortRevision } from "../revision-names.ts";

interface CloneProps {
  readonly view: PageLocation;
  /** The base URL under which the client reaches this node. */
  readonly baseUrl: string;
}

/** How to get the repository: the command for git, and archives of the revision. */
export function CloneMenu({ view, baseUrl }: CloneProps): Child {
  const { repository, revision } = view;
  return (
    <details class="menu">
      <summary>Clone</summary>
      <div>
        <Command label="With git" text={`git clone ${cloneUrl(baseUrl, repository)}`} />
        <div class="pages">
          {["tar.gz", "zip"].map((format) => (
            <a href={pageUrl(repository, "archive", `${revision}.${format}`)}>
              {shortRevision(shortRefName(revision))}.{format}
            </a>
          ))}
        </div>
      </div>
    </details>
  );
}

/** What to do with a repository that lacks its default branch. */
export function EmptyRepository({ view, baseUrl }: CloneProps): Child {
  return (
    <RepositoryFrame repository={view.repository} tab="Files" view={view}>
      {hasRefs(view.version.refs) ? <MissingHead view={view} /> : <h1>Nothing was pushed yet</h1>}
      <GitCommands repository={view.repository} branch={shortRevision(shortRefName(view.fullName))} baseUrl={baseUrl} />
    </RepositoryFrame>
  );
}
