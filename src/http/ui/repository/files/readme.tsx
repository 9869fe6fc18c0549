import type { Child } from "hono/jsx";
import type { ByteString } from "../../../../base/index.ts";
import { typeOfMode } from "../../../../git/index.ts";
import { decodeText, followLinks } from "../../../../operations/read/index.ts";
import { pageUrl } from "../../layout/page-url.ts";
import { plainText } from "../../layout/plain-text.ts";
import type { PagesDeps } from "../../page.ts";
import type { PageLocation } from "../repository-view.ts";
import { openFile, type TextFile, withEncoding } from "./open-file.ts";
import { isMarkdown, renderedMarkdown, TruncatedNotice } from "./rendered-markdown.tsx";
import { textWindow } from "./text-window.ts";

/** Renders the README at `path`. For a symbolic link, that is its target, and relative links start in the target's directory. */
export async function readmeOf(view: PageLocation, path: ByteString, deps: PagesDeps): Promise<Child> {
  const { version, commitOid = "", signal } = view;
  const name = plainText(decodeText(path.slice(path.lastIndexOf("/") + 1)));
  const entry = await followLinks(version, commitOid, path, signal);
  if (!entry || typeOfMode(entry.mode) !== "blob") return <p class="notice">{name} is a symbolic link to no file of this repository.</p>;
  const file = await withEncoding(view, await openFile(view, entry, deps));
  if (file.encoding === undefined) return null;
  const document = isMarkdown(path) || isMarkdown(file.path) ? await renderedMarkdown(view, file, deps) : undefined;
  return (
    <section class="readme" aria-label={name}>
      {document ?? (await plainReadme(view, file))}
    </section>
  );
}

async function plainReadme({ repository, revision }: PageLocation, file: TextFile): Promise<Child> {
  const { lines, isCut, next } = await textWindow(file, 1);
  return (
    <>
      <pre class="plain">{plainText(lines.join("\n"))}</pre>
      {(isCut || next !== undefined) && <TruncatedNotice url={pageUrl(repository, "blob", revision, file.path)} />}
    </>
  );
}
