import type { Tracer } from "../../observability/index.ts";
import type { Exchange } from "./exchanges.ts";
import { traceInUrl } from "./repository-url.ts";

/** Runs `serve` for a request, in the trace of the node that redirected it here, in that of its client, or in a new one. */
export async function traceRequest(tracer: Tracer, target: string, exchange: Exchange, serve: () => Promise<void>): Promise<void> {
  const { method = "", headers } = exchange.request;
  const header = headers["traceparent"];
  const traceparent = traceInUrl(target) ?? (typeof header === "string" ? header : undefined);
  await tracer.serve({ name: method, traceparent }, async (span) => {
    await serve();
    const { labels, response } = exchange;
    const status = response.writableEnded ? (exchange.errorStatus ?? response.statusCode) : 0;
    span.rename(`${method} ${labels.route}`);
    span.set({ "gitaly.repository": labels.relativePath, "http.response.status_code": status });
    // Status 0 means aborted, which is the normal end of an event stream.
    if ((status === 0 && labels.route !== "news") || status >= 500) span.end(status);
  });
}
