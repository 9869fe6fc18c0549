import type { WebAnswer, WebRequest, WebRoute } from "../web/index.ts";
import type { PagesDeps } from "./pages-deps.ts";

/** A kind of page. Its address begins with its name: `/-/NAME/…`, or `/REPOSITORY/-/NAME/…`. */
export interface Page {
  readonly method?: "GET" | "POST";
  readonly policy: WebRoute["policy"];
  /** See `WebRoute`. */
  readonly endless?: boolean;
  /** `rest` is the raw part of the path behind the page's name. */
  readonly serve: (request: WebRequest, rest: string, deps: PagesDeps) => Promise<WebAnswer>;
}

/** Pages by their names. "" is the first page that people see. */
export type Pages = Readonly<Record<string, Page>>;
