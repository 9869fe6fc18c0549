import type { Child } from "hono/jsx";
import { type ByteString, toByteString } from "../../../../base/index.ts";
import { decodeText, walkCommits } from "../../../../operations/read/index.ts";
import { decodeBytes, responseFrom, type WebRequest, type WebResponse } from "../../../site/index.ts";
import { streamedResponse } from "../../layout/document.tsx";
import { pageUrl } from "../../layout/page-url.ts";
import { plainText } from "../../layout/plain-text.ts";
import { withTimeLimit } from "../../layout/with-time-limit.ts";
import type { PagesDeps } from "../../page.ts";
import { diffParts } from "../diffs/diff-parts.tsx";
import { plainDiffResponse } from "../diffs/plain-diff.ts";
import { RepositoryFrame } from "../repository-frame.tsx";
import { openView, type PageLocation, repositoryOf } from "../repository-view.ts";
import { CommitList, listedCommits } from "./commit-list.tsx";
import { CompareForm } from "./compare-form.tsx";
import { type ComparedRange, comparedRange } from "./compared-range.ts";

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
