import type { Child } from "hono/jsx";
import type { ByteString } from "../../../../base/index.ts";
import { isSymbolicLink } from "../../../../git/index.ts";
import { decodeText } from "../../../../operations/read/index.ts";
import { pageUrl } from "../../layout/page-url.ts";
import { plainText } from "../../layout/plain-text.ts";
import { RelativeTime } from "../../layout/relative-time.tsx";
import { TableHead } from "../../layout/table-head.tsx";
import type { FormattedCommit } from "../history/formatted-commit.ts";
import type { PageLocation } from "../repository-view.ts";
import type { ListedEntry } from "./directory.ts";

interface DirectoryTableProps {
  readonly view: PageLocation;
  readonly entries: readonly ListedEntry[];
  /** Undefined if the lookup timed out. */
  readonly commits: ReadonlyMap<ByteString, FormattedCommit> | undefined;
  readonly nowMs: number;
}

/** The entries of a directory, each with the last commit that changed it. */
export function DirectoryTable({ view, entries, commits, nowMs }: DirectoryTableProps): Child {
  const { repository, revision, path } = view;
  const parentPath = path.includes("/") ? path.slice(0, path.lastIndexOf("/")) : "";
  return (
    <table class="list files">
      <TableHead columns={["Name", "Last commit", "When"]} />
      <tbody>
        {path !== "" && (
          <tr>
            <td colspan={3}>
              <a class="entry tree" href={pageUrl(repository, "tree", revision, parentPath)} aria-label="Parent directory">
                ..
              </a>
            </td>
          </tr>
        )}
        {entries.map((entry) => {
          const commit = commits?.get(entry.name);
          return (
            <tr>
              <td>
                <EntryName view={view} entry={entry} />
              </td>
              <td>
                {commit && (
                  <a class="subject" href={pageUrl(repository, "commit", commit.oid)}>
                    {commit.subject}
                  </a>
                )}
              </td>
              <td>{commit && <RelativeTime {...commit.committer} nowMs={nowMs} />}</td>
            </tr>
          );
        })}
      </tbody>
    </table>
  );
}

function EntryName({ view, entry }: Pick<DirectoryTableProps, "view"> & { readonly entry: ListedEntry }): Child {
  const { repository, revision, path } = view;
  const { name, type, mode, oid } = entry;
  const text = <bdi>{plainText(decodeText(name))}</bdi>;
  if (type === "commit") {
    return (
      <>
        <span class="module">{text}</span> <span class="quiet">at {oid.slice(0, 10)} of another repository</span>
      </>
    );
  }
  const to = path === "" ? name : `${path}/${name}`;
  return (
    <a class={`entry ${type === "tree" ? "tree" : isSymbolicLink(mode) ? "link" : "blob"}`} href={pageUrl(repository, type, revision, to)}>
      {text}
    </a>
  );
}
