import type { Config } from "../../config/index.ts";
import { createApi } from "../../http/api/index.ts";
import type { WebSite } from "../../http/site/index.ts";
import { createPages, LastCommits, TextRenderer } from "../../http/ui/index.ts";
import { disposeAsync } from "../close-stack.ts";
import type { NodeParts } from "../node-parts.ts";
import type { NodeServices } from "../open-services.ts";
import { ClusterOverview } from "../overview/cluster-overview.ts";

/** What the HTTP listener serves besides git, in routing order: the first match wins. */
export function createWebSites({ auth }: Pick<Config, "auth">, parts: NodeParts, services: NodeServices): readonly WebSite[] {
  const { tls, closing, clock, random, logger, tasks } = parts;
  const { repositories, lfs, storageNames, memory } = services;
  const text = closing.use("text renderer", new TextRenderer({}, { clock, logger }), disposeAsync);
  const lastCommits = closing.use("last commits", new LastCommits({ repositories, clock, logger, tasks }), disposeAsync);
  const cluster = new ClusterOverview({ token: auth.token, tls: tls.forCalls }, { services, clock, tasks });
  closing.use("cluster overview", cluster, disposeAsync);
  return [
    createApi({ repositories, lfs, storageNames, clock, memory }),
    createPages({ repositories, lfs, storageNames, cluster, text, lastCommits, clock, random, logger }),
  ];
}
