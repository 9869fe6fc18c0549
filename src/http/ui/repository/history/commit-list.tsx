import type { Child } from "hono/jsx";
import type { ByteString } from "../../../../base/index.ts";
import { readCommits, readMailmap, toCommit } from "../../../../operations/read/index.ts";
import type { RepositoryVersion } from "../../../../repository/index.ts";
import { type LinkedRepository, pageUrl } from "../../layout/page-url.ts";
import { RelativeTime } from "../../layout/relative-time.tsx";
import type { GraphRow } from "./commit-graph.ts";
import { refsAt } from "./find-refs.ts";
import { type FormattedCommit, formatCommit } from "./formatted-commit.ts";
import { GraphCell, lanesOf } from "./graph-cell.tsx";
import { RefLabels } from "./ref-label.tsx";

const maxLabels = 3;

/** Commits as a list shows them. */
export interface ListedCommits {
  readonly commits: readonly FormattedCommit[];
  /** The full names of branches and tags, by the id of the commit to which they point. */
  readonly refs: ReadonlyMap<string, readonly ByteString[]>;
}

/** Reads what a list shows about commits. */
export async function listedCommits(version: RepositoryVersion, oids: readonly string[], signal: AbortSignal): Promise<ListedCommits> {
  const commits: FormattedCommit[] = [];
  const mailmap = await readMailmap(version, signal);
  for await (const found of readCommits(version, [oids], signal)) {
    for (const { object } of found) if (object) commits.push(formatCommit(toCommit(object, mailmap)));
  }
  return { commits, refs: await refsAt(version.refs, oids) };
}

interface CommitListProps extends ListedCommits {
  readonly repository: LinkedRepository;
  readonly version: RepositoryVersion;
  readonly nowMs: number;
  /** The graph beside the commits, a row for each. */
  readonly graph: ReadonlyMap<string, GraphRow> | undefined;
}

/** A list of commits, with links to their changes. */
export function CommitList({ repository, version, commits, refs, nowMs, graph }: CommitListProps): Child {
  const lanes = graph && Math.max(...Array.from(graph.values(), lanesOf));
  return (
    <ol class="commits">
      {commits.map(({ oid, subject, author, committer }) => {
        const row = graph?.get(oid);
        return (
          <li>
            {row && lanes !== undefined && <GraphCell row={row} lanes={lanes} />}
            <div>
              <div>
                <a class="subject" href={pageUrl(repository, "commit", oid)}>
                  {subject}
                </a>
                <RefLabels repository={repository} version={version} names={refs.get(oid) ?? []} max={maxLabels} />
              </div>
              <div class="quiet">
                <bdi>{author.name}</bdi> <RelativeTime {...committer} nowMs={nowMs} />
              </div>
            </div>
            <code>{oid.slice(0, 10)}</code>
          </li>
        );
      })}
    </ol>
  );
}
