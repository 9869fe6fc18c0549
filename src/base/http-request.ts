import { type IncomingMessage, request as requestHttp } from "node:http";
import { type RequestOptions, request as requestHttps } from "node:https";
import { abortable } from "./signals.ts";

/**
 * Sends one request over HTTP or HTTPS, and follows no redirect. It gets a connection of its own, because a pooled one may be closed just as
 * it is reused. `close`, or an abort of `signal`, closes that connection.
 */
export function sendHttpRequest(
  url: URL,
  { body, ...options }: RequestOptions & { readonly body?: string },
  signal: AbortSignal,
): { readonly response: Promise<IncomingMessage>; readonly close: () => void } {
  signal.throwIfAborted();
  const request = (url.protocol === "https:" ? requestHttps : requestHttp)(url, { ...options, agent: false });
  const close = () => void request.destroy();
  signal.addEventListener("abort", close, { once: true });
  request.once("close", () => signal.removeEventListener("abort", close));
  const response = new Promise<IncomingMessage>((resolve, reject) => request.on("error", reject).once("response", resolve));
  request.end(body);
  return { response: abortable(response, signal), close };
}
