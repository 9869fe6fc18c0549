import { raw } from "hono/html";
import type { Child } from "hono/jsx";
import type { ByteString } from "../../../../base/index.ts";
import { decodeAs } from "../../../../operations/read/index.ts";
import { encodeBytes } from "../../../site/index.ts";
import { pageUrl } from "../../layout/page-url.ts";
import type { PagesDeps } from "../../page.ts";
import type { PageLocation } from "../repository-view.ts";
import type { TextFile } from "./open-file.ts";

/** A document is rendered whole up to this size, because links and footnotes are often defined at its end. */
const maxDocumentBytes = 512 * 1024;

/** Whether a file is a document in Markdown, by its name. */
export function isMarkdown(path: ByteString): boolean {
  return /\.(?:md|markdown)$/i.test(path);
}

/** Renders a Markdown file. Undefined if rendering times out or fails. */
export async function renderedMarkdown(
  { repository, revision, signal }: PageLocation,
  { path, start, sizeBytes, encoding = "utf-8" }: TextFile,
  deps: PagesDeps,
): Promise<Child | undefined> {
  const urls = {
    blob: pageUrl(repository, "blob", revision),
    tree: pageUrl(repository, "tree", revision),
    raw: pageUrl(repository, "raw", revision),
  };
  const directory = encodeBytes(path.slice(0, Math.max(0, path.lastIndexOf("/"))));
  const text = decodeAs(encoding, start.subarray(0, maxDocumentBytes));
  const result = await deps.text.render({ kind: "markdown", text, directory, urls }, signal);
  if (!result?.length) return undefined;
  return (
    <>
      <article class="document">{raw(result.join(""))}</article>
      {sizeBytes > maxDocumentBytes && <TruncatedNotice url={`${pageUrl(repository, "blob", revision, path)}?source`} />}
    </>
  );
}

/** Links from the start of a file to all of it. */
export function TruncatedNotice({ url }: { readonly url: string }): Child {
  return (
    <p class="notice">
      This file is truncated. <a href={url}>View the whole file</a>
    </p>
  );
}
