import { fileResponse, responseFrom, type WebRequest, type WebResponse } from "../../../site/index.ts";
import type { PagesDeps } from "../../page.ts";
import { openView, type PageLocation } from "../repository-view.ts";
import { entryAt } from "./entry-at.ts";
import { type OpenFile, openFile, withEncoding } from "./open-file.ts";

const images: Readonly<Record<string, string>> = {
  avif: "image/avif",
  bmp: "image/bmp",
  gif: "image/gif",
  ico: "image/x-icon",
  jpeg: "image/jpeg",
  jpg: "image/jpeg",
  png: "image/png",
  svg: "image/svg+xml",
  webp: "image/webp",
};

/** Sandboxes the file in an opaque origin: no scripts run, and only inline styles and data images load. */
const contentSecurityPolicy = "default-src 'none'; style-src 'unsafe-inline'; img-src data:; sandbox; frame-ancestors 'none'";

/** Sends a file or its LFS object unchanged, or the range that the `Range` header requests. */
export async function rawPage(request: WebRequest, rest: string, deps: PagesDeps): Promise<WebResponse> {
  return await responseFrom(await openView(request, rest, deps), async (view) => {
    const file = await openFile(view, await entryAt(view, request.signal), deps);
    const headers = {
      "Content-Type": imageType(file) ?? (await safeContentType(view, file)),
      "Content-Security-Policy": contentSecurityPolicy,
    };
    return await fileResponse(request, {
      sizeBytes: file.sizeBytes,
      etag: `"${file.oid}"`,
      headers,
      read: async (range) => file.read(range),
    });
  });
}

/** Only these two types, because a browser might execute others. */
async function safeContentType(view: PageLocation, file: OpenFile): Promise<string> {
  const { encoding } = await withEncoding(view, file);
  return encoding === undefined ? "application/octet-stream" : `text/plain; charset=${encoding}`;
}

/** The media type of an image, by its file name. Undefined for other files, symbolic links and LFS pointers. */
export function imageType({ path, isLink, lfs }: OpenFile): string | undefined {
  if (isLink || lfs === "missing") return undefined;
  const extension = /\.([a-z]+)$/i.exec(path)?.[1]?.toLowerCase() ?? "";
  return Object.hasOwn(images, extension) ? images[extension] : undefined;
}
