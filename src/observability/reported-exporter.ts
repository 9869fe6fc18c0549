import type { ReadableSpan, SpanExporter } from "@opentelemetry/sdk-trace";
import type { Logger } from "./logger.ts";

/** Logs when the receiver stops taking spans, and when it takes them again. */
export function reportedExporter(exporter: SpanExporter, endpoint: string, logger: Logger): SpanExporter {
  let isLost = false;
  return {
    export: (spans: ReadableSpan[], done) =>
      exporter.export(spans, (result) => {
        const failed = result.code !== 0;
        if (failed && !isLost) logger.warn("traces are lost: the collector does not accept them", { endpoint, error: result.error });
        if (!failed && isLost) logger.info("the collector accepts traces again", { endpoint });
        isLost = failed;
        // OpenTelemetry would report each failure on its own.
        done({ code: 0 });
      }),
    shutdown: () => exporter.shutdown(),
  };
}
