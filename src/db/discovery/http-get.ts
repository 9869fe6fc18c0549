import { abortable, CodedError, readWholeBody, sendHttpRequest } from "../../base/index.ts";

/** A server's response to a GET request. */
export interface HttpAnswer {
  readonly status: number;
  readonly body: string;
}

/** Requests a URL over HTTP or HTTPS on a new connection. Rejects if `signal` aborts or the body exceeds 1 MiB. */
export type HttpGet = (url: URL, signal: AbortSignal) => Promise<HttpAnswer>;

const maxBodyBytes = 1024 * 1024;

export const httpGet: HttpGet = async (url, signal) => {
  const response = await sendHttpRequest(url, { headers: { accept: "application/json", connection: "close" } }, signal).response;
  const tooLarge = () => new CodedError("limit_exceeded", "an HTTP response is too long", { maxBodyBytes });
  const bytes = await abortable(readWholeBody(response, maxBodyBytes, tooLarge), signal);
  return { status: response.statusCode ?? 0, body: bytes.toString("utf8") };
};
