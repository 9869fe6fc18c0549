import type { Element, Nodes } from "hast";
import { anchorId } from "./markdown-anchors.ts";
import type { MarkdownTask } from "./text-task.ts";

/** What the links of one document resolve against. */
export interface LinkContext extends Pick<MarkdownTask, "directory" | "urls"> {
  /** The ids in the document. */
  readonly ids: ReadonlySet<string>;
}

/** A placeholder origin for the repository while URLs are resolved. */
const placeholderOrigin = "http://repository.invalid";

/** Points a relative link to the repository's pages, and removes a link with an unsafe scheme. */
export function rewriteLink({ properties }: Element, { directory, urls, ids }: LinkContext): void {
  if (properties["href"] === undefined) return;
  const href = String(properties["href"]);
  delete properties["href"];
  const url = resolveUrl(href, directory);
  if (!url) return;
  if (href.startsWith("#")) properties["href"] = fragmentOf(url, ids) || "#";
  else if (url.origin === placeholderOrigin) properties["href"] = pageOf(url, urls) + fragmentOf(url, new Set());
  else if (/^(?:https?|mailto):$/.test(url.protocol)) {
    properties["href"] = url.href;
    properties["rel"] = ["nofollow", "noreferrer"];
  }
}

/** An external image would reveal the reader to its host, so it is replaced by a link. */
export function rewriteImage(node: Element, { directory, urls }: LinkContext, inLink: boolean): Nodes {
  const { properties } = node;
  const src = String(properties["src"] ?? "");
  const url = src === "" ? undefined : resolveUrl(src, directory);
  const alt = String(properties["alt"] ?? "");
  if (url?.origin === placeholderOrigin) {
    Object.assign(properties, { alt, src: `${urls.raw}${url.pathname}`, loading: "lazy" });
    return node;
  }
  const text: Nodes = { type: "text", value: alt || "image" };
  if (inLink || !url || !/^https?:$/.test(url.protocol)) return text;
  return { type: "element", tagName: "a", properties: { href: url.href, rel: ["nofollow", "noreferrer"] }, children: [text] };
}

/** As on GitHub, `?raw=true` selects the raw file and `?plain=1` the source of a document. */
function pageOf({ pathname, searchParams }: URL, urls: LinkContext["urls"]): string {
  if (pathname.endsWith("/")) return urls.tree + pathname;
  if (searchParams.has("raw")) return urls.raw + pathname;
  return urls.blob + pathname + (searchParams.has("plain") ? "?source" : "");
}

/** The top of a page and the lines of a file keep their fragments, unless `ids` has such an anchor. */
function fragmentOf({ hash }: URL, ids: ReadonlySet<string>): string {
  const id = anchorId(tryDecode(hash.slice(1)));
  return /^(?:|#top|#L\d+(?:-L\d+)?)$/.test(hash) && !ids.has(id) ? hash : `#${id}`;
}

/** Undefined if it is not a valid URL. */
function resolveUrl(href: string, directory: string): URL | undefined {
  const base = `${placeholderOrigin}/${directory}${directory === "" ? "" : "/"}`;
  return URL.canParse(href, base) ? new URL(href, base) : undefined;
}

function tryDecode(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}
