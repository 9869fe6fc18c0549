import type { Clock, LateInit, Random } from "../../base/index.ts";
import type { Config } from "../../config/index.ts";
import type { ServicesDeps } from "../../grpc/services/index.ts";
import { createApi } from "../../http/api/index.ts";
import type { WebSite } from "../../http/site/index.ts";
import { createPages, LastCommits, TextRenderer } from "../../http/ui/index.ts";
import type { LfsService } from "../../lfs/index.ts";
import type { NodeTls } from "../../network/index.ts";
import type { Logger } from "../../observability/index.ts";
import { type CloseStack, disposeAsync } from "../close-stack.ts";
import { ClusterOverview } from "../overview/cluster-overview.ts";

interface WebSitesDeps {
  readonly services: ServicesDeps;
  readonly lfsService: LateInit<LfsService>;
  readonly tls: NodeTls;
  readonly closing: CloseStack;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
}

/** What the HTTP listener serves besides git, in routing order: the first match wins. */
export function createWebSites({ auth }: Pick<Config, "auth">, deps: WebSitesDeps): readonly WebSite[] {
  const { services, lfsService, tls, closing, clock, random, logger } = deps;
  const { repositories, storageNames, memory } = services;
  const text = closing.use("text renderer", new TextRenderer({}, { clock, logger }), disposeAsync);
  const lastCommits = closing.use("last commits", new LastCommits({ repositories, clock, logger }), disposeAsync);
  const cluster = new ClusterOverview({ token: auth.token, tls: tls.forCalls }, { services, clock });
  closing.use("cluster overview", cluster, disposeAsync);
  return [
    createApi({ repositories, lfs: services.lfs, storageNames, clock, memory }),
    createPages({ repositories, lfs: lfsService, storageNames, cluster, text, lastCommits, clock, random, logger }),
  ];
}
