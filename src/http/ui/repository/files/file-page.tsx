import type { Child } from "hono/jsx";
import { displayText } from "../../../../base/index.ts";
import { isSymbolicLink, type ObjectInfo } from "../../../../git/index.ts";
import { parseLfsPointer } from "../../../../operations/read/index.ts";
import { responseFrom, type WebRequest, type WebResponse } from "../../../site/index.ts";
import { streamedResponse } from "../../layout/document.tsx";
import { pageUrl } from "../../layout/page-url.ts";
import type { PagesDeps } from "../../pages-deps.ts";
import { RepositoryFrame } from "../repository-frame.tsx";
import { openView, type RepositoryView } from "../repository-view.ts";
import { entryAt } from "./entry-at.ts";
import { FileBar } from "./file-bar.tsx";
import { LineLinks, lineStart } from "./line-links.tsx";
import { imageType } from "./raw-type.ts";
import { isMarkdown, renderedMarkdown } from "./rendered-markdown.tsx";
import { SourceLines } from "./source-lines.tsx";
import { type TextWindow, textWindow } from "./text-window.ts";

/** Shows a file: as highlighted source with line numbers, as rendered Markdown, or as an image. */
export async function filePage(request: WebRequest, rest: string, deps: PagesDeps): Promise<WebResponse> {
  return await responseFrom(await openView(request, rest, deps), async (view) => {
    const { repository, revision, path, version } = view;
    const entry = await entryAt(view, request.signal);
    if (entry.type !== "blob") return { status: 302, headers: { Location: pageUrl(repository, "tree", revision, path) }, body: "" };
    const blob = await version.describeObject(entry.oid, {}, request.signal);
    if (!blob) throw new Error("a file of the tree is missing");
    const first = lineStart(request.query);
    const window = await textWindow(view, blob, first, request.signal);
    const asSource = request.query.has("source") || first > 1;
    const title = `${displayText(path)} · ${repository.relativePath}`;
    const fileView = { view, blob, window, asSource, isLink: isSymbolicLink(entry.mode) };
    return streamedResponse({ title, repository }, fileParts(fileView, request.signal, deps));
  });
}

interface FileView {
  readonly view: RepositoryView;
  readonly blob: ObjectInfo;
  readonly window: TextWindow;
  /** Whether a document is shown as its source. */
  readonly asSource: boolean;
  readonly isLink: boolean;
}

async function* fileParts(fileView: FileView, signal: AbortSignal, deps: PagesDeps): AsyncGenerator<Child> {
  const { view, blob, window, asSource } = fileView;
  const isDocument = isMarkdown(view.path) && !window.isBinary;
  yield (
    <RepositoryFrame repository={view.repository} tab="Files" view={view} page="blob">
      <FileBar view={view} page="blob" sizeBytes={blob.sizeBytes} isDocument={isDocument} asSource={asSource} />
    </RepositoryFrame>
  );
  yield await content(fileView, signal, deps);
}

async function content({ view, blob, window, asSource, isLink }: FileView, signal: AbortSignal, deps: PagesDeps): Promise<Child> {
  const { repository, revision, path } = view;
  const { lines, first, isBinary, isCut, next } = window;
  const rawUrl = pageUrl(repository, "raw", revision, path);
  const fileName = displayText(path.slice(path.lastIndexOf("/") + 1));
  if (imageType(path) !== undefined && !asSource) return <img class="picture" src={rawUrl} alt={fileName} />;
  if (isBinary) {
    return (
      <p class="notice">
        This is a binary file. <a href={rawUrl}>Download it</a>
      </p>
    );
  }
  if (blob.sizeBytes === 0) return <p class="quiet">This file is empty.</p>;
  const text = lines.join("\n");
  const isDocument = isMarkdown(path) && !asSource && !isLink;
  const document = isDocument ? await renderedMarkdown(view, path, text, signal, deps) : undefined;
  const highlighted = isDocument || isLink ? [] : await deps.text.render({ kind: "highlight", fileName, text }, signal);
  const lfsPointer = parseLfsPointer(Buffer.from(text));
  return (
    <>
      {isLink && <p class="notice">This is a symbolic link to:</p>}
      {lfsPointer && <p class="notice">Stored with Git LFS: {lfsPointer.fileBytes} bytes. This is the LFS pointer.</p>}
      {isDocument && !document && <p class="notice">Rendering timed out, so the source is shown.</p>}
      {!highlighted && <p class="quiet">Syntax highlighting timed out.</p>}
      {document ?? <SourceLines {...{ first, lines, highlighted }} />}
      {isCut && (
        <p class="notice">
          Long lines are truncated. <a href={rawUrl}>View raw</a>
        </p>
      )}
      <LineLinks url={pageUrl(repository, "blob", revision, path)} first={first} next={next} />
    </>
  );
}
