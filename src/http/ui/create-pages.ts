import { unlimitedRead } from "../../policy/admission/index.ts";
import type { WebRequest, WebSite } from "../site/index.ts";
import { assetPages } from "./layout/assets.ts";
import { compressResponse } from "./layout/compress.ts";
import { errorPage } from "./layout/error-page.tsx";
import type { LinkedRepository } from "./layout/page-url.ts";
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
        const serve = async (request: WebRequest) =>
          compressResponse(request, await page.serve(withStorageLinks(request, deps.storageNames), rest, deps));
        return { ...page, serve };
      }
      // Other handlers serve node-level URLs too, but none below a repository.
      return hasRepository
        ? { policy: unlimitedRead, serve: () => errorPage({ status: 404, message: "there is no such page" }) }
        : undefined;
    },
    errorResponse: errorPage,
  };
}

function findPage(pages: Pages, name: string, method: string): Page | undefined {
  const page = Object.hasOwn(pages, name) ? pages[name] : undefined;
  const expected = page?.method ?? "GET";
  return method === expected || (method === "HEAD" && expected === "GET") ? page : undefined;
}

/** Makes a page's links include the storage name, unless it is the first storage. */
function withStorageLinks(request: WebRequest, [first]: readonly string[]): WebRequest {
  const { repository } = request;
  if (!repository || repository.storageName === first) return request;
  const named: LinkedRepository = { ...repository, namesStorage: true };
  return { ...request, repository: named };
}
