import type { Child } from "hono/jsx";
import { decodeText } from "../../../../operations/read/index.ts";
import { pageUrl } from "../../layout/page-url.ts";
import { plainText } from "../../layout/plain-text.ts";
import { projectName } from "../project-name.ts";
import type { PageLocation } from "../repository-view.ts";

/** The path that a page shows, with a link to each parent directory. */
export function Breadcrumbs({ view: { repository, revision, path } }: { readonly view: PageLocation }): Child {
  const parts = path === "" ? [] : path.split("/");
  const root = projectName(repository);
  return (
    <h1 class="trail">
      {parts.length === 0 ? root : <a href={pageUrl(repository, "tree", revision)}>{root}</a>}
      {parts.map((part, at) => (
        <>
          <span class="quiet">/</span>
          {at === parts.length - 1 ? (
            <bdi>{plainText(decodeText(part))}</bdi>
          ) : (
            <a href={pageUrl(repository, "tree", revision, parts.slice(0, at + 1).join("/"))}>
              <bdi>{plainText(decodeText(part))}</bdi>
            </a>
          )}
        </>
      ))}
    </h1>
  );
}
