import type { Child } from "hono/jsx";
import { shellQuote } from "../../../base/index.ts";
import { shortRefName } from "../../../refs/index.ts";
import { Command } from "../layout/command.tsx";
import { pageUrl } from "../layout/page-url.ts";
import type { PageLocation } from "./repository-view.ts";
import { shortRevision } from "./revision-names.ts";

/** Where to go in a repository that has refs, but lacks its default branch. */
export function MissingHead({ view: { repository, fullName } }: { readonly view: PageLocation }): Child {
  const storage = repository.namesStorage ? `--storage ${shellQuote(repository.storageName)} ` : "";
  return (
    <>
      <p class="notice">
        The default branch <code>{shortRevision(shortRefName(fullName))}</code> does not exist, so a clone checks out nothing. See the{" "}
        <a href={pageUrl(repository, "branches")}>branches</a> and <a href={pageUrl(repository, "tags")}>tags</a>.
      </p>
      <Command label="Choose another" text={`gitaly repo set ${storage}${shellQuote(repository.relativePath)} --default-branch BRANCH`} />
    </>
  );
}
