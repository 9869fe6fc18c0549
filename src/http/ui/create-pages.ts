import { unlimitedRead } from "../../policy/admission/index.ts";
import type { WebRequest, WebSite } from "../site/index.ts";
import { assetPages } from "./layout/assets.ts";
import { compressResponse } from "./layout/compress.ts";
import { errorPage } from "./layout/error-page.tsx";
import { linkedRepository } from "./layout/page-url.ts";
import { clusterPages } from "./node/cluster-pages.tsx";
import { listPages } from "./node/list-pages.tsx";
import type { Page, Pages } from "./page.ts";
import type { PagesDeps } from "./pages-deps.ts";
import { historyPages } from "./repository/history-pages.tsx";
import { ownersPages } from "./repository/owners-page.tsx";
import { treePages } from "./repository/tree-pages.tsx";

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
