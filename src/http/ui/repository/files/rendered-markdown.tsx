import { raw } from "hono/html";
import type { Child } from "hono/jsx";
import type { ByteString } from "../../../../base/index.ts";
import { encodeBytes } from "../../../site/index.ts";
import { pageUrl } from "../../layout/page-url.ts";
import type { PagesDeps } from "../../pages-deps.ts";
import type { RepositoryView } from "../repository-view.ts";

/** Whether a file is a document in Markdown, by its name. */
export function isMarkdown(path: ByteString): boolean {
  return /\.(?:md|markdown)$/i.test(path);
}

/** Renders the Markdown file at `path`. Undefined if rendering times out or fails. */
export async function renderedMarkdown(
  { repository, revision }: RepositoryView,
  path: ByteString,
  text: string,
  signal: AbortSignal,
  deps: PagesDeps,
): Promise<Child | undefined> {
  const urls = {
    blob: pageUrl(repository, "blob", revision),
    tree: pageUrl(repository, "tree", revision),
    raw: pageUrl(repository, "raw", revision),
  };
  const directory = encodeBytes(path.slice(0, Math.max(0, path.lastIndexOf("/"))));
  const result = await deps.text.render({ kind: "markdown", text, directory, urls }, signal);
  return result?.length ? <article class="document">{raw(result.join(""))}</article> : undefined;
}
