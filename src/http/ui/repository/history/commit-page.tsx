import type { Child } from "hono/jsx";
import { type ByteString, CodedError } from "../../../../base/index.ts";
import type { GitObject } from "../../../../git/index.ts";
import { commitDecoder, readMailmap, refsContaining, toCommit } from "../../../../operations/read/index.ts";
import type { RefEntry } from "../../../../refs/index.ts";
import { decodeBytes, responseFrom, type WebRequest, type WebResponse } from "../../../site/index.ts";
import { streamedResponse } from "../../layout/document.tsx";
import { pageUrl } from "../../layout/page-url.ts";
import { withTimeLimit } from "../../layout/with-time-limit.ts";
import type { PagesDeps } from "../../page.ts";
import { diffParts } from "../diffs/diff-parts.tsx";
import { plainDiffResponse, plainTextResponse } from "../diffs/plain-diff.ts";
import { RepositoryFrame } from "../repository-frame.tsx";
import { openView, type PageLocation } from "../repository-view.ts";
import { CommitDetails } from "./commit-details.tsx";
import { eachRef } from "./find-refs.ts";
import { type FormattedCommit, formatCommit } from "./formatted-commit.ts";
import { RefLabels } from "./ref-label.tsx";

/** With more branches and tags than this, finding those that contain a commit is too slow for a page. */
const maxRefsSearched = 1000;
const containsTimeoutMs = 300;
const maxRefLabels = 10;

/** A commit with its diff: `ID`, or `ID/PATH` for one of its files. `ID.patch`, `ID.diff`, `ID.diff/PATH` and `ID.txt` are plain text. */
export async function commitPage(request: WebRequest, rest: string, deps: PagesDeps): Promise<WebResponse> {
  const { signal } = request;
  const [, id, format, filePath = ""] = /^([0-9a-f]{4,64})\.(patch|diff|txt)(?:\/(.*))?$/s.exec(rest) ?? [];
  return await responseFrom(await openView(request, id ?? rest, deps), async (view) => {
    const { repository, version } = view;
    const object = await readCommit(view, signal);
    const parsed = toCommit(object, await readMailmap(version, signal));
    if (format === "txt") return plainTextResponse(object.content, commitDecoder(parsed).encoding);
    const commit = formatCommit(parsed);
    const range = { oldCommit: commit.parents[0], newCommit: commit.oid };
    if (format === "diff" || format === "patch") {
      return await plainDiffResponse(version, { ...range, format, path: decodeBytes(filePath) }, signal);
    }
    const title = `${commit.subject} · ${repository.relativePath}`;
    return streamedResponse({ title, repository }, commitParts(view, commit, request, deps));
  });
}

async function readCommit({ version, commitOid }: PageLocation, signal: AbortSignal): Promise<GitObject> {
  const commit = commitOid === undefined ? undefined : await version.readObject(commitOid, { as: "commit" }, signal);
  if (!commit) throw new CodedError("not_found", "the repository has no such commit");
  return commit;
}

async function* commitParts(view: PageLocation, commit: FormattedCommit, request: WebRequest, deps: PagesDeps): AsyncGenerator<Child> {
  const { repository, version, path } = view;
  const { oid, parents } = commit;
  const { signal, query } = request;
  yield (
    <RepositoryFrame repository={repository} tab="Commits">
      <CommitDetails repository={repository} commit={commit} nowMs={deps.clock.now()} />
    </RepositoryFrame>
  );
  const containing =
    path === ""
      ? await withTimeLimit(deps, containsTimeoutMs, (deadlineSignal) => findContainingRefs(view, oid, deadlineSignal), signal)
      : [];
  if (containing === undefined) yield <p class="quiet">The search for branches and tags that contain this commit timed out.</p>;
  else if (containing.length > 0) {
    yield (
      <p class="quiet">
        Contained in <RefLabels repository={repository} version={version} names={containing.map(({ name }) => name)} max={maxRefLabels} />
      </p>
    );
  }
  const diffView = {
    repository,
    version,
    path,
    oldCommit: parents[0],
    newCommit: oid,
    isSplit: query.get("view") === "split",
    urlOf: (one: ByteString) => pageUrl(repository, "commit", oid, one),
    plainUrl: pageUrl(repository, "commit", `${oid}.diff`, path),
  };
  yield* diffParts(diffView, deps, signal);
}

/** The branches and tags that contain a commit. Undefined if there are too many to search. */
async function findContainingRefs({ version }: PageLocation, oid: string, signal: AbortSignal): Promise<readonly RefEntry[] | undefined> {
  const refs: RefEntry[] = [];
  for (const prefix of ["refs/heads/", "refs/tags/"]) {
    for await (const ref of eachRef(version.refs, prefix)) {
      refs.push(ref);
      if (refs.length > maxRefsSearched) return undefined;
    }
  }
  return await refsContaining(version, refs, oid, signal);
}
