import { CodedError } from "../../base/index.ts";
import type { Exchange, Exchanges } from "./exchanges.ts";
import type { GatewayDeps } from "./gateway-options.ts";
import { splitTarget } from "./repository-url.ts";
import { sendFile, unsatisfiedRangeHeader } from "./send-file.ts";
import { sendText } from "./send-response.ts";

/** The route of stored objects that clients download by signed URL. */
export const objectRoute = "/-/objects/*";

/** Serves objects from a store that clients cannot reach directly. The signed URL names the object and authorizes the read. */
export class ObjectHandler {
  readonly #deps: GatewayDeps;
  readonly #exchanges: Exchanges;

  constructor(deps: GatewayDeps, exchanges: Exchanges) {
    this.#deps = deps;
    this.#exchanges = exchanges;
  }

  /** Serves one request whose raw target is `target`. */
  async serve(target: string, exchange: Exchange): Promise<void> {
    exchange.labels = { route: "objects" };
    if (exchange.request.method !== "GET") return sendText(exchange, 405, "method not allowed", { Allow: "GET" });
    const { openObject } = this.#deps;
    if (!openObject) throw new CodedError("not_found", "not found");
    const { rawPath, query } = splitTarget(target);
    const file = await openObject(rawPath, new URLSearchParams(query), exchange.signal);
    using _permit = await this.#exchanges.acquirePermit(exchange);
    const isSent = await sendFile(this.#exchanges, exchange, file, rawPath.slice(rawPath.lastIndexOf("/") + 1));
    if (!isSent) sendText(exchange, 416, "the range starts beyond the end of the object", unsatisfiedRangeHeader(file.sizeBytes));
  }
}
