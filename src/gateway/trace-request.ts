import type { Tracer } from "../observability/index.ts";
import type { Exchange } from "./exchanges.ts";
import { traceInUrl } from "./repository-url.ts";

/** Runs `serve` for a request, in the trace of the node that redirected it here, in that of its client, or in a new one. */
export async function traceRequest(tracer: Tracer, target: string, exchange: Exchange, serve: () => Promise<void>): Promise<void> {
  const { method = "", headers } = exchange.request;
  const given = headers["traceparent"];
  const traceparent = traceInUrl(target) ?? (typeof given === "string" ? given : undefined);
  await tracer.serve({ name: method, traceparent }, async (span) => {
    await serve();
    const { about, response } = exchange;
    const status = response.writableEnded ? (exchange.failedWith ?? response.statusCode) : 0;
    span.rename(`${method} ${about.route}`);
    span.set({ "gitaly.repository": about.relativePath, "http.response.status_code": status });
    // Status 0 was cut off. That is how people leave a page that waits for news.
    if ((status === 0 && about.route !== "news") || status >= 500) span.end(status);
  });
}
