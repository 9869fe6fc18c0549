import type { Child } from "hono/jsx";
import { type ByteString, displayText, type RepositoryName } from "../../../../base/index.ts";
import { pageUrl } from "../../layout/page-url.ts";
import { plainText } from "../../layout/plain-text.ts";

/** The name of a branch or tag without `refs/heads/` or `refs/tags/`. */
export function shortName(fullName: ByteString): ByteString {
  return fullName.replace(/^refs\/(?:heads|tags)\//, "");
}

/** A few branches and tags, each with a link to its commits. */
export function RefLabels({ repository, names, max }: RefLabelsProps): Child {
  return (
    <>
      {names.slice(0, max).map((name) => (
        <a class={name.startsWith("refs/tags/") ? "label tag" : "label"} href={pageUrl(repository, "commits", shortName(name))}>
          {plainText(displayText(shortName(name)))}
        </a>
      ))}
      {names.length > max && <span class="quiet">and {names.length - max} more</span>}
    </>
  );
}

interface RefLabelsProps {
  readonly repository: RepositoryName;
  /** Full names. */
  readonly names: readonly ByteString[];
  readonly max: number;
}
