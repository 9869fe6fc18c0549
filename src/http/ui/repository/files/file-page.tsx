import type { Child } from "hono/jsx";
import { decodeText, followLinks } from "../../../../operations/read/index.ts";
import { responseFrom, type WebRequest, type WebResponse } from "../../../site/index.ts";
import { streamedResponse } from "../../layout/document.tsx";
import { pageUrl } from "../../layout/page-url.ts";
import { plainText } from "../../layout/plain-text.ts";
import type { PagesDeps } from "../../page.ts";
import { RepositoryFrame } from "../repository-frame.tsx";
import { openView, type PageLocation } from "../repository-view.ts";
import { entryAt } from "./entry-at.ts";
import { FileBar } from "./file-bar.tsx";
import { LineLinks, lineStart } from "./line-links.tsx";
import { openFile, type TextFile, withEncoding } from "./open-file.ts";
import { imageType } from "./raw-page.ts";
import { isMarkdown, renderedMarkdown } from "./rendered-markdown.tsx";
import { SourceLines } from "./source-lines.tsx";
import { type TextWindow, textWindow } from "./text-window.ts";

/** Shows a file: as highlighted source with line numbers, as rendered Markdown, or as an image. */
export async function filePage(request: WebRequest, rest: string, deps: PagesDeps): Promise<WebResponse> {
  return await responseFrom(await openView(request, rest, deps), async (view) => {
    const { repository, revision, path } = view;
    const entry = await entryAt(view, request.signal);
    if (entry.type !== "blob") return { status: 302, headers: { Location: pageUrl(repository, "tree", revision, path) }, body: "" };
    const file = await withEncoding(view, await openFile(view, entry, deps));
    const first = lineStart(request.query);
    const window = await textWindow(file, first);
    const asSource = request.query.has("source") || first > 1;
    const title = `${decodeText(path)} · ${repository.relativePath}`;
    return streamedResponse({ title, repository }, fileParts({ view, file, window, asSource }, deps));
  });
}

interface FileView {
  readonly view: PageLocation;
  readonly file: TextFile;
  readonly window: TextWindow;
  /** Whether a document is shown as its source. */
  readonly asSource: boolean;
}

async function* fileParts(fileView: FileView, deps: PagesDeps): AsyncGenerator<Child> {
  const { view, file, asSource } = fileView;
  const isDocument = isMarkdown(file.path) && file.encoding !== undefined && !file.isLink && file.lfs !== "missing";
  yield (
    <RepositoryFrame repository={view.repository} tab="Files" view={view} page="blob">
      <FileBar view={view} page="blob" file={file} isDocument={isDocument} asSource={asSource} />
      {file.lfs === "missing" && <p class="notice">The LFS object of this file was not uploaded. This is the LFS pointer.</p>}
    </RepositoryFrame>
  );
  yield file.isLink ? await linkContent(fileView) : await content(fileView, isDocument && !asSource, deps);
}

async function linkContent({ view, window }: FileView): Promise<Child> {
  const { repository, revision, path, version, commitOid = "", signal } = view;
  const target = await followLinks(version, commitOid, path, signal);
  const text = <code>{plainText(window.lines.join("\n"))}</code>;
  return (
    <p class="notice">
      This is a symbolic link to {target ? <a href={pageUrl(repository, "blob", revision, target.path)}>{text}</a> : text}
    </p>
  );
}

async function content({ view, file, window, asSource }: FileView, asDocument: boolean, deps: PagesDeps): Promise<Child> {
  const { repository, revision, path, signal } = view;
  const { lines, first, isBinary, isCut, next } = window;
  const rawUrl = pageUrl(repository, "raw", revision, path);
  const fileName = decodeText(path.slice(path.lastIndexOf("/") + 1));
  if (imageType(file) !== undefined && !asSource) return <img class="picture" src={rawUrl} alt={fileName} />;
  if (isBinary) {
    return (
      <p class="notice">
        This is a binary file. <a href={rawUrl}>Download it</a>
      </p>
    );
  }
  if (file.sizeBytes === 0) return <p class="quiet">This file is empty.</p>;
  const document = asDocument ? await renderedMarkdown(view, file, deps) : undefined;
  if (document) return document;
  const highlighted = asDocument ? [] : await deps.text.render({ kind: "highlight", fileName, text: lines.join("\n") }, signal);
  return (
    <>
      {asDocument && <p class="notice">Rendering timed out, so the source is shown.</p>}
      {!highlighted && <p class="quiet">Syntax highlighting timed out.</p>}
      <SourceLines {...{ first, lines, highlighted }} />
      {isCut && (
        <p class="notice">
          Long lines are truncated. <a href={rawUrl}>View raw</a>
        </p>
      )}
      <LineLinks url={pageUrl(repository, "blob", revision, path)} first={first} next={next} />
    </>
  );
}
