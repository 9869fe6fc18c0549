import type { Child } from "hono/jsx";
import { windowLines } from "./text-window.ts";

/** The first line that a page of a file shows: the number in `?from=`, or 1. */
export function lineStart(query: URLSearchParams): number {
  const text = query.get("from") ?? "";
  return /^[1-9]\d{0,8}$/.test(text) ? Number(text) : 1;
}

interface LineLinksProps {
  readonly url: string;
  readonly first: number;
  readonly next: number | undefined;
}

/** Links to the lines before and after those of this page. */
export function LineLinks({ url, first, next }: LineLinksProps): Child {
  if (first === 1 && next === undefined) return null;
  return (
    <nav class="pages" aria-label="Lines">
      {first > 1 && (
        <a rel="prev" href={`${url}?from=${Math.max(1, first - windowLines)}`}>
          Earlier lines
        </a>
      )}
      {next !== undefined && (
        <a rel="next" href={`${url}?from=${next}`}>
          Lines from {next} on
        </a>
      )}
    </nav>
  );
}
