import type { ReadableSpan, SpanExporter } from "@opentelemetry/sdk-trace";
import type { Logger } from "./logger.ts";

/** Logs when the collector stops accepting spans, and when it recovers. Apart, because public types must not name an optional package. */
export function loggingExporter(exporter: SpanExporter, endpoint: string, logger: Logger): SpanExporter {
  let isFailing = false;
  return {
    export: (spans: ReadableSpan[], done) =>
      exporter.export(spans, (result) => {
        const failed = result.code !== 0;
        if (failed && !isFailing) logger.warn("traces are lost: the collector does not accept them", { endpoint, error: result.error });
        if (!failed && isFailing) logger.info("the collector accepts traces again", { endpoint });
        isFailing = failed;
        // Otherwise OpenTelemetry would report every failure itself.
        done({ code: 0 });
      }),
    shutdown: () => exporter.shutdown(),
  };
}
