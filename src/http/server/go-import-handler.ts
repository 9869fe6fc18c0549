import { html } from "hono/html";
import type { KnownRepository } from "../../base/index.ts";
import { gitNames, localRead } from "../../policy/admission/index.ts";
import { repositoryPath } from "../site/index.ts";
import type { Admission } from "./admission.ts";
import type { Exchange } from "./exchanges.ts";
import type { GatewayDeps } from "./gateway-options.ts";
import { parseLocator, splitTarget } from "./repository-url.ts";

/** Each segment of an import path costs up to two lookups. A repository with a deeper path is not found. */
const maxSegments = 10;

/** Whether a request is the `go` command's lookup of the repository behind an import path. */
export function isGoImportRequest(method: string, target: string): boolean {
  return method === "GET" && /(?:^|&)go-get=1(?:&|$)/.test(splitTarget(target).query);
}

/** Serves the `go-import` meta tag: https://go.dev/ref/mod#vcs-find. */
export class GoImportHandler {
  readonly #deps: Pick<GatewayDeps, "pipeline">;
  readonly #admission: Admission;

  constructor(deps: Pick<GatewayDeps, "pipeline">, admission: Admission) {
    this.#deps = deps;
    this.#admission = admission;
  }

  /** Serves one request whose raw target is `target`. The repository is the longest prefix of the import path that exists. */
  async serve(target: string, exchange: Exchange): Promise<void> {
    const locator = parseLocator(splitTarget(target).rawPath.slice(1));
    exchange.labels = { route: "web", relativePath: locator.path, storageName: locator.storageName };
    const segments = locator.path.split("/", maxSegments);
    const prefixes = segments.map((_, dropped) => segments.slice(0, segments.length - dropped).join("/"));
    const names = prefixes.flatMap((path) => gitNames(this.#admission.nameOf({ ...locator, path })));
    await this.#admission.run(localRead, { names, action: "GET ?go-get=1" }, exchange, async ({ repository, signal }) => {
      const name = repository as KnownRepository;
      await this.#deps.pipeline.checkExists(name, signal);
      const urlOf = (relativePath: string) =>
        exchange.client.baseUrl + repositoryPath({ ...name, relativePath }, locator.storageName !== undefined);
      // The import path has `.git` only if the request has it.
      const root = segments.slice(0, name.relativePath.split("/").length).join("/");
      const content = `${urlOf(root).replace(/^https?:\/\//, "")} git ${urlOf(name.relativePath)}`;
      const page = await html`<!doctype html><meta name="go-import" content="${content}">\n`;
      exchange.response.writeHead(200, { ...exchange.headers, "Content-Type": "text/html; charset=utf-8" }).end(String(page));
    });
  }
}
