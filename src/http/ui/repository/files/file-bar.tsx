import type { Child } from "hono/jsx";
import { formatSize } from "../../layout/format-size.ts";
import { pageUrl } from "../../layout/page-url.ts";
import type { PageLocation } from "../repository-view.ts";
import { Breadcrumbs } from "./breadcrumbs.tsx";
import type { TextFile } from "./open-file.ts";

interface FileBarProps {
  readonly view: PageLocation;
  readonly page: "blob" | "blame";
  readonly file: TextFile;
  /** Whether the file has both a rendered view and a source view. */
  readonly isDocument?: boolean;
  readonly asSource?: boolean;
}

/** The path of a file, and links to its views. */
export function FileBar({ view, page, file, isDocument = false, asSource = false }: FileBarProps): Child {
  const { repository, revision, path } = view;
  const blob = pageUrl(repository, "blob", revision, path);
  const isCode = page === "blob" && (!isDocument || asSource);
  const facts = [formatSize(file.sizeBytes), file.encoding !== "utf-8" && file.encoding, file.lfs && "Git LFS"];
  return (
    <div class="bar">
      <Breadcrumbs view={view} />
      <nav aria-label="File">
        <span class="quiet">{facts.filter(Boolean).join(" · ")}</span>
        {isDocument && (
          <a href={blob} aria-current={page === "blob" && !asSource ? "page" : undefined}>
            Document
          </a>
        )}
        <a href={isDocument ? `${blob}?source` : blob} aria-current={isCode ? "page" : undefined}>
          Source
        </a>
        <a href={pageUrl(repository, "blame", revision, path)} aria-current={page === "blame" ? "page" : undefined}>
          Blame
        </a>
        <a href={pageUrl(repository, "commits", revision, path)}>History</a>
        <a href={pageUrl(repository, "raw", revision, path)}>Raw</a>
      </nav>
    </div>
  );
}
