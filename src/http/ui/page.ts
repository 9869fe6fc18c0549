import type { Clock, KnownRepository, Random } from "../../base/index.ts";
import type { Logger } from "../../observability/index.ts";
import type { Repositories } from "../../repository/index.ts";
import type { StoredFile, WebRequest, WebResponse, WebRoute } from "../site/index.ts";
import type { ClusterStatusSource } from "./node/cluster-status.ts";
import type { LastCommits } from "./repository/files/last-commits.ts";
import type { TextRenderer } from "./text/text-renderer.ts";

export interface PagesDeps {
  /** Errors of `open`: `not_found`. */
  readonly lfs: () => { open(name: KnownRepository, oid: string, signal: AbortSignal): Promise<StoredFile> };
  readonly repositories: () => Repositories;
  /** The first one needs no name in URLs. */
  readonly storageNames: readonly string[];
  readonly cluster: ClusterStatusSource;
  readonly text: Pick<TextRenderer, "render">;
  readonly lastCommits: Pick<LastCommits, "of">;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
}

/** A kind of page. Its URL starts with its name: `/-/NAME/…`, or `/REPOSITORY/-/NAME/…`. */
export interface Page {
  readonly method?: "GET" | "POST";
  readonly policy: WebRoute["policy"];
  /** See `WebRoute`. */
  readonly isEventStream?: boolean;
  /** `rest` is the raw path after the page's name. */
  readonly serve: (request: WebRequest, rest: string, deps: PagesDeps) => Promise<WebResponse>;
}

/** Pages by name. "" is the start page. */
export type Pages = Readonly<Record<string, Page>>;
