import type { Child } from "hono/jsx";
import { type LinkedRepository, pageUrl } from "../../layout/page-url.ts";
import { RelativeTime } from "../../layout/relative-time.tsx";
import type { FormattedCommit } from "./formatted-commit.ts";

/** More parents than this are collapsed. */
const maxOpenParents = 8;
const maxParents = 100;

interface CommitDetailsProps {
  readonly repository: LinkedRepository;
  readonly commit: FormattedCommit;
  readonly nowMs: number;
}

/** A commit's message, author, committer and parents. */
export function CommitDetails({ repository, commit, nowMs }: CommitDetailsProps): Child {
  const { oid, subject, body, isTruncated, author, committer, parents, signature } = commit;
  const isSame = author.name === committer.name && author.email === committer.email;
  return (
    <>
      <h1 class="commit-subject">{subject}</h1>
      {body !== "" && <pre class="message">{body}</pre>}
      {isTruncated && (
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

function Person({ person, nowMs }: { readonly person: FormattedCommit["author"]; readonly nowMs: number }): Child {
  return (
    <>
      <bdi>{person.name}</bdi> <span class="quiet">{`<${person.email}>`}</span> <RelativeTime {...person} nowMs={nowMs} />
    </>
  );
}

/** The page shows the diff against the first parent, and links to the diffs against the others. */
function Parents({ repository, commit: { oid, parents } }: Pick<CommitDetailsProps, "repository" | "commit">): Child {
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
