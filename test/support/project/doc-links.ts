import { dirname, join, normalize } from "node:path";
import MarkdownIt from "markdown-it";

interface Link {
  /** Relative to the package root. */
  readonly path: string;
  readonly anchor: string | undefined;
}

const markdown = new MarkdownIt({ html: true });

/** The anchors that GitHub gives a page: a slug for each heading, numbered where it repeats, and those written in HTML. */
function anchorsOf(text: string): Set<string> {
  const anchors = new Set([...text.matchAll(/<a (?:id|name)="([^"]+)"/g)].map(([, name]) => name as string));
  const tokens = markdown.parse(text, {});
  for (const [i, token] of tokens.entries()) {
    if (token.type !== "heading_open") continue;
    const slug = (tokens[i + 1]?.children ?? [])
      .filter(({ type }) => type === "text" || type === "code_inline")
      .map(({ content }) => content)
      .join("")
      .toLowerCase()
      .replace(/[^\p{L}\p{M}\p{N}_ -]/gu, "")
      .replaceAll(" ", "-");
    let unique = slug;
    for (let n = 1; anchors.has(unique); n++) unique = `${slug}-${n}`;
    anchors.add(unique);
  }
  return anchors;
}

function linksInPage(page: string, text: string): Link[] {
  return markdown
    .parse(text, {})
    .flatMap((token) => token.children ?? [])
    .flatMap((token) => token.attrGet("href") ?? token.attrGet("src") ?? [])
    .filter((href) => !/^[a-z]+:/.test(href))
    .map((href) => {
      const [target, anchor] = decodeURI(href).split("#");
      return { path: target ? normalize(join(dirname(page), target)).replace(/\/$/, "") : page, anchor };
    });
}

/** Outside Markdown, a page is named from the package root. One letter, as in `docs/a.md`, marks an example and not a page. */
function linksInSource(text: string): Link[] {
  return [...text.matchAll(/\b(docs\/[\w./-]{2,}\.md)(?:#([\w-]+))?/g)].map(([, path, anchor]) => ({ path: path as string, anchor }));
}

/** The links in the files `linking` whose file, folder or heading is not among `files`, each as "from -> to". */
export function brokenLinks(linking: readonly string[], files: readonly string[], read: (path: string) => string): string[] {
  const anchors = new Map(files.filter((path) => path.endsWith(".md")).map((path) => [path, anchorsOf(read(path))]));
  const hasTarget = ({ path, anchor }: Link): boolean => {
    const ofPage = anchors.get(path);
    if (ofPage !== undefined) return anchor === undefined || ofPage.has(anchor);
    return path === "." || files.some((file) => file === path || file.startsWith(`${path}/`));
  };
  return linking.flatMap((from) =>
    (from.endsWith(".md") ? linksInPage(from, read(from)) : linksInSource(read(from)))
      .filter((link) => !hasTarget(link))
      .map(({ path, anchor }) => `${from} -> ${path}${anchor === undefined ? "" : `#${anchor}`}`),
  );
}
