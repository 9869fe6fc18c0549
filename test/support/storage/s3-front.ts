import { createHash } from "node:crypto";
import { once } from "node:events";
import { createServer, type IncomingMessage, type ServerResponse } from "node:http";
import { createServer as createTlsServer } from "node:https";
import type { AddressInfo, Socket } from "node:net";
import type { ObjectStore } from "../../../src/objectstore/index.ts";
import type { TestCertificate } from "../network/certificates.ts";
import { FrontParts, sendFrontAnswer } from "./s3-front-parts.ts";
import { FrontSender } from "./s3-front-sender.ts";

/**
 * The faults of an S3 server.
 *
 * - `error500`, `error503`, `error429`, `error409`, `error403`: the status; nothing is applied. `error500AfterCommit`: the request
 *   is applied, then status 500. `error200`: status 200, with an error as the body; nothing is applied.
 * - `lostReply`: the request is applied, then the connection is destroyed. `reset`: the connection is destroyed before
 *   anything is applied.
 * - `shortBody`: a body ends early. `ignoreCondition`: If-None-Match has no effect. `say304`: status 304 instead of
 *   412.
 * - `expiredToken`: 403 ExpiredToken. `error400`: 400 RequestTimeout, nothing is applied. `emptyPage`: a list that is truncated before its first entry.
 * - `wrongRegion`, `wrongSigningRegion`: the bucket is in eu-north-1. `kmsDenied`: 403 for lack of a KMS permission.
 * - `ignoreRange`: a request for a range gets the whole object.
 * - `html404`: a proxy's 404. `noBucket`: 404 NoSuchBucket. `hang`: no response. `deaf`: no response, and the request's
 *   body is not read. `stall`: a body stops in the middle, and the connection stays open.
 */
export type S3Fault =
  | "error500"
  | "error503"
  | "error429"
  | "error409"
  | "wrongRegion"
  | "wrongSigningRegion"
  | "kmsDenied"
  | "error403"
  | "error400"
  | "emptyPage"
  | "ignoreRange"
  | "expiredToken"
  | "error500AfterCommit"
  | "error200"
  | "lostReply"
  | "reset"
  | "shortBody"
  | "ignoreCondition"
  | "say304"
  | "html404"
  | "noBucket"
  | "hang"
  | "deaf"
  | "stall";

export interface FrontRequest {
  /** The HTTP method, or LIST. */
  readonly operation: string;
  readonly key: string;
  readonly bodyBytes: number;
}

export interface S3FrontOptions {
  readonly store: ObjectStore;
  /** `part` is the number of the part that a request uploads. */
  readonly fault?: (method: string, key: string, part: number | undefined) => S3Fault | undefined;
  /** The server's clock. Default: the machine's. Requests whose time differs by more than 15 minutes are refused. */
  readonly now?: () => number;
  /** The only access key that is accepted. Default: `test-key`. */
  readonly accessKey?: () => string;
  /** Answers checksum headers and streaming trailers with status 501, as several stores do. */
  readonly refuseChecksums?: boolean;
  /** Compares uploads with the SHA-256 in their header, as AWS does. */
  readonly checkContent?: boolean;
  /** Refuses uploads without Content-MD5 or a checksum, as AWS does for a bucket with Object Lock retention. */
  readonly objectLock?: boolean;
  /** Denies writes that do not request SSE-KMS with this key, as a bucket policy can. */
  readonly kmsKeyId?: string;
  readonly tls?: TestCertificate;
  /** The Retry-After header of responses with status 503. */
  readonly retryAfter?: () => string | undefined;
  /** Called when a request has been read. It takes effect when the result resolves. See `CloudLatency` and `HeldRequests`. */
  readonly hold?: (request: FrontRequest) => Promise<void>;
  /** Limits the speed of each download. */
  readonly bytesPerSecond?: number;
}

export interface S3Front extends AsyncDisposable {
  /** The URL with credentials, for `openObjectStore`. */
  readonly url: string;
  readonly endpoint: string;
  /** The number of open connections. */
  connections(): number;
  /** The Range headers of all downloads, "" for none. */
  readonly ranges: readonly string[];
  /** The bytes of objects that downloads without a fault have sent. */
  sentBytes(): number;
  /** The keys of uploads in parts that are neither complete nor abandoned. */
  unfinished(): string[];
}

const bucket = "test-bucket";
const never = new AbortController().signal;

/**
 * A small S3 server on loopback in front of another store. It supports the part of the protocol that the driver uses,
 * and faults on demand.
 */
export async function startS3Front(options: S3FrontOptions): Promise<S3Front> {
  const sockets = new Set<Socket>();
  const parts = new FrontParts(options.store, options.now ?? Date.now);
  const sender = new FrontSender(options.bytesPerSecond);
  const ranges: string[] = [];
  const { tls } = options;
  const server = tls ? createTlsServer({ cert: tls.certificate, key: tls.key }) : createServer();
  server.on("request", (request: IncomingMessage, response: ServerResponse) => {
    if (request.method === "GET" && !request.url?.includes("?list-type")) ranges.push(request.headers.range ?? "");
    answer(options, parts, sender, request, response).catch((error: unknown) => {
      if (!response.headersSent) sendError(response, 500, "InternalError", String(error));
      else response.destroy();
    });
  });
  server.on("connection", (socket: Socket) => {
    sockets.add(socket);
    socket.on("close", () => sockets.delete(socket));
  });
  server.listen(0, "127.0.0.1");
  await once(server, "listening");
  const endpoint = `${tls ? "https" : "http"}://127.0.0.1:${(server.address() as AddressInfo).port}`;
  return {
    endpoint,
    url: `s3://test-key:test-secret@${bucket}/some/prefix?endpoint=${encodeURIComponent(endpoint)}`,
    connections: () => sockets.size,
    ranges,
    sentBytes: () => sender.sentBytes,
    unfinished: () => [...parts.uploads.values()].map(({ key }) => key),
    [Symbol.asyncDispose]: async () => {
      server.close();
      for (const socket of sockets) socket.destroy();
      await once(server, "close");
    },
  };
}

async function answer(
  options: S3FrontOptions,
  parts: FrontParts,
  sender: FrontSender,
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  const url = new URL(request.url ?? "", "http://front");
  const method = request.method ?? "";
  const [, name = "", ...rest] = url.pathname.split("/");
  const key = rest.map(decodeURIComponent).join("/");
  const partNumber = url.searchParams.get("partNumber");
  const fault = options.fault?.(method, key, partNumber === null ? undefined : Number(partNumber));
  if (fault === "deaf") return;
  if (fault === "hang") return void request.resume();
  const body = await readBody(request);
  await options.hold?.({ operation: method === "GET" && key === "" ? "LIST" : method, key, bodyBytes: body.length });
  if (fault === "reset") return void request.socket.destroy();
  const checksums = Object.keys(request.headers).filter((header) => /^x-amz-(checksum-|sdk-checksum-|trailer)/.test(header));
  const streaming = /^STREAMING/.test(String(request.headers["x-amz-content-sha256"] ?? ""));
  if (options.refuseChecksums && (checksums.length > 0 || streaming)) return sendError(response, 501, "NotImplemented", checksums.join());
  const digest = request.headers["x-amz-checksum-sha256"];
  if (options.checkContent && digest !== undefined && digest !== createHash("sha256").update(body).digest("base64")) {
    return sendError(response, 400, "BadDigest");
  }
  // Signatures are not checked; radosgw does that.
  const credential =
    /Credential=([^/]*)/.exec(request.headers.authorization ?? "")?.[1] ?? url.searchParams.get("X-Amz-Credential")?.split("/")[0];
  if (credential !== (options.accessKey?.() ?? "test-key")) return sendError(response, 403, "InvalidAccessKeyId");
  const now = options.now?.() ?? Date.now();
  response.setHeader("date", new Date(now).toUTCString());
  if (Math.abs(timeOf(request, url) - now) > 15 * 60_000) return sendError(response, 403, "RequestTimeTooSkewed");
  if (fault === "expiredToken") return sendError(response, 403, "ExpiredToken");
  if (name !== bucket || fault === "noBucket") return sendError(response, 404, "NoSuchBucket");
  if (fault === "html404") return void response.writeHead(404, { "content-type": "text/html" }).end("<html>not here</html>");
  if (fault === "error500") return sendError(response, 500, "InternalError");
  if (fault === "error200") return sendError(response, 200, "InternalError");
  if (fault === "error503") {
    const retryAfter = options.retryAfter?.();
    if (retryAfter !== undefined) response.setHeader("retry-after", retryAfter);
    return sendError(response, 503, "SlowDown");
  }
  if (fault === "wrongRegion") return sendError(response.setHeader("x-amz-bucket-region", "eu-north-1"), 301, "PermanentRedirect");
  if (fault === "wrongSigningRegion") return sendError(response, 400, "AuthorizationHeaderMalformed", "", "<Region>eu-north-1</Region>");
  if (fault === "kmsDenied")
    return sendError(response, 403, "AccessDenied", "User: u is not authorized to perform: kms:GenerateDataKey on k");
  if (fault === "error429") return sendError(response, 429, "TooManyRequests");
  const violation = violationOf(options, request, url, body);
  if (violation) return sendError(response, ...violation);
  if (fault === "error409") return sendError(response, 409, "ConditionalRequestConflict");
  if (fault === "error400") return sendError(response, 400, "RequestTimeout");
  if (fault === "error403") return sendError(response, 403, "AccessDenied");
  const answered = await parts.answer(request, key, url.searchParams, body);
  if (answered && fault === "lostReply") return void request.socket.destroy();
  if (answered) return sendFrontAnswer(response, answered);
  if (method === "GET" && key === "") return await list(options.store, url.searchParams, fault, response);
  if (method === "GET") return await get(options.store, sender, key, request.headers.range, fault, response);
  const source = request.headers["x-amz-copy-source"];
  if (method === "PUT" && source !== undefined) return await copy(options.store, String(source), key, response);
  if (method === "PUT") return await put(options.store, key, body, fault, request, response);
  if (method === "DELETE") {
    await options.store.delete(key, never);
    return void response.writeHead(204).end();
  }
  sendError(response, 405, "MethodNotAllowed");
}

/** The status and code with which the bucket refuses a write for its headers. */
function violationOf(options: S3FrontOptions, { method, headers }: IncomingMessage, url: URL, body: Buffer): [number, string] | undefined {
  const md5 = headers["content-md5"];
  if (md5 !== undefined && md5 !== createHash("md5").update(body).digest("base64")) return [400, "BadDigest"];
  const isUpload = method === "PUT" && headers["x-amz-copy-source"] === undefined;
  if (options.objectLock && isUpload && (md5 ?? headers["x-amz-checksum-sha256"]) === undefined) return [400, "InvalidRequest"];
  const startsObject = method === "PUT" ? !url.searchParams.has("uploadId") : method === "POST" && url.searchParams.has("uploads");
  const keyId = headers["x-amz-server-side-encryption"] === "aws:kms" && headers["x-amz-server-side-encryption-aws-kms-key-id"];
  return options.kmsKeyId !== undefined && startsObject && keyId !== options.kmsKeyId ? [403, "AccessDenied"] : undefined;
}

/** The time that the client signed its request with. */
function timeOf(request: IncomingMessage, url: URL): number {
  const text = String(request.headers["x-amz-date"] ?? url.searchParams.get("X-Amz-Date"));
  return Date.parse(text.replace(/^(\d{4})(\d\d)(\d\dT\d\d)(\d\d)(\d\dZ)$/, "$1-$2-$3:$4:$5"));
}

async function copy(store: ObjectStore, source: string, key: string, response: ServerResponse): Promise<void> {
  const [, ...segments] = source.split("/").map(decodeURIComponent);
  const bytes = await store.get(segments.join("/"), 1024 ** 3, never);
  if (!bytes) return sendError(response, 404, "NoSuchKey");
  await store.put(key, bytes, never);
  response.writeHead(200, { "content-type": "application/xml" }).end(`<CopyObjectResult><ETag>"0"</ETag></CopyObjectResult>`);
}

async function get(
  store: ObjectStore,
  sender: FrontSender,
  key: string,
  range: string | undefined,
  fault: S3Fault | undefined,
  response: ServerResponse,
): Promise<void> {
  const whole = await store.get(key, 1024 ** 3, never);
  if (!whole) return sendError(response, 404, "NoSuchKey");
  const [, from, last] = (fault !== "ignoreRange" && /^bytes=(\d+)-(\d*)$/.exec(range ?? "")) || [];
  if (from !== undefined && Number(from) >= whole.length) return sendError(response, 416, "InvalidRange");
  const bytes = whole.subarray(Number(from ?? 0), last ? Number(last) + 1 : whole.length);
  if (from !== undefined) {
    response.statusCode = 206;
    response.setHeader("content-range", `bytes ${from}-${Number(from) + bytes.length - 1}/${whole.length}`);
  }
  response.writeHead(response.statusCode, { "content-length": bytes.length, "last-modified": new Date(0).toUTCString() });
  if (fault !== "shortBody" && fault !== "stall") return await sender.send(response, bytes);
  response.write(bytes.subarray(0, Math.floor((bytes.length * 6) / 10)), () => fault === "shortBody" && response.destroy());
}

async function put(
  store: ObjectStore,
  key: string,
  body: Buffer,
  fault: S3Fault | undefined,
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  if (request.headers["content-length"] === undefined) return sendError(response, 411, "MissingContentLength");
  if (request.headers["if-none-match"] === "*" && fault !== "ignoreCondition") {
    const result = await store.createIfAbsent(key, body, never);
    if (result.outcome === "unknown") return sendError(response, 500, "InternalError");
    if (fault === "lostReply") return void request.socket.destroy();
    if (fault === "error500AfterCommit") return sendError(response, 500, "InternalError");
    if (result.outcome === "occupied") {
      return fault === "say304" ? void response.writeHead(304).end() : sendError(response, 412, "PreconditionFailed");
    }
  } else {
    await store.put(key, body, never);
    if (fault === "lostReply") return void request.socket.destroy();
    if (fault === "error500AfterCommit") return sendError(response, 500, "InternalError");
  }
  response.writeHead(200, { etag: '"0"' }).end();
}

async function list(store: ObjectStore, query: URLSearchParams, fault: S3Fault | undefined, response: ServerResponse): Promise<void> {
  if (fault === "emptyPage") return void response.end("<ListBucketResult><IsTruncated>true</IsTruncated></ListBucketResult>");
  const page = await store.list(
    {
      prefix: query.get("prefix") ?? "",
      maxKeys: Number(query.get("max-keys") ?? 1000),
      continuation: query.get("continuation-token") ?? query.get("start-after") ?? undefined,
      ...(query.get("delimiter") === "/" ? { delimiter: "/" } : {}),
    },
    never,
  );
  const contents = page.objects.map(
    ({ key, sizeBytes, lastModifiedMs }) =>
      `<Contents><Key>${key}</Key><LastModified>${new Date(lastModifiedMs).toISOString()}</LastModified><Size>${sizeBytes}</Size></Contents>`,
  );
  const prefixes = page.prefixes.map((prefix) => `<CommonPrefixes><Prefix>${prefix}</Prefix></CommonPrefixes>`);
  const token = page.next === undefined ? "" : `<NextContinuationToken>${page.next}</NextContinuationToken>`;
  const truncated = `<IsTruncated>${page.next !== undefined}</IsTruncated>${token}`;
  const xml = `<?xml version="1.0"?><ListBucketResult>${truncated}${contents.join("")}${prefixes.join("")}</ListBucketResult>`;
  response.writeHead(200, { "content-type": "application/xml" }).end(xml);
}

async function readBody(request: IncomingMessage): Promise<Buffer> {
  const chunks: Uint8Array[] = [];
  for await (const chunk of request as AsyncIterable<Uint8Array>) chunks.push(chunk);
  return Buffer.concat(chunks);
}

function sendError(response: ServerResponse, status: number, code: string, message = code, elements = ""): void {
  const xml = `<?xml version="1.0"?><Error><Code>${code}</Code><Message>${message}</Message>${elements}</Error>\n`;
  response.writeHead(status, { "content-type": "application/xml", "content-length": Buffer.byteLength(xml) }).end(xml);
}
