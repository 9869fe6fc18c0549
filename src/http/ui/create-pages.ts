import { promisify } from "node:util";
import { constants, createGzip, gzip } from "node:zlib";
import { pipeThrough } from "../../base/index.ts";
import { unlimitedRead } from "../../policy/admission/index.ts";
import type { WebRequest, WebResponse, WebSite } from "../site/index.ts";
import { assetPages } from "./layout/assets.ts";
import { errorPage } from "./layout/error-page.tsx";
import { linkedRepository } from "./layout/page-url.ts";
import { clusterPages } from "./node/cluster-pages.tsx";
import { listPages } from "./node/list-pages.tsx";
import type { Page, Pages, PagesDeps } from "./page.ts";
import { historyPages } from "./repository/history-pages.tsx";
import { ownersPages } from "./repository/owners-page.tsx";
import { treePages } from "./repository/tree-pages.tsx";

const gzipAsync = promisify(gzip);
/** Smaller responses fit in a packet or two anyway. */
const minBytes = 1400;

const nodePages: Pages = { ...listPages, ...clusterPages, ...assetPages };
const repositoryPages: Pages = { ...treePages, ...historyPages, ...ownersPages };

/** The pages that show the cluster and its repositories in a browser. */
export function createPages(deps: PagesDeps): WebSite {
  return {
    find(method, path, hasRepository) {
      const [name = "", rest = ""] = /^([^/]*)\/?(.*)$/s.exec(path)?.slice(1) ?? [];
      const page = findPage(hasRepository ? repositoryPages : nodePages, name, method);
      if (page) {
        const serve = async (request: WebRequest) => compressResponse(request, await page.serve(request, rest, deps));
        return { ...page, serve };
      }
      // Other handlers serve node-level URLs too, but none below a repository.
      return hasRepository
        ? {
            policy: unlimitedRead,
            serve: (request) => errorPage({ status: 404, message: "there is no such page" }, { basePath: request.basePath }),
          }
        : undefined;
    },
    errorResponse(error, request) {
      const { repository, basePath } = request;
      const isLinked = repository !== undefined && error.code !== "repository_not_found";
      return errorPage(error, isLinked ? { repository: linkedRepository(repository, request, deps) } : { basePath });
    },
  };
}

function findPage(pages: Pages, name: string, method: string): Page | undefined {
  const page = Object.hasOwn(pages, name) ? pages[name] : undefined;
  const expected = page?.method ?? "GET";
  return method === expected || (method === "HEAD" && expected === "GET") ? page : undefined;
}

/** Gzips a text response if the client accepts that. A streamed page is flushed after each chunk. */
async function compressResponse({ headers: requestHeaders }: Pick<WebRequest, "headers">, response: WebResponse): Promise<WebResponse> {
  const { headers = {}, body } = response;
  const isText = /^text\/(?:html|css|javascript)\b/.test(headers["Content-Type"] ?? "");
  const isAccepted = /\bgzip\b(?!;q=0(?:\.0*)?(?:,|$))/.test(String(requestHeaders["accept-encoding"]));
  // Pages with a CSRF token are not compressed, because the compressed length leaks secrets (BREACH).
  if (!isText || !isAccepted || headers["Set-Cookie"] !== undefined) return response;
  const gzipHeaders = { ...headers, "Content-Encoding": "gzip", Vary: "Accept-Encoding" };
  if (typeof body !== "string" && !(body instanceof Uint8Array)) {
    return { ...response, headers: gzipHeaders, body: pipeThrough(body, createGzip({ flush: constants.Z_SYNC_FLUSH })) };
  }
  return body.length < minBytes ? response : { ...response, headers: gzipHeaders, body: await gzipAsync(body) };
}
