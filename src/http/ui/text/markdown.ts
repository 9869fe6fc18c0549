import { footnote } from "@mdit/plugin-footnote";
import { tasklist } from "@mdit/plugin-tasklist";
import type { Element, Root } from "hast";
import { fromParse5 } from "hast-util-from-parse5";
import { defaultSchema, type Schema, sanitize } from "hast-util-sanitize";
import { toHtml } from "hast-util-to-html";
import MarkdownIt from "markdown-it";
import { parseFragment } from "parse5";
import { highlightBlock } from "./highlight.ts";
import { addAnchors } from "./markdown-anchors.ts";
import { type LinkContext, rewriteImage, rewriteLink } from "./markdown-links.ts";
import type { MarkdownTask } from "./text-task.ts";

const markdown = new MarkdownIt({ html: true, linkify: true, highlight: highlightBlock })
  .use(tasklist, { label: false })
  .use(footnote)
  // GitHub has no `^[inline footnotes]`.
  .disable("footnoteInline");

// As on GitHub, text without a scheme is a link only if it starts with `www.`: `setup.py` is a file, not a site in Paraguay.
markdown.linkify
  .set({ fuzzyLink: false })
  .add("//", null)
  .add("www.", {
    validate: (text, at, linkify) => Math.max(0, linkify.testSchemaAt(`//www.${text.slice(at)}`, "http:", 0) - "//www.".length),
    normalize: (match) => {
      match.url = `http://${match.url}`;
    },
  });

// The sanitizer removes `style`, in which table columns have their alignment.
markdown.core.ruler.push("align", ({ tokens }) => {
  for (const token of tokens) {
    const alignment = token.attrGet("style")?.replace("text-align:", "");
    if (alignment !== undefined) token.attrSet("align", alignment);
  }
});

/** GitHub's sanitization allowlist, minus the elements that load external images, plus the classes of highlighted code. */
const schema: Schema = {
  ...defaultSchema,
  tagNames: (defaultSchema.tagNames ?? []).filter((name) => name !== "picture" && name !== "source"),
  attributes: {
    ...defaultSchema.attributes,
    "*": ["align", "alt", "colSpan", "dir", "height", "id", "lang", "open", "rowSpan", "start", "title", "width"],
    a: [...(defaultSchema.attributes?.["a"] ?? []), "name"],
    input: [...(defaultSchema.attributes?.["input"] ?? []), "checked"],
    span: [["className", /^hl-/]],
  },
};

/** Renders Markdown to sanitized HTML: no scripts run, and only the repository's images load. */
export function renderMarkdown({ text, directory, urls }: MarkdownTask): string {
  const tree = sanitize(fromParse5(parseFragment(markdown.render(fenceFrontMatter(text)), { scriptingEnabled: false })), schema) as Root;
  rewriteElements(tree, { directory, urls, ids: addAnchors(tree) }, false);
  return toHtml(tree);
}

/** Turns YAML front matter into a code block. As Markdown, it would be a rule and a heading. */
function fenceFrontMatter(text: string): string {
  const [block, yaml] = /^---\r?\n([\w"'-]+:.*?\n)---\r?(?:\n|$)/s.exec(text) ?? [];
  if (block === undefined || yaml === undefined) return text;
  const fence = "`".repeat((yaml.match(/`+/g) ?? []).reduce((longest, run) => Math.max(longest, run.length + 1), 3));
  return `${fence}yaml\n${yaml}${fence}\n${text.slice(block.length)}`;
}

/** Points links and images to the repository's pages, and adds what screen readers and keyboards need. */
function rewriteElements(parent: Root | Element, context: LinkContext, inLink: boolean): void {
  parent.children = parent.children.map((node) => {
    if (node.type !== "element") return node;
    // Long lines scroll, so keyboard users must be able to focus the block.
    if (node.tagName === "pre") node.properties["tabIndex"] = 0;
    if (node.tagName === "input") node.properties["ariaLabel"] = "Task";
    if (node.tagName === "a") rewriteLink(node, context);
    if (node.tagName === "img") return rewriteImage(node, context, inLink);
    rewriteElements(node, context, inLink || node.properties["href"] !== undefined);
    return node;
  }) as Element["children"];
}
