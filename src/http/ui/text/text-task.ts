/** Renders source text as syntax-highlighted HTML. */
interface HighlightTask {
  readonly kind: "highlight";
  /** The file name, which determines the language. */
  readonly fileName: string;
  readonly text: string;
}

/** Turns Markdown into HTML that is safe in a page. */
export interface MarkdownTask {
  readonly kind: "markdown";
  readonly text: string;
  /** The directory of the file in the repository, percent-encoded; "" for the root. Relative links start there. */
  readonly directory: string;
  /** The URL prefixes of file and directory pages, and of raw files for images. */
  readonly urls: { readonly blob: string; readonly tree: string; readonly raw: string };
}

/** A rendering task that may be slow. */
export type TextTask = HighlightTask | MarkdownTask;

/** The HTML of each line of source text; for Markdown, a single element. Empty if the text cannot be rendered. */
export type TextResult = readonly string[];
