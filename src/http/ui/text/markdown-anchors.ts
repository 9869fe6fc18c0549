import GithubSlugger from "github-slugger";
import type { Element, Nodes } from "hast";

/** The sanitizer's prefix for a document's ids, so that they do not collide with the page's own. */
const prefix = "user-content-";

/** The id that an anchor name or a link's fragment stands for. Ids are lowercase, so that a link from another document may use any case. */
export function anchorId(name: string): string {
  return prefix + name.toLowerCase().replace(new RegExp(`^(?:${prefix})+`), "");
}

/** Gives headings GitHub's ids, and turns `<a name>` into an id. Returns all ids of the document. */
export function addAnchors(tree: Nodes): ReadonlySet<string> {
  const slugger = new GithubSlugger();
  const ids = new Set<string>();
  for (const element of elementsOf(tree)) {
    const { properties, tagName } = element;
    const slug = /^h[1-6]$/.test(tagName) ? slugger.slug(textOf(element)) : undefined;
    const own = properties["id"] ?? properties["name"];
    // A heading with an id of its own has both anchors. The loop reaches the added one next.
    if (own !== undefined && slug !== undefined && anchorId(String(own)) !== anchorId(slug)) {
      element.children.unshift({ type: "element", tagName: "a", properties: { id: slug }, children: [] });
    }
    const name = own ?? slug;
    delete properties["name"];
    if (name === undefined) continue;
    properties["id"] = anchorId(String(name));
    ids.add(properties["id"]);
  }
  return ids;
}

function* elementsOf(node: Nodes): Generator<Element> {
  if (node.type === "element") yield node;
  if ("children" in node) for (const child of node.children) yield* elementsOf(child);
}

function textOf(node: Nodes): string {
  if (node.type === "text") return node.value;
  return "children" in node ? node.children.map(textOf).join("") : "";
}
