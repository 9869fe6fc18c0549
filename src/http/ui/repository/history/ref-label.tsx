import type { Child } from "hono/jsx";
import type { ByteString } from "../../../../base/index.ts";
import { decodeText, unambiguousName } from "../../../../operations/read/index.ts";
import { shortRefName } from "../../../../refs/index.ts";
import type { RepositoryVersion } from "../../../../repository/index.ts";
import { type LinkedRepository, pageUrl } from "../../layout/page-url.ts";
import { plainText } from "../../layout/plain-text.ts";

/** A few branches and tags, each with a link to its commits. */
export function RefLabels({ repository, version, names, max }: RefLabelsProps): Child {
  return (
    <>
      {names.slice(0, max).map((name) => (
        <a
          class={name.startsWith("refs/tags/") ? "label tag" : "label"}
          href={pageUrl(repository, "commits", unambiguousName(version, name))}
        >
          {plainText(decodeText(shortRefName(name)))}
        </a>
      ))}
      {names.length > max && <span class="quiet">and {names.length - max} more</span>}
    </>
  );
}

interface RefLabelsProps {
  readonly repository: LinkedRepository;
  readonly version: RepositoryVersion;
  /** Full names. */
  readonly names: readonly ByteString[];
  readonly max: number;
}
