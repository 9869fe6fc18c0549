import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { Readable } from "node:stream";
import { pipeline } from "node:stream/promises";
import { createGunzip } from "node:zlib";
import { type Caller, CodedError, unknownCaller } from "../../../src/base/index.ts";
import type { GitService } from "../../../src/git/index.ts";
import type { SmartHttp } from "../../../src/repository/index.ts";

/** A minimal HTTP server for stock git: four requests, with errors as text. All of them come from `caller`. */
export async function startSmartHttpFront(
  smartHttp: SmartHttp,
  caller: Caller = unknownCaller,
): Promise<{ url: string } & AsyncDisposable> {
  const server = createServer((request, response) => {
    const controller = new AbortController();
    response.on("close", () => controller.abort(new CodedError("cancelled", "the client went away")));
    const url = new URL(request.url ?? "/", "http://front");
    const [, path = "", action = ""] =
      /^\/(.+)\/(info\/refs|git-upload-pack|git-receive-pack)$/.exec(decodeURIComponent(url.pathname)) ?? [];
    const service = (action === "info/refs" ? url.searchParams.get("service") : action) as GitService;
    const asked = {
      name: { storageName: "default", relativePath: path },
      gitProtocol: String(request.headers["git-protocol"] ?? ""),
      signal: controller.signal,
      caller,
    };
    const body = request.headers["content-encoding"] === "gzip" ? request.pipe(createGunzip()) : request;
    const answer = async (): Promise<void> => {
      const chunks =
        action === "info/refs"
          ? await smartHttp.infoRefs(service, asked)
          : await (service === "git-upload-pack" ? smartHttp.uploadPack(asked, body) : smartHttp.receivePack(asked, body));
      const kind = action === "info/refs" ? "advertisement" : "result";
      response.writeHead(200, { "content-type": `application/x-${service}-${kind}`, "cache-control": "no-cache" });
      await pipeline(Readable.from(chunks, { objectMode: true, highWaterMark: 1 }), response);
    };
    answer().catch((error: unknown) => {
      if (response.headersSent) {
        response.destroy();
        return;
      }
      response.writeHead(CodedError.is(error, "repository_not_found") ? 404 : 500).end(`${error}\n`);
    });
  });
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    [Symbol.asyncDispose]: async () => {
      server.closeAllConnections();
      await new Promise((resolve) => server.close(resolve));
    },
  };
}
