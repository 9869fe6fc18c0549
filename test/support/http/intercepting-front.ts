import { type IncomingMessage, request as requestHttp, type ServerResponse } from "node:http";
import { listenHttp } from "./stub-http.ts";

/** Returns true if it has handled the request. Otherwise the request is forwarded, with any changes that were made to it. */
export type Interceptor = (request: IncomingMessage, response: ServerResponse) => boolean;

/** A reverse proxy for a server on loopback. It keeps the Host header. */
export async function startInterceptingFront(port: number, intercept: Interceptor): Promise<{ readonly url: string } & AsyncDisposable> {
  return await listenHttp((request, response) => {
    if (intercept(request, response)) return;
    const { method, url: path, headers } = request;
    const forwarded = requestHttp({ host: "127.0.0.1", port, method, path, headers }, (received) => {
      received.on("error", () => response.destroy()).pipe(response.writeHead(received.statusCode ?? 502, received.headers));
    });
    request.on("error", () => forwarded.destroy()).pipe(forwarded.on("error", () => response.destroy()));
  });
}
