import type { Child } from "hono/jsx";

/** The offset of a page in a paginated list: the number in `?start=`, or 0. */
export function pageStart(query: URLSearchParams): number {
  const text = query.get("start") ?? "";
  return /^\d{1,9}$/.test(text) ? Number(text) : 0;
}

interface PageLinksProps {
  /** The URL of the first page. */
  readonly url: string;
  /** Additional query parameters. */
  readonly query?: Readonly<Record<string, string>>;
  readonly start: number;
  readonly pageSize: number;
  readonly hasMore: boolean;
  readonly names?: readonly [string, string];
}

/** Links to the previous and next page of a paginated list. */
export function PageLinks({ url, query = {}, start, pageSize, hasMore, names = ["Previous", "Next"] }: PageLinksProps): Child {
  const urlAt = (offset: number) =>
    `${url}?${new URLSearchParams({ ...query, ...(offset > 0 && { start: String(offset) }) })}`.replace(/\?$/, "");
  if (start === 0 && !hasMore) return null;
  return (
    <nav class="pages" aria-label="Pages">
      {start > 0 && (
        <a rel="prev" href={urlAt(Math.max(0, start - pageSize))}>
          {names[0]}
        </a>
      )}
      {hasMore && (
        <a rel="next" href={urlAt(start + pageSize)}>
          {names[1]}
        </a>
      )}
    </nav>
  );
}
