import { type IncomingMessage, request as requestHttp } from "node:http";
import { request as requestHttps } from "node:https";
import { abortable, CodedError } from "../base/index.ts";
import { secureContextOf } from "../network/index.ts";

/** The answer to a POST. */
export interface HttpAnswer {
  readonly status: number;
  readonly body: string;
}

/** How to reach a server other than by its URL alone. */
export interface HttpRoute {
  /** Certificates, in PEM, of those who may vouch for the server. Default: those whom the system trusts. */
  readonly ca?: string;
  /** The Unix socket on which the server listens. */
  readonly socketPath?: string;
}

/** Sends JSON to a URL. Follows no redirect. Rejects if `signal` aborts, or if the answer is longer than 64 KiB. */
export type HttpPost = (
  url: URL,
  body: string,
  headers: Readonly<Record<string, string>>,
  signal: AbortSignal,
  route?: HttpRoute,
) => Promise<HttpAnswer>;

/** A GET that is under way. */
export interface HttpDownload {
  /** `sizeBytes` is undefined if the server does not say it. */
  readonly answer: Promise<{ readonly status: number; readonly sizeBytes: number | undefined; readonly body: AsyncIterable<Uint8Array> }>;
  close(): void;
}

/** Asks for an answer of any size. Follows no redirect. Closes the connection if `signal` aborts. */
export type StartDownload = (url: URL, headers: Readonly<Record<string, string>>, signal: AbortSignal, route?: HttpRoute) => HttpDownload;

const maxAnswerBytes = 65_536;

export const postJson: HttpPost = async (url, body, headers, signal, route) => {
  const sent = send(url, { method: "POST", headers: { ...headers, "Content-Type": "application/json" }, body }, signal, route);
  const response = await sent.response;
  return { status: response.statusCode ?? 0, body: await abortable(readBody(response), signal) };
};

export const startDownload: StartDownload = (url, headers, signal, route) => {
  const { response, close } = send(url, { method: "GET", headers }, signal, route);
  const answer = response.then((body) => {
    const length = body.headers["content-length"];
    return { status: body.statusCode ?? 0, sizeBytes: length === undefined ? undefined : Number(length), body };
  });
  return { answer, close };
};

interface Message {
  readonly method: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body?: string;
}

function send(url: URL, { body, ...head }: Message, signal: AbortSignal, { ca, ...way }: HttpRoute = {}) {
  signal.throwIfAborted();
  // A kept connection may end in the moment in which it is used again.
  const options = { ...way, ...head, agent: false };
  const request =
    url.protocol === "https:"
      ? requestHttps(url, { ...options, ...{ secureContext: secureContextOf(ca === undefined ? {} : { ca }) } })
      : requestHttp(url, options);
  const close = () => void request.destroy();
  signal.addEventListener("abort", close, { once: true });
  request.once("close", () => signal.removeEventListener("abort", close));
  const response = new Promise<IncomingMessage>((resolve, reject) => request.on("error", reject).once("response", resolve));
  request.end(body);
  return { response: abortable(response, signal), close };
}

async function readBody(response: IncomingMessage): Promise<string> {
  const chunks: Buffer[] = [];
  let size = 0;
  for await (const chunk of response as AsyncIterable<Buffer>) {
    size += chunk.length;
    // Leaving the loop closes the connection.
    if (size > maxAnswerBytes) throw new CodedError("protocol_error", "the response is too large", { maxAnswerBytes });
    chunks.push(chunk);
  }
  return Buffer.concat(chunks).toString("utf8");
}
