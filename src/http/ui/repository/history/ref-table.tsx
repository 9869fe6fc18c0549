import type { Child } from "hono/jsx";
import type { ByteString } from "../../../../base/index.ts";
import { decodeText } from "../../../../operations/read/index.ts";
import { type RefEntry, shortRefName } from "../../../../refs/index.ts";
import { type LinkedRepository, pageUrl } from "../../layout/page-url.ts";
import { plainText } from "../../layout/plain-text.ts";
import { RelativeTime } from "../../layout/relative-time.tsx";
import { TableHead } from "../../layout/table-head.tsx";
import type { ListedRef } from "./listed-refs.ts";

/** What tables of branches and of tags show. */
export interface ListedRefs {
  readonly repository: LinkedRepository;
  readonly refs: readonly ListedRef[];
  readonly nowMs: number;
}

interface RefTableProps extends ListedRefs {
  readonly columns: readonly string[];
  /** The content of the last column. `revision` is the name of the ref in links. */
  readonly last: (ref: RefEntry, revision: ByteString) => Child;
}

/** Refs, each with the message and the date of what it names. */
export function RefTable({ repository, refs, nowMs, columns, last }: RefTableProps): Child {
  return (
    <table class="list">
      <TableHead columns={columns} />
      <tbody>
        {refs.map(({ ref, object, revision }) => {
          const name = plainText(decodeText(shortRefName(ref.name)));
          const subject = object?.subject ?? ref.oid.slice(0, 10);
          return (
            <tr>
              <td>
                {revision === undefined ? (
                  name
                ) : (
                  <a class="ref" href={pageUrl(repository, "tree", revision)}>
                    {name}
                  </a>
                )}
              </td>
              <td>
                {revision === undefined ? (
                  subject
                ) : (
                  <a class="subject" href={pageUrl(repository, "commit", ref.peeled ?? ref.oid)}>
                    {subject}
                  </a>
                )}
              </td>
              <td>{object && <RelativeTime {...object.committer} nowMs={nowMs} />}</td>
              <td>{revision === undefined ? <span class="quiet">not a commit</span> : last(ref, revision)}</td>
            </tr>
          );
        })}
      </tbody>
    </table>
  );
}
