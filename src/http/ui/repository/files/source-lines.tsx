import { raw } from "hono/html";
import type { Child } from "hono/jsx";
import { plainText } from "../../layout/plain-text.ts";

interface SourceLinesProps {
  /** The number of the first line. */
  readonly first: number;
  readonly lines: readonly string[];
  /** The same lines as HTML. Undefined or empty if the text is not highlighted. */
  readonly highlighted: readonly string[] | undefined;
}

/** Source text, with line numbers that link to their lines. */
export function SourceLines({ first, lines, highlighted }: SourceLinesProps): Child {
  return (
    <pre class="source" data-first={first}>
      {lines.map((line, at) => {
        const number = first + at;
        return (
          <>
            <a id={`L${number}`} href={`#L${number}`}>
              {number}
            </a>
            {highlighted?.length ? raw(plainText(highlighted[at] ?? "")) : plainText(line)}
            {"\n"}
          </>
        );
      })}
    </pre>
  );
}
