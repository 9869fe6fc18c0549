import type { Child } from "hono/jsx";
import { type ByteString, displayText, type RepositoryName } from "../../../../base/index.ts";
import type { RefView } from "../../../../refs/index.ts";
import { pageUrl } from "../../layout/page-url.ts";
import { firstRefNames } from "../first-ref-names.ts";

/** The maximum number of suggested branches. Users may type the others. */
const maxSuggestions = 200;

interface CompareFormProps {
  readonly repository: RepositoryName;
  readonly refs: RefView;
  readonly from: ByteString;
  readonly to: ByteString;
}

/** Chooses what to compare. */
export function CompareForm({ repository, refs, from, to }: CompareFormProps): Child {
  return (
    <form class="compare" action={pageUrl(repository, "compare")}>
      <label>
        From <input name="from" list="branches" value={displayText(from)} required />
      </label>
      <label>
        to <input name="to" list="branches" value={displayText(to)} required />
      </label>
      <button type="submit">Compare</button>
      <datalist id="branches">
        {firstRefNames(refs, "refs/heads/", maxSuggestions).map((name) => (
          <option value={displayText(name)} />
        ))}
      </datalist>
    </form>
  );
}
