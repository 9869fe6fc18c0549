import type { Child } from "hono/jsx";
import { type BlamedLines, blamedLines, decodeAs, decodeText, isUtf16 } from "../../../../operations/read/index.ts";
import { responseFrom, type WebRequest, type WebResponse } from "../../../site/index.ts";
import { streamedResponse } from "../../layout/document.tsx";
import { pageUrl } from "../../layout/page-url.ts";
import { plainText } from "../../layout/plain-text.ts";
import { RelativeTime } from "../../layout/relative-time.tsx";
import { withTimeLimit } from "../../layout/with-time-limit.ts";
import type { PagesDeps } from "../../page.ts";
import { RepositoryFrame } from "../repository-frame.tsx";
import { openView, type PageLocation } from "../repository-view.ts";
import { entryAt } from "./entry-at.ts";
import { FileBar } from "./file-bar.tsx";
import { LineLinks, lineStart } from "./line-links.tsx";
import { openFile, type TextFile, withEncoding } from "./open-file.ts";
import { SourceLines } from "./source-lines.tsx";
import { type TextWindow, textWindow } from "./text-window.ts";

/** Blame is slow in a long history. The rest of the page is sent first. */
const blameTimeoutMs = 10_000;

/** Shows for each line of a file which commit wrote it. */
export async function blamePage(request: WebRequest, rest: string, deps: PagesDeps): Promise<WebResponse> {
  return await responseFrom(await openView(request, rest, deps), async (view) => {
    const { repository, path } = view;
    const file = await withEncoding(view, await openFile(view, await entryAt(view, request.signal), deps));
    const window = await textWindow(file, lineStart(request.query));
    async function* parts(): AsyncGenerator<Child> {
      yield (
        <RepositoryFrame repository={repository} tab="Files" view={view} page="blame">
          <FileBar view={view} page="blame" file={file} />
        </RepositoryFrame>
      );
      const unsupported = unsupportedKind(file);
      if (unsupported) yield <p class="notice">Blame is not available for {unsupported}.</p>;
      else yield await content(view, window, request.signal, deps);
    }
    return streamedResponse({ title: `Blame · ${decodeText(path)} · ${repository.relativePath}`, repository }, parts());
  });
}

/** The kind of file, if the lines that git blames are not those of the page. */
function unsupportedKind({ lfs, encoding, start, sizeBytes }: TextFile): string | undefined {
  if (lfs === "stored") return "LFS objects";
  if (encoding === undefined) return "binary files";
  if (!isUtf16(encoding)) return undefined;
  // Git ends a line at each byte 0x0A, which in UTF-16 may be half of another character.
  const isAligned =
    start.length === sizeBytes && start.toString("latin1").split("\n").length === decodeAs(encoding, start).split("\n").length;
  return isAligned ? undefined : "this UTF-16 file";
}

async function content(view: PageLocation, window: TextWindow, signal: AbortSignal, deps: PagesDeps): Promise<Child> {
  const { repository, revision, path, version, commitOid = "" } = view;
  const { lines, first, next, isCut } = window;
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
  const fileName = decodeText(path.slice(path.lastIndexOf("/") + 1));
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
  readonly view: PageLocation;
  readonly group: BlamedLines;
  readonly nowMs: number;
}

function BlameCommit({ view: { repository }, group: { commit }, nowMs }: BlameCommitProps): Child {
  const summary = plainText(decodeText(commit.summary)) || commit.oid.slice(0, 10);
  return (
    <div class="origin">
      <a class="subject" href={pageUrl(repository, "commit", commit.oid)} title={`${summary}\n${plainText(decodeText(commit.author))}`}>
        {summary}
      </a>{" "}
      <RelativeTime seconds={commit.seconds} nowMs={nowMs} />
    </div>
  );
}
