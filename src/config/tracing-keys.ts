import { key } from "./key-spec.ts";
import { httpUrl, numberFrom } from "./values.ts";

/** The keys of `[tracing]`. */
export const tracingKeys = {
  "tracing.endpoint": key("url", httpUrl, "OTLP/HTTP endpoint for traces, such as `http://localhost:4318`.", undefined, {
    unset: "no traces",
  }),
  "tracing.sample_ratio": key(
    "number",
    numberFrom(0, 1),
    "Share of traces that are sampled, unless the caller's `traceparent` decides.",
    1,
  ),
} as const;
