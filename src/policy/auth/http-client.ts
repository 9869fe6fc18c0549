import { abortable, CodedError, readWholeBody, sendHttpRequest } from "../../base/index.ts";
import { secureContextOf } from "../../network/index.ts";

/** The response to a POST. */
export interface HttpPostResponse {
  readonly status: number;
  readonly body: string;
}

/** Connection options beyond the URL. */
export interface HttpRoute {
  /** Trusted CA certificates, in PEM. Default: the system's CAs. */
  readonly ca?: string;
  /** The Unix socket on which the server listens. */
  readonly socketPath?: string;
}

/** Posts JSON to a URL. Follows no redirect. Rejects if `signal` aborts, or if the response is larger than 64 KiB. */
export type HttpPost = (
  url: URL,
  body: string,
  headers: Readonly<Record<string, string>>,
  signal: AbortSignal,
  route?: HttpRoute,
) => Promise<HttpPostResponse>;

/** A GET in progress. */
export interface HttpDownload {
  /** `sizeBytes` is undefined if the server sends no `Content-Length`. */
  readonly response: Promise<{ readonly status: number; readonly sizeBytes: number | undefined; readonly body: AsyncIterable<Uint8Array> }>;
  close(): void;
}

/** Starts a GET with a response of any size. Follows no redirect. Closes the connection if `signal` aborts. */
export type StartDownload = (url: URL, headers: Readonly<Record<string, string>>, signal: AbortSignal, route?: HttpRoute) => HttpDownload;

const maxAnswerBytes = 65_536;

export const postJson: HttpPost = async (url, body, headers, signal, route) => {
  const sent = send(url, { method: "POST", headers: { ...headers, "Content-Type": "application/json" }, body }, signal, route);
  const response = await sent.response;
  const tooLarge = () => new CodedError("protocol_error", "the response is too large", { maxAnswerBytes });
  const bytes = await abortable(readWholeBody(response, maxAnswerBytes, tooLarge), signal);
  return { status: response.statusCode ?? 0, body: bytes.toString("utf8") };
};

export const startDownload: StartDownload = (url, headers, signal, route) => {
  const { response, close } = send(url, { method: "GET", headers }, signal, route);
  const download = response.then((body) => {
    const length = body.headers["content-length"];
    return { status: body.statusCode ?? 0, sizeBytes: length === undefined ? undefined : Number(length), body };
  });
  return { response: download, close };
};

interface Message {
  readonly method: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body?: string;
}

function send(url: URL, message: Message, signal: AbortSignal, { ca, ...route }: HttpRoute = {}) {
  const tls = url.protocol === "https:" && { secureContext: secureContextOf(ca === undefined ? {} : { ca }) };
  return sendHttpRequest(url, { ...route, ...message, ...tls }, signal);
}
