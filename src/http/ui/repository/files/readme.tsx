import type { Child } from "hono/jsx";
import { displayText } from "../../../../base/index.ts";
import { pageUrl } from "../../layout/page-url.ts";
import { plainText } from "../../layout/plain-text.ts";
import type { PagesDeps } from "../../pages-deps.ts";
import type { RepositoryView } from "../repository-view.ts";
import type { ListedEntry } from "./directory.ts";
import { isMarkdown, renderedMarkdown } from "./rendered-markdown.tsx";
import { textWindow } from "./text-window.ts";

/** Renders the README of the directory that a view shows. */
export async function readmeOf(view: RepositoryView, entry: ListedEntry, signal: AbortSignal, deps: PagesDeps): Promise<Child> {
  const { repository, revision, version } = view;
  const blob = await version.describeObject(entry.oid, {}, signal);
  if (!blob) return null;
  const { lines, isBinary, isCut, next } = await textWindow(view, blob, 1, signal);
  if (isBinary) return null;
  const path = view.path === "" ? entry.name : `${view.path}/${entry.name}`;
  const text = lines.join("\n");
  const document = isMarkdown(path) ? await renderedMarkdown(view, path, text, signal, deps) : undefined;
  const url = pageUrl(repository, "blob", revision, path);
  return (
    <section class="readme" aria-label={displayText(entry.name)}>
      {document ?? <pre class="plain">{plainText(text)}</pre>}
      {(isCut || next !== undefined) && (
        <p class="notice">
          This file is truncated. <a href={url}>View the whole file</a>
        </p>
      )}
    </section>
  );
}
