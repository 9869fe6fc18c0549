import { type Child, Fragment } from "hono/jsx";
import type { WebResponse } from "../../site/index.ts";
import { assetUrl } from "./assets.ts";
import { type LinkedRepository, pageUrl } from "./page-url.ts";

/** Allows only the node's own styles, scripts and images, and form submissions to the node. */
const contentSecurityPolicy = [
  "default-src 'none'",
  ...["style-src 'self'", "script-src 'self'", "img-src 'self' data:", "connect-src 'self'"],
  ...["form-action 'self'", "base-uri 'none'", "frame-ancestors 'none'"],
].join("; ");

/** What the links of a page start with: the repository that it shows, or `WebRequest.basePath` if it is about the node. */
export type DocumentLinks = { readonly repository: LinkedRepository } | { readonly repository?: undefined; readonly basePath: string };

export type DocumentOptions = DocumentLinks & {
  readonly title: string;
  readonly status?: number;
  readonly headers?: Readonly<Record<string, string>>;
};

/** Renders a whole page. */
export async function documentResponse(options: DocumentOptions, content: Child): Promise<WebResponse> {
  const { status = 200, headers } = options;
  return { status, headers: { ...documentHeaders, ...headers }, body: `<!doctype html>${await renderPart(frame(options, content))}` };
}

/** Marks where the content of a streamed page goes. */
const placeholder = "\0";

/** Streams a page, sending each part as soon as it is ready. */
export function streamedResponse(options: DocumentOptions, parts: AsyncIterable<Child>): WebResponse {
  const { status = 200, headers } = options;
  async function* body(): AsyncGenerator<Uint8Array> {
    const [head = "", foot = ""] = (await renderPart(frame(options, placeholder))).split(placeholder);
    yield Buffer.from("<!doctype html>");
    let pending = head;
    for await (const part of parts) {
      yield Buffer.from(pending + (await renderPart(part)));
      pending = "";
    }
    yield Buffer.from(pending + foot);
  }
  return { status, headers: { ...documentHeaders, ...headers }, body: body() };
}

/** Renders a part of a page. All text is escaped. */
export async function renderPart(content: Child): Promise<string> {
  return String(await (<Fragment>{content}</Fragment>).toString());
}

const documentHeaders = { "Content-Type": "text/html; charset=utf-8", "Content-Security-Policy": contentSecurityPolicy };

function frame(options: DocumentOptions, content: Child): Child {
  const { title, repository } = options;
  const { basePath } = options.repository === undefined ? options : options.repository;
  return (
    <html lang="en">
      <head>
        <meta charset="utf-8" />
        <meta name="viewport" content="width=device-width, initial-scale=1" />
        <meta name="color-scheme" content="light dark" />
        <title>{title}</title>
        <link rel="icon" href={assetUrl(basePath, "icon.svg")} />
        <link rel="stylesheet" href={assetUrl(basePath, "pages.css")} />
        <script src={assetUrl(basePath, "pages.js")} defer />
      </head>
      <body>
        <a class="skip" href="#content">
          Skip to content
        </a>
        <header class="top">
          <nav aria-label="Node">
            <a href={`${basePath}/`}>Repositories</a>
            <a href={`${basePath}/-/cluster`}>Cluster</a>
          </nav>
          {repository && (
            <a class="path" href={pageUrl(repository)}>
              {repository.relativePath}
            </a>
          )}
        </header>
        <main id="content">{content}</main>
      </body>
    </html>
  );
}
