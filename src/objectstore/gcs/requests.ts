import { type Agent, type IncomingMessage, request as requestHttp } from "node:http";
import { request as requestHttps } from "node:https";
import type { Readable } from "node:stream";
import { abortable, type Clock, parseJson, readWholeBody } from "../../base/index.ts";
import type { GcsCredentials } from "./credentials.ts";
import { GcsError, responseError } from "./errors.ts";

export interface GcsRequest {
  readonly method: "GET" | "PUT" | "POST" | "DELETE";
  /** With its query. */
  readonly path: string;
  readonly headers?: Readonly<Record<string, string>>;
  /** A stream needs a Content-Length header. */
  readonly body?: Uint8Array | Readable;
  /** True if the request names no existing object, so that a 404 means the bucket. */
  readonly isAboutBucket?: boolean;
}

interface GcsRequestsDeps {
  /** Undefined for anonymous requests. */
  readonly credentials: GcsCredentials | undefined;
  readonly agent: Agent;
  readonly clock: Clock;
}

/** A list page of 1,000 names of 1,024 bytes fits, even with all their metadata. */
const maxResponseBytes = 16 * 1024 ** 2;
const maxErrorBytes = 64 * 1024;

/** Sends single requests to Cloud Storage. Google's library cannot do that for us: its calls cannot be aborted. */
export class GcsRequests {
  readonly #endpoint: string;
  readonly #deps: GcsRequestsDeps;

  constructor(endpoint: string, deps: GcsRequestsDeps) {
    this.#endpoint = endpoint;
    this.#deps = deps;
  }

  /** Resolves with a response of status 2xx or `accepted`. The caller must read or destroy it. Errors: `GcsError`, those of the socket. */
  async open(request: GcsRequest, signal: AbortSignal, accepted?: number): Promise<IncomingMessage> {
    const { credentials, clock } = this.#deps;
    const response = await this.#transmit(request, await credentials?.headers(signal), signal);
    const status = response.statusCode ?? 0;
    if ((status >= 200 && status < 300) || status === accepted) return response;
    if (status === 401) credentials?.reload();
    // The status applies even if the body is truncated.
    const text = await readText(response, maxErrorBytes).catch(() => "");
    throw responseError(response, text, { isAboutBucket: request.isAboutBucket ?? false, nowMs: clock.now() });
  }

  /** Like `open`, but reads the body. `json` is undefined if that is not JSON. */
  async send(request: GcsRequest, signal: AbortSignal, accepted?: number): Promise<{ response: IncomingMessage; json: unknown }> {
    const response = await this.open(request, signal, accepted);
    return { response, json: parseJson(await readText(response, maxResponseBytes)) };
  }

  #transmit(
    { method, path, headers, body }: GcsRequest,
    authentication: Readonly<Record<string, string>> | undefined,
    signal: AbortSignal,
  ): Promise<IncomingMessage> {
    signal.throwIfAborted();
    const options = { method, headers: { ...authentication, ...headers }, agent: this.#deps.agent };
    const request = (this.#endpoint.startsWith("https:") ? requestHttps : requestHttp)(this.#endpoint + path, options);
    const close = () => void request.destroy();
    signal.addEventListener("abort", close, { once: true });
    request.once("close", () => signal.removeEventListener("abort", close));
    const response = new Promise<IncomingMessage>((resolve, reject) => request.on("error", reject).once("response", resolve));
    if (body === undefined || body instanceof Uint8Array) {
      request.end(body);
    } else {
      body.pipe(request);
      // After an early response the rest of the body is never sent, so the connection cannot be reused.
      body.once("close", () => body.readableEnded || close());
    }
    return abortable(response, signal);
  }
}

async function readText(response: IncomingMessage, maxBytes: number): Promise<string> {
  const tooLarge = () => new GcsError({ status: response.statusCode, code: "ResponseTooLarge" });
  return (await readWholeBody(response, maxBytes, tooLarge)).toString();
}
