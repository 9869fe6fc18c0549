import type { Child } from "hono/jsx";
import { type ByteString, CodedError } from "../../../base/index.ts";
import { readMailmap, refsContaining, toCommit } from "../../../content/index.ts";
import type { GitObject } from "../../../git/index.ts";
import type { RefEntry } from "../../../refs/index.ts";
import { answerFrom, decodeBytes, type WebAnswer, type WebRequest } from "../../../web/index.ts";
import { streamedAnswer } from "../../layout/document.tsx";
import { pageUrl } from "../../layout/page-url.ts";
import { within } from "../../layout/within.ts";
import type { PagesDeps } from "../../pages-deps.ts";
import { differenceParts } from "../differences/difference-parts.tsx";
import { plainAnswer, plainDifferences } from "../differences/plain-differences.ts";
import { RepositoryFrame } from "../repository-frame.tsx";
import { openView, type RepositoryView } from "../repository-view.ts";
import { CommitFacts } from "./commit-facts.tsx";
import { RefLabels } from "./ref-label.tsx";
import { eachRef } from "./refs-at.ts";
import { type ShownCommit, showCommit } from "./shown-commit.ts";

/** Looking for a commit in the history of more branches and tags than this takes too long for a page. */
const maxHolders = 1000;
const holdersMs = 300;
const maxHolderLabels = 10;

/**
 * A commit with what it changes: `ID`, or `ID/PATH` for one of its files. `ID.patch`, `ID.diff`, `ID.diff/PATH` and `ID.txt` are plain text.
 */
export async function commitPage(request: WebRequest, rest: string, deps: PagesDeps): Promise<WebAnswer> {
  const { signal } = request;
  const [, id, format, ofFile = ""] = /^([0-9a-f]{4,64})\.(patch|diff|txt)(?:\/(.*))?$/s.exec(rest) ?? [];
  return await answerFrom(await openView(request, id ?? rest, deps), async (view) => {
    const { repository, version } = view;
    const object = await readCommit(view, signal);
    if (format === "txt") return plainAnswer(object.content);
    const commit = showCommit(toCommit(object, await readMailmap(version, signal)));
    const range = { oldCommit: commit.parents[0], newCommit: commit.oid };
    if (format === "diff" || format === "patch") {
      return plainDifferences(version, { ...range, format, path: decodeBytes(ofFile) }, signal);
    }
    const title = `${commit.subject} · ${repository.relativePath}`;
    return streamedAnswer({ title, repository }, commitParts(view, commit, request, deps));
  });
}

async function readCommit({ version, commitOid }: RepositoryView, signal: AbortSignal): Promise<GitObject> {
  const commit = commitOid === undefined ? undefined : await version.readObject(commitOid, { as: "commit" }, signal);
  if (!commit) throw new CodedError("not_found", "the repository has no such commit");
  return commit;
}

async function* commitParts(view: RepositoryView, commit: ShownCommit, request: WebRequest, deps: PagesDeps): AsyncGenerator<Child> {
  const { repository, version, path } = view;
  const { oid, parents } = commit;
  const { signal, query } = request;
  yield (
    <RepositoryFrame repository={repository} tab="Commits">
      <CommitFacts repository={repository} commit={commit} nowMs={deps.clock.now()} />
    </RepositoryFrame>
  );
  const holders = path === "" ? await within(deps, holdersMs, (soon) => refsWith(view, oid, soon), signal) : [];
  if (holders === undefined) yield <p class="quiet">The search for branches and tags that contain this commit timed out.</p>;
  else if (holders.length > 0) {
    yield (
      <p class="quiet">
        Contained in <RefLabels repository={repository} names={holders.map(({ name }) => name)} most={maxHolderLabels} />
      </p>
    );
  }
  const shown = {
    repository,
    version,
    path,
    oldCommit: parents[0],
    newCommit: oid,
    isSplit: query.get("view") === "split",
    urlOf: (one: ByteString) => pageUrl(repository, "commit", oid, one),
    plainUrl: pageUrl(repository, "commit", `${oid}.diff`, path),
  };
  yield* differenceParts(shown, deps, signal);
}

/** The branches and tags that have a commit. Undefined if there are too many to look. */
async function refsWith({ version }: RepositoryView, oid: string, signal: AbortSignal): Promise<readonly RefEntry[] | undefined> {
  const refs: RefEntry[] = [];
  for (const prefix of ["refs/heads/", "refs/tags/"]) {
    for await (const ref of eachRef(version.refs, prefix)) {
      refs.push(ref);
      if (refs.length > maxHolders) return undefined;
    }
  }
  return await refsContaining(version, refs, oid, signal);
}
