import type { Child } from "hono/jsx";
import type { RepositoryName } from "../../../base/index.ts";
import { Moment } from "../../layout/moment.tsx";
import { pageUrl } from "../../layout/page-url.ts";
import type { ShownCommit } from "./shown-commit.ts";

/** More parents than this are shown on a click. */
const maxOpenParents = 8;
const maxParents = 100;

interface CommitFactsProps {
  readonly repository: RepositoryName;
  readonly commit: ShownCommit;
  readonly nowMs: number;
}

/** What a commit says about itself: its message, who made it and when, and its parents. */
export function CommitFacts({ repository, commit, nowMs }: CommitFactsProps): Child {
  const { oid, subject, body, isCut, author, committer, parents, signature } = commit;
  const isSame = author.name === committer.name && author.email === committer.email;
  return (
    <>
      <h1 class="commit-subject">{subject}</h1>
      {body !== "" && <pre class="message">{body}</pre>}
      {isCut && (
        <p class="notice">
          The message is truncated. <a href={pageUrl(repository, "commit", `${oid}.txt`)}>View the raw commit</a>
        </p>
      )}
      <dl class="facts">
        <dt>{isSame ? "Author" : "Authored by"}</dt>
        <dd>
          <Person person={author} nowMs={nowMs} />
        </dd>
        {!isSame && <dt>Committed by</dt>}
        {!isSame && (
          <dd>
            <Person person={committer} nowMs={nowMs} />
          </dd>
        )}
        <dt>Commit</dt>
        <dd>
          <code>{oid}</code> <a href={pageUrl(repository, "tree", oid)}>Files</a> <a href={pageUrl(repository, "commits", oid)}>History</a>{" "}
          <a href={pageUrl(repository, "commit", `${oid}.patch`)}>Patch</a>
        </dd>
        {parents.length > 0 && <dt>{parents.length === 1 ? "Parent" : "Parents"}</dt>}
        {parents.length > 0 && (
          <dd>
            <Parents {...{ repository, commit }} />
          </dd>
        )}
        {signature !== undefined && <dt>Signature</dt>}
        {signature !== undefined && (
          <dd>
            <details>
              <summary>Signed. This node has not verified it.</summary>
              <pre>{signature}</pre>
            </details>
          </dd>
        )}
      </dl>
    </>
  );
}

function Person({ person, nowMs }: { readonly person: ShownCommit["author"]; readonly nowMs: number }): Child {
  return (
    <>
      <bdi>{person.name}</bdi> <span class="quiet">{`<${person.email}>`}</span> <Moment {...person} nowMs={nowMs} />
    </>
  );
}

/** The page shows the changes against the first parent. Those against the others are a link away. */
function Parents({ repository, commit: { oid, parents } }: Pick<CommitFactsProps, "repository" | "commit">): Child {
  const links = parents.slice(0, maxParents).map((parent, at) => (
    <>
      <a href={pageUrl(repository, "commit", parent)}>
        <code>{parent.slice(0, 10)}</code>
      </a>{" "}
      {at > 0 && <a href={pageUrl(repository, "compare", `${parent}..${oid}`)}>changes</a>}{" "}
    </>
  ));
  if (parents.length <= maxOpenParents) return <>{links}</>;
  return (
    <details>
      <summary>
        {parents.length > maxParents ? `The first ${maxParents} of ${parents.length} parents` : `${parents.length} parents`}
      </summary>
      {links}
    </details>
  );
}
