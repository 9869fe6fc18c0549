import type { Child } from "hono/jsx";
import { type ByteString, displayText, type RepositoryName } from "../../../../base/index.ts";
import type { RefEntry } from "../../../../refs/index.ts";
import { pageUrl } from "../../layout/page-url.ts";
import { plainText } from "../../layout/plain-text.ts";
import { RelativeTime } from "../../layout/relative-time.tsx";
import { TableHead } from "../../layout/table-head.tsx";
import type { ListedRef } from "./listed-refs.ts";
import { shortName } from "./ref-label.tsx";

/** What tables of branches and of tags show. */
export interface ListedRefs {
  readonly repository: RepositoryName;
  readonly refs: readonly ListedRef[];
  readonly nowMs: number;
}

interface RefTableProps extends ListedRefs {
  readonly columns: readonly string[];
  /** The content of the last column. `name` is the short name of the ref. */
  readonly last: (ref: RefEntry, name: ByteString) => Child;
}

/** Refs, each with the message and the date of what it names. */
export function RefTable({ repository, refs, nowMs, columns, last }: RefTableProps): Child {
  return (
    <table class="list">
      <TableHead columns={columns} />
      <tbody>
        {refs.map(({ ref, object }) => {
          const name = shortName(ref.name);
          return (
            <tr>
              <td>
                <a class="ref" href={pageUrl(repository, "tree", name)}>
                  {plainText(displayText(name))}
                </a>
              </td>
              <td>
                <a class="subject" href={pageUrl(repository, "commit", ref.peeled ?? ref.oid)}>
                  {object?.subject ?? ref.oid.slice(0, 10)}
                </a>
              </td>
              <td>{object && <RelativeTime {...object.committer} nowMs={nowMs} />}</td>
              <td>{last(ref, name)}</td>
            </tr>
          );
        })}
      </tbody>
    </table>
  );
}
