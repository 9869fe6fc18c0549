/** A page's links, images and scripts, with the entities that the pages use decoded. */
export function linksOf(html: string): string[] {
  const entities: Readonly<Record<string, string>> = { "&amp;": "&", "&#x26;": "&", "&#39;": "'", "&#x27;": "'" };
  const found = html.matchAll(/<[a-z][^<>]*? (?:href|src)="([^"]*)"/g);
  return Array.from(found, ([, url = ""]) => url.replace(/&#?\w+;/g, (entity) => entities[entity] ?? entity));
}

/** The URL of the first link with exactly this text. */
export function linkTo(html: string, text: string): string {
  const element = html.match(/<a [^>]*>[^<]*<\/a>/g)?.find((one) => one.endsWith(`>${text}</a>`));
  if (element === undefined) throw new Error(`the page has no link "${text}"`);
  return linksOf(element)[0] as string;
}

export interface Crawl {
  /** The bodies by URL. */
  readonly pages: ReadonlyMap<string, string>;
  /** Links that fail, leave `base` or name a missing anchor of a document, each with the page that has it. */
  readonly problems: readonly string[];
}

/**
 * Follows every link and redirect from `start` on. Pages that `isLeaf` accepts are fetched, but their links are not followed. The repository
 * list is fetched only as `start`, because a cluster needs a database for it.
 */
export async function crawl(base: string, start: string, isLeaf: (url: string) => boolean): Promise<Crawl> {
  const pages = new Map<string, string>();
  const problems: string[] = [];
  const referrers = new Map([[start, "the start"]]);
  const anchors: { readonly url: string; readonly id: string }[] = [];
  const follow = (link: string, from: string) => {
    const { href, hash } = new URL(link, from);
    const url = href.replace(/#.*/, "");
    if (!url.startsWith(`${base}/`)) problems.push(`${link} on ${from} leaves the base URL`);
    else if (!referrers.has(url) && url !== `${base}/`) referrers.set(url, from);
    if (hash.startsWith("#user-content-")) anchors.push({ url, id: decodeURIComponent(hash.slice(1)) });
  };
  const visit = async (url: string) => {
    // A redirect loop makes this throw.
    const response = await fetch(url);
    const body = await response.text();
    pages.set(url, body);
    if (response.status !== 200 || !response.url.startsWith(`${base}/`))
      problems.push(`${response.status} ${response.url} on ${referrers.get(url)}`);
    else if (response.headers.get("content-type")?.startsWith("text/html") && !isLeaf(url)) {
      for (const link of linksOf(body)) follow(link, response.url);
    }
  };
  while (pages.size < referrers.size) await Promise.all([...referrers.keys()].slice(pages.size, pages.size + 4).map(visit));
  for (const { url, id } of anchors) if (!pages.get(url)?.includes(`id="${id}"`)) problems.push(`${url} has no anchor ${id}`);
  return { pages, problems };
}
