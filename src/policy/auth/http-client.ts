import { abortable, CodedError, type Deadline, decodeUrlPart, packageVersion, readWholeBody, sendHttpRequest } from "../../base/index.ts";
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

interface PostOptions extends HttpRoute {
  /** Makes the response's body optional: it is "" if it is too large, broken, or incomplete at the deadline that this starts. */
  readonly startBodyDeadline?: () => Deadline;
}

/**
 * Posts JSON to a URL exactly as written, with its user and password as Basic authentication. Follows no redirect. Rejects if `signal`
 * aborts, or if the response is larger than 64 KiB.
 */
export type HttpPost = (
  url: string,
  body: string,
  headers: Readonly<Record<string, string>>,
  signal: AbortSignal,
  options?: PostOptions,
) => Promise<HttpPostResponse>;

/** A GET in progress. */
export interface HttpDownload {
  /** `sizeBytes` is undefined if the server sends no `Content-Length`. */
  readonly response: Promise<{ readonly status: number; readonly sizeBytes: number | undefined; readonly body: AsyncIterable<Uint8Array> }>;
  close(): void;
}

/** Starts a GET with a response of any size. Follows no redirect. Closes the connection if `signal` aborts. */
export type StartDownload = (
  url: string,
  headers: Readonly<Record<string, string>>,
  signal: AbortSignal,
  route?: HttpRoute,
) => HttpDownload;

const maxAnswerBytes = 65_536;

export const postJson: HttpPost = async (url, body, headers, signal, { startBodyDeadline, ...route } = {}) => {
  const sent = send(url, { method: "POST", headers: { ...headers, "Content-Type": "application/json" }, body }, signal, route);
  try {
    const response = await sent.response;
    const tooLarge = () => new CodedError("protocol_error", "the response is too large", { maxAnswerBytes });
    using deadline = startBodyDeadline?.();
    const reading = abortable(readWholeBody(response, maxAnswerBytes, tooLarge), deadline?.signal ?? signal);
    const bytes = await (deadline ? reading.catch(() => undefined) : reading);
    // Unlike `toString`, this drops a BOM.
    return { status: response.statusCode ?? 0, body: new TextDecoder().decode(bytes) };
  } finally {
    sent.close();
  }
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

function send(written: string, message: Message, signal: AbortSignal, { ca, ...route }: HttpRoute = {}) {
  const { origin, protocol, username, password } = new URL(written);
  const auth = username || password ? `${decodeUrlPart(username)}:${decodeUrlPart(password)}` : undefined;
  // Web application firewalls reject requests without it.
  const headers = { "User-Agent": `gitaly-gossip/${packageVersion}`, ...message.headers };
  const tls = protocol === "https:" && { secureContext: secureContextOf(ca === undefined ? {} : { ca }) };
  return sendHttpRequest(new URL(origin), { ...route, ...message, ...tls, headers, auth, path: requestTarget(written) }, signal);
}

/** The path and query as written; `URL` would normalize them. Escapes only what a request line cannot contain. */
function requestTarget(url: string): string {
  const target = url.replace(/^https?:\/*[^/?#]*/i, "").replace(/#.*/s, "");
  return `${target.startsWith("/") ? "" : "/"}${target.replace(/[^!-~]+/g, encodeURI)}`;
}
