import type { Child } from "hono/jsx";
import type { ByteString } from "../../../../base/index.ts";
import { decodeText, unambiguousName } from "../../../../operations/read/index.ts";
import type { RepositoryVersion } from "../../../../repository/index.ts";
import { type LinkedRepository, pageUrl } from "../../layout/page-url.ts";
import { firstRefs } from "../revision-names.ts";

/** The maximum number of suggested branches. Users may type the others. */
const maxSuggestions = 200;

interface CompareFormProps {
  readonly repository: LinkedRepository;
  readonly version: RepositoryVersion;
  readonly from: ByteString;
  readonly to: ByteString;
}

/** Chooses what to compare. */
export function CompareForm({ repository, version, from, to }: CompareFormProps): Child {
  return (
    <form class="compare" action={pageUrl(repository, "compare")}>
      <label>
        From <input name="from" list="branches" value={decodeText(from)} required />
      </label>
      <label>
        to <input name="to" list="branches" value={decodeText(to)} required />
      </label>
      <button type="submit">Compare</button>
      <datalist id="branches">
        {firstRefs(version.refs, "refs/heads/", maxSuggestions).map(({ name }) => (
          <option value={decodeText(unambiguousName(version, name))} />
        ))}
      </datalist>
    </form>
  );
}
