import type { WebRequest, WebResponse } from "./site.ts";

/** A byte range: `from` is inclusive, `to` exclusive. */
export interface ByteRange {
  readonly from: number;
  readonly to: number;
}

/** A file to send in a response. */
export interface ResponseFile {
  readonly sizeBytes: number;
  /** Unique for each content, and quoted. */
  readonly etag: string;
  readonly headers: Readonly<Record<string, string>>;
  /** Reads the byte range to send. */
  readonly read: (range: ByteRange) => Promise<WebResponse["body"]>;
}

/**
 * Responds with a file, or with the range that the `Range` header requests. The status is 304 if `If-None-Match` matches, and 416 without a
 * body if the range is unsatisfiable.
 */
export async function fileResponse(request: Pick<WebRequest, "headers">, file: ResponseFile): Promise<WebResponse> {
  const { sizeBytes, etag } = file;
  if (matchesEtag(request, etag)) return notModified(etag, file.headers);
  const headers = { ...file.headers, "Accept-Ranges": "bytes", ETag: etag };
  const { range: wanted, "if-range": ifRange = etag } = request.headers;
  // A client that resumes an older version of the file gets the whole new one.
  const range = ifRange === etag ? parseRange(wanted, sizeBytes) : undefined;
  if (range === "outside") return { status: 416, headers: { ...headers, "Content-Range": `bytes */${sizeBytes}` }, body: "" };
  const { from, to } = range ?? { from: 0, to: sizeBytes };
  const partial = range && { "Content-Range": `bytes ${from}-${to - 1}/${sizeBytes}` };
  return {
    status: range ? 206 : 200,
    headers: { ...headers, ...partial, "Content-Length": String(to - from) },
    body: await file.read({ from, to }),
  };
}

/** A file in a store. */
export interface StoredFile {
  readonly sizeBytes: number;
  read(range: ByteRange): Promise<{ readonly body: AsyncIterable<Uint8Array> } & AsyncDisposable>;
}

/**
 * Parses a `Range` header for a file of `sizeBytes`. Returns undefined if the whole file is to be sent, as for multiple ranges, and
 * "outside" if the range starts at or beyond the end of the file.
 */
export function parseRange(header: string | undefined, sizeBytes: number): ByteRange | "outside" | undefined {
  const [, first, last] = /^bytes=(\d{0,15})-(\d{0,15})$/.exec(header?.trim() ?? "") ?? [];
  if (first === undefined || last === undefined || (first === "" && last === "")) return undefined;
  const from = first === "" ? Math.max(0, sizeBytes - Number(last)) : Number(first);
  const to = first === "" || last === "" ? sizeBytes : Math.min(Number(last) + 1, sizeBytes);
  if (from >= sizeBytes) return "outside";
  return from < to ? { from, to } : undefined;
}

/** Whether the request's `If-None-Match` matches this ETag. */
export function matchesEtag({ headers }: Pick<WebRequest, "headers">, etag: string): boolean {
  const etags = headers["if-none-match"]?.split(",").map((tag) => tag.trim().replace(/^W\//, ""));
  return etags !== undefined && (etags.includes(etag) || etags.includes("*"));
}

/** A 304 response. Browsers update their cached headers from it, so `headers` are those of the full response. */
export function notModified(etag: string, headers: Readonly<Record<string, string>>): WebResponse {
  // With a Content-Type, clients might try to parse the missing body.
  const { "Content-Type": _type, ...repeated } = headers;
  // A string body would get a Content-Length, which clients could apply to their cached response.
  return { status: 304, headers: { ...repeated, ETag: etag }, body: emptyBody() };
}

async function* emptyBody(): AsyncGenerator<Uint8Array> {}
