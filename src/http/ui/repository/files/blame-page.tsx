import type { Child } from "hono/jsx";
import { displayText } from "../../../../base/index.ts";
import { type BlamedLines, blamedLines } from "../../../../operations/read/index.ts";
import { responseFrom, type WebRequest, type WebResponse } from "../../../site/index.ts";
import { streamedResponse } from "../../layout/document.tsx";
import { pageUrl } from "../../layout/page-url.ts";
import { plainText } from "../../layout/plain-text.ts";
import { RelativeTime } from "../../layout/relative-time.tsx";
import { withTimeLimit } from "../../layout/with-time-limit.ts";
import type { PagesDeps } from "../../pages-deps.ts";
import { RepositoryFrame } from "../repository-frame.tsx";
import { openView, type RepositoryView } from "../repository-view.ts";
import { blobAt } from "./blob-at.ts";
import { FileBar } from "./file-bar.tsx";
import { LineLinks, lineStart } from "./line-links.tsx";
import { SourceLines } from "./source-lines.tsx";
import { type TextWindow, textWindow } from "./text-window.ts";

/** Blame is slow in a long history. The rest of the page is sent first. */
const blameTimeoutMs = 10_000;

/** Shows for each line of a file which commit wrote it. */
export async function blamePage(request: WebRequest, rest: string, deps: PagesDeps): Promise<WebResponse> {
  return await responseFrom(await openView(request, rest, deps), async (view) => {
    const { repository, path } = view;
    const blob = await blobAt(view, request.signal);
    const window = await textWindow(view, blob, lineStart(request.query), request.signal);
    async function* parts(): AsyncGenerator<Child> {
      yield (
        <RepositoryFrame repository={repository} tab="Files" view={view} page="blame">
          <FileBar view={view} page="blame" sizeBytes={blob.sizeBytes} />
        </RepositoryFrame>
      );
      yield await content(view, window, request.signal, deps);
    }
    return streamedResponse({ title: `Blame · ${displayText(path)} · ${repository.relativePath}`, repository }, parts());
  });
}

async function content(view: RepositoryView, window: TextWindow, signal: AbortSignal, deps: PagesDeps): Promise<Child> {
  const { repository, revision, path, version, commitOid = "" } = view;
  const { lines, first, next, isBinary, isCut } = window;
  if (isBinary) return <p class="notice">Blame is not available for binary files.</p>;
  if (isCut) return <p class="notice">Some lines of this file are too long.</p>;
  if (lines.length === 0) return <p class="quiet">There are no lines here.</p>;
  const find = async (deadlineSignal: AbortSignal) => {
    const found: BlamedLines[] = [];
    const range = [first, first + lines.length - 1] as const;
    for await (const group of blamedLines(version, { commitOid, path, range }, deadlineSignal)) found.push(group);
    return found;
  };
  const groups = await withTimeLimit(deps, blameTimeoutMs, find, signal);
  if (!groups) {
    return (
      <p class="notice">
        Blame timed out: the history of this file is too long. <a href={pageUrl(repository, "commits", revision, path)}>Show its commits</a>
      </p>
    );
  }
  const fileName = displayText(path.slice(path.lastIndexOf("/") + 1));
  const highlighted = await deps.text.render({ kind: "highlight", fileName, text: lines.join("\n") }, signal);
  return (
    <>
      <div class="blame">
        {groups.map((group) => {
          const from = group.first - first;
          const to = from + group.count;
          return (
            <>
              <BlameCommit view={view} group={group} nowMs={deps.clock.now()} />
              <SourceLines first={group.first} lines={lines.slice(from, to)} highlighted={highlighted?.slice(from, to)} />
            </>
          );
        })}
      </div>
      <LineLinks url={pageUrl(repository, "blame", revision, path)} first={first} next={next} />
    </>
  );
}

interface BlameCommitProps {
  readonly view: RepositoryView;
  readonly group: BlamedLines;
  readonly nowMs: number;
}

function BlameCommit({ view: { repository }, group: { commit }, nowMs }: BlameCommitProps): Child {
  const summary = plainText(displayText(commit.summary)) || commit.oid.slice(0, 10);
  return (
    <div class="origin">
      <a class="subject" href={pageUrl(repository, "commit", commit.oid)} title={`${summary}\n${plainText(displayText(commit.author))}`}>
        {summary}
      </a>{" "}
      <RelativeTime seconds={commit.seconds} nowMs={nowMs} />
    </div>
  );
}
