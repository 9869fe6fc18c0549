import { CodedError } from "../base/index.ts";
import type { Exchange, Exchanges } from "./exchanges.ts";
import type { GatewayDeps, GatewayOptions } from "./gateway-options.ts";
import { httpError } from "./http-error.ts";
import { splitTarget } from "./repository-url.ts";
import { outsideOf, sendFile } from "./send-file.ts";

/** The path of every object of the store that clients may read by a signed URL. */
export const objectRoute = "/-/objects/*";

/** Serves objects of a store that clients cannot reach. The URL says which one, and that its sender may read it. */
export class ObjectHandler {
  readonly #options: GatewayOptions;
  readonly #deps: GatewayDeps;
  readonly #exchanges: Exchanges;

  constructor(options: GatewayOptions, deps: GatewayDeps, exchanges: Exchanges) {
    this.#options = options;
    this.#deps = deps;
    this.#exchanges = exchanges;
  }

  /** Serves one request whose raw target is `target`. Never rejects. */
  async serve(target: string, exchange: Exchange): Promise<void> {
    exchange.about = { route: "objects" };
    try {
      if (exchange.request.method !== "GET") return send(exchange, 405, "method not allowed", { Allow: "GET" });
      const { openObject, clock } = this.#deps;
      if (!openObject) throw new CodedError("not_found", "not found");
      const { rawPath, query } = splitTarget(target);
      const file = await openObject(rawPath, new URLSearchParams(query), exchange.signal);
      using _place = await this.#exchanges.takePlace(exchange);
      const sentBytes = await sendFile(exchange, file, rawPath.slice(rawPath.lastIndexOf("/") + 1), this.#options.idleTimeoutMs, clock);
      if (sentBytes === undefined) send(exchange, 416, "the range starts beyond the end of the object", outsideOf(file.sizeBytes));
      else this.#exchanges.metrics.sentBytes.add(sentBytes);
    } catch (error) {
      this.#fail(error, exchange);
    }
  }

  #fail(error: unknown, exchange: Exchange): void {
    const { response, signal } = exchange;
    if (signal.aborted || response.headersSent) {
      this.#deps.logger[signal.aborted ? "debug" : "error"]("the download of an object was cut off", { error });
      response.destroy();
      return;
    }
    const { status, message, headers } = httpError(error, "");
    if (status === 500) this.#deps.logger.error("an object could not be sent", { error });
    send(exchange, status, message, headers);
  }
}

function send({ response, headers }: Exchange, status: number, message: string, more: Readonly<Record<string, string>>): void {
  response.writeHead(status, { ...headers, "Content-Type": "text/plain; charset=utf-8", ...more });
  response.end(`${message}\n`);
}
