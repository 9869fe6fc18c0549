import type { WebRequest, WebResponse, WebRoute } from "../site/index.ts";
import type { PagesDeps } from "./pages-deps.ts";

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
