import type { Child } from "hono/jsx";
import { pageUrl } from "../../layout/page-url.ts";
import { type ListedRefs, RefTable } from "./ref-table.tsx";

/** Tags with their messages, and downloads of their files. */
export function TagTable(listed: ListedRefs): Child {
  return (
    <RefTable
      {...listed}
      columns={["Tag", "Message", "When", "Download"]}
      last={(_ref, name) =>
        ["tar.gz", "zip"].map((format) => (
          <>
            <a href={pageUrl(listed.repository, "archive", `${name}.${format}`)}>{format}</a>{" "}
          </>
        ))
      }
    />
  );
}
