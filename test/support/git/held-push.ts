import { request as httpRequest } from "node:http";
import { buffer } from "node:stream/consumers";
import { deferred } from "../base/deferred.ts";
import { listenHttp } from "../http/stub-http.ts";

/** A push whose client has seen the refs and sent its request, or has ended without one. The server has not seen the request. */
export interface HeldPush<Result> {
  release(): Promise<Result>;
}

/** Runs `push` with the URL of a proxy for the repository at `url`, which holds the push's request back. */
export async function holdPush<Result>(url: string, push: (url: string) => Promise<Result>): Promise<HeldPush<Result>> {
  const [arrived, released] = [deferred<void>(), deferred<void>()];
  const { origin, pathname } = new URL(url);
  const proxy = await listenHttp((request, response) => {
    const { url: target = "", method, headers } = request;
    const forward = async () => {
      const body = await buffer(request);
      if (target.endsWith("/git-receive-pack")) {
        arrived.resolve();
        await released.promise;
      }
      const forwarded = httpRequest(origin + target, { method, headers, agent: false }, (reply) =>
        reply.pipe(response.writeHead(reply.statusCode ?? 500, reply.headers)),
      );
      forwarded.on("error", () => response.destroy()).end(body);
    };
    forward().catch(() => response.destroy());
  });
  const result = push(proxy.url + pathname).finally(() => proxy[Symbol.asyncDispose]());
  await Promise.race([arrived.promise, result]);
  return {
    release: () => {
      released.resolve();
      return result;
    },
  };
}
