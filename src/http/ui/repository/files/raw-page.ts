import type { ObjectInfo } from "../../../../git/index.ts";
import { readBlob, readBlobRange } from "../../../../operations/read/index.ts";
import { type ByteRange, fileResponse, responseFrom, type WebRequest, type WebResponse } from "../../../site/index.ts";
import type { PagesDeps } from "../../pages-deps.ts";
import { openView, type RepositoryView } from "../repository-view.ts";
import { blobAt } from "./blob-at.ts";
import { imageType } from "./raw-type.ts";

/** Sandboxes the file in an opaque origin: no scripts run, and only inline styles and data images load. */
const contentSecurityPolicy = "default-src 'none'; style-src 'unsafe-inline'; img-src data:; sandbox; frame-ancestors 'none'";

/** Sends a file unchanged, or the range that the `Range` header requests. */
export async function rawPage(request: WebRequest, rest: string, deps: PagesDeps): Promise<WebResponse> {
  return await responseFrom(await openView(request, rest, deps), async (view) => {
    const blob = await blobAt(view, request.signal);
    const headers = {
      "Content-Type": imageType(view.path) ?? (await safeContentType(view, blob, request.signal)),
      "Content-Security-Policy": contentSecurityPolicy,
    };
    const read = (range: ByteRange) => readBlobRange(view.version, blob, range, request.signal);
    return await fileResponse(request, { sizeBytes: blob.sizeBytes, etag: `"${blob.oid}"`, headers, read });
  });
}

/** Only these two types, because a browser might execute others. */
async function safeContentType({ version }: RepositoryView, blob: ObjectInfo, signal: AbortSignal): Promise<string> {
  for await (const chunk of readBlob(version, blob, 8000, signal)) {
    return chunk.includes(0) ? "application/octet-stream" : "text/plain; charset=utf-8";
  }
  return "text/plain; charset=utf-8";
}
