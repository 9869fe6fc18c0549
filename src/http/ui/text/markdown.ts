import type { Element, Nodes, Root } from "hast";
import { fromParse5 } from "hast-util-from-parse5";
import { defaultSchema, type Schema, sanitize } from "hast-util-sanitize";
import { toHtml } from "hast-util-to-html";
import MarkdownIt from "markdown-it";
import { parseFragment } from "parse5";
import { highlightBlock } from "./highlight.ts";
import type { MarkdownTask } from "./text-task.ts";

const markdown = new MarkdownIt({ html: true, linkify: true, highlight: highlightBlock });

/** GitHub's sanitization allowlist, minus the elements that load external images, plus the classes of highlighted code. */
const schema: Schema = {
  ...defaultSchema,
  tagNames: (defaultSchema.tagNames ?? []).filter((name) => name !== "picture" && name !== "source"),
  attributes: {
    ...defaultSchema.attributes,
    "*": ["align", "alt", "colSpan", "dir", "height", "id", "lang", "open", "rowSpan", "start", "title", "width"],
    span: [["className", /^hl-/]],
  },
};

/** A placeholder origin for the repository while URLs are resolved. */
const placeholderOrigin = "http://repository.invalid";

type Urls = Pick<MarkdownTask, "directory" | "urls">;

/** Renders Markdown to sanitized HTML: no scripts run, and only the repository's images load. */
export function renderMarkdown({ text, ...urls }: MarkdownTask): string {
  const tree = sanitize(fromParse5(parseFragment(markdown.render(text), { scriptingEnabled: false })), schema);
  rewriteElements(tree as Root, urls, new Set(), false);
  return toHtml(tree);
}

/** Adds ids to headings, and rewrites links and images to the repository's pages. */
function rewriteElements(parent: Root | Element, urls: Urls, ids: Set<string>, inLink: boolean): void {
  parent.children = parent.children.map((node) => {
    if (node.type !== "element") return node;
    if (/^h[1-6]$/.test(node.tagName)) node.properties["id"] ??= idFor(textOf(node), ids);
    // Long lines scroll, so keyboard users must be able to focus the block.
    if (node.tagName === "pre") node.properties["tabIndex"] = 0;
    if (node.tagName === "a") rewriteLink(node, urls);
    if (node.tagName === "img") return rewriteImage(node, urls, inLink);
    rewriteElements(node, urls, ids, inLink || node.tagName === "a");
    return node;
  }) as Element["children"];
}

function rewriteLink({ properties }: Element, { directory, urls }: Urls): void {
  const href = String(properties["href"] ?? "");
  delete properties["href"];
  const url = resolveUrl(href, directory);
  if (!url) return;
  // A document's ids have this prefix, so that they do not collide with the page's own.
  if (href.startsWith("#")) properties["href"] = `#user-content-${tryDecode(href.slice(1)).toLowerCase()}`;
  else if (url.origin === placeholderOrigin) {
    properties["href"] = `${url.pathname.endsWith("/") ? urls.tree : urls.blob}${url.pathname}${url.hash}`;
  } else if (/^(?:https?|mailto):$/.test(url.protocol)) {
    properties["href"] = url.href;
    properties["rel"] = ["nofollow", "noreferrer"];
  }
}

/** An external image would reveal the reader to its host, so it is replaced by a link. */
function rewriteImage(node: Element, { directory, urls }: Urls, inLink: boolean): Nodes {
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

function idFor(title: string, ids: Set<string>): string {
  const slug = title
    .toLowerCase()
    .trim()
    .replace(/[^\p{L}\p{N}\s_-]/gu, "")
    .replace(/\s/g, "-");
  let id = slug;
  for (let count = 1; ids.has(id); count++) id = `${slug}-${count}`;
  ids.add(id);
  return `user-content-${id}`;
}

function textOf(node: Nodes): string {
  if (node.type === "text") return node.value;
  return "children" in node ? node.children.map(textOf).join("") : "";
}
