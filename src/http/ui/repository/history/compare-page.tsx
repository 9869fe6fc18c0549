import type { Child } from "hono/jsx";
import { type ByteString, CodedError, toByteString } from "../../../../base/index.ts";
import {
  decodeText,
  mergeBase,
  qualifyRevision,
  splitRefAndPath,
  unambiguousName,
  walkCommits,
} from "../../../../operations/read/index.ts";
import type { RepositoryVersion } from "../../../../repository/index.ts";
import { decodeBytes, responseFrom, type WebRequest, type WebResponse } from "../../../site/index.ts";
import { streamedResponse } from "../../layout/document.tsx";
import { type LinkedRepository, pageUrl } from "../../layout/page-url.ts";
import { plainText } from "../../layout/plain-text.ts";
import { withTimeLimit } from "../../layout/with-time-limit.ts";
import type { PagesDeps } from "../../page.ts";
import { diffParts } from "../diffs/diff-parts.tsx";
import { plainDiffResponse } from "../diffs/plain-diff.ts";
import { RepositoryFrame } from "../repository-frame.tsx";
import { openView, type PageLocation, repositoryOf } from "../repository-view.ts";
import { firstRefs } from "../revision-names.ts";
import { CommitList, listedCommits } from "./commit-list.tsx";

/** The maximum number of suggested branches. Users may type the others. */
const maxSuggestions = 200;

interface CompareFormProps {
  readonly repository: LinkedRepository;
  readonly version: RepositoryVersion;
  readonly from: ByteString;
  readonly to: ByteString;
}

/** A resolved `A...B` or `A..B`, with a path that may follow `B`. */
interface ComparedRange {
  /** As written in the input. */
  readonly from: ByteString;
  readonly dots: ByteString;
  /** For links, in which a path may follow it. */
  readonly to: ByteString;
  /** "" for all files. */
  readonly path: ByteString;
  readonly fromCommit: string;
  readonly toCommit: string;
  /** The old side of the diff: `A`, or with `...` the merge base. Undefined if there is no merge base. */
  readonly base: string | undefined;
}

const maxCommits = 50;
const walkTimeoutMs = 2000;

/**
 * Compares two revisions. `A...B` shows the diff from the merge base to `B`, `A..B` the diff from `A` to `B`. A file path may follow.
 * Without both revisions, the page shows a form to choose them.
 */
export async function comparePage(request: WebRequest, rest: string, deps: PagesDeps): Promise<WebResponse> {
  const { query, signal } = request;
  const repository = repositoryOf(request, deps);
  const [from, to] = ["from", "to"].map((name) => toByteString(query.get(name) ?? ""));
  if (from && to) return { status: 303, headers: { Location: pageUrl(repository, "compare", `${from}...${to}`) }, body: "" };
  const text = decodeBytes(rest);
  return await responseFrom(await openView(request, "", deps), async (view) => {
    const range = await comparedRange(view.version, text, signal);
    const format = query.get("format");
    if (range && (format === "diff" || format === "patch")) {
      const { fromCommit, toCommit, base = fromCommit, path } = range;
      return await plainDiffResponse(view.version, { oldCommit: base, newCommit: toCommit, format, path }, signal);
    }
    const title = `${range ? plainText(decodeText(text)) : "Compare"} · ${repository.relativePath}`;
    return streamedResponse({ title, repository }, compareParts(view, range ?? text, request, deps));
  });
}

async function* compareParts(
  view: PageLocation,
  range: ComparedRange | ByteString,
  { query, signal }: WebRequest,
  deps: PagesDeps,
): AsyncGenerator<Child> {
  const { repository, version } = view;
  const { from, to } = typeof range === "string" ? { from: view.revision, to: range } : range;
  yield (
    <RepositoryFrame repository={repository} tab="Branches">
      <div class="bar">
        <h1>Compare</h1>
        <CompareForm repository={repository} version={version} from={from} to={to} />
      </div>
    </RepositoryFrame>
  );
  if (typeof range === "string") return;
  const { dots, path, fromCommit, toCommit, base } = range;
  if (base === undefined) yield <p class="notice">These revisions have no common history, so they are compared directly.</p>;
  if (path === "") yield await commitsBetween(view, range, deps, signal);
  const urlOf = (one: ByteString) => pageUrl(repository, "compare", `${from}${dots}${to}`, one);
  const diffView = {
    repository,
    version,
    path,
    oldCommit: base ?? fromCommit,
    newCommit: toCommit,
    urlOf,
    isSplit: query.get("view") === "split",
    plainUrl: `${urlOf(path)}?format=diff`,
  };
  yield* diffParts(diffView, deps, signal);
}

async function commitsBetween(
  { repository, version }: PageLocation,
  { fromCommit, toCommit }: ComparedRange,
  deps: PagesDeps,
  signal: AbortSignal,
): Promise<Child> {
  const find = async (deadlineSignal: AbortSignal) => {
    const oids: string[] = [];
    const revisions = new Set([toCommit, `^${fromCommit}`]);
    for await (const batch of walkCommits(version, revisions, { maxCount: maxCommits + 1 }, deadlineSignal)) oids.push(...batch);
    return oids;
  };
  const oids = await withTimeLimit(deps, walkTimeoutMs, find, signal);
  if (!oids) return <p class="notice">The search for commits between the two revisions timed out.</p>;
  if (oids.length === 0) return <p>The second revision has no additional commits.</p>;
  const listed = await listedCommits(version, oids.slice(0, maxCommits), signal);
  const count = oids.length > maxCommits ? `The newest ${maxCommits} commits` : oids.length === 1 ? "1 commit" : `${oids.length} commits`;
  return (
    <>
      <div class="bar">
        <h2>{count}</h2>
      </div>
      <CommitList {...{ repository, version, ...listed, nowMs: deps.clock.now(), graph: undefined }} />
    </>
  );
}

/** Chooses what to compare. */
function CompareForm({ repository, version, from, to }: CompareFormProps): Child {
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

/** Resolves a range. Undefined if the text is not one. Errors: `not_found` if a revision does not resolve. */
async function comparedRange(version: RepositoryVersion, text: ByteString, signal: AbortSignal): Promise<ComparedRange | undefined> {
  const [, from, dots = "", rest] = /^(.+?)(\.{2,3})(.+)$/s.exec(text) ?? [];
  if (from === undefined || rest === undefined) return undefined;
  const commitOf = async (name: ByteString) => {
    const commit = await version.describeObject(name, { as: "commit" }, signal);
    if (!commit) throw new CodedError("not_found", "the repository has no such branch, tag or commit");
    return commit.oid;
  };
  const { fullName, path } = splitRefAndPath(version, rest);
  const to = unambiguousName(version, fullName);
  const fromCommit = await commitOf(qualifyRevision(version, from));
  const toCommit = await commitOf(fullName);
  const base = dots === ".." ? fromCommit : await mergeBase(version, [fromCommit, toCommit], signal);
  return { from, dots, to, path, fromCommit, toCommit, base };
}
