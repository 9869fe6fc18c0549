import { AsyncLocalStorage } from "node:async_hooks";
import type { Span as ApiSpan, Context, SpanOptions } from "@opentelemetry/api";
import { type Clock, CodedError, type Random, randomHex } from "../base/index.ts";
import type { Logger } from "./logger.ts";
import { loggingExporter } from "./logging-exporter.ts";
import type { Span, SpanFields, TracedCall, Tracer } from "./tracer.ts";

export interface TracingOptions {
  /** The base URL of an OTLP/HTTP collector. */
  readonly endpoint: string;
  /** The fraction of new traces that is sampled, from 0 to 1. */
  readonly sampleRatio: number;
}

export interface TracingDeps {
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
}

const maxValueLength = 256;
/** Maximum number of spans queued for export. Further ones are dropped. */
const maxQueuedSpans = 4096;
/** How long closing waits for the last spans to be exported. */
const closeTimeoutMs = 2000;
const traceparentPattern = /^00-([0-9a-f]{32})-([0-9a-f]{16})-([0-9a-f]{2})$/;

/**
 * Exports the traces of `node` in the background. Loads the OpenTelemetry packages, which a node without tracing does not need. Errors:
 * `bad_config` if they are missing.
 */
export async function openTracer(node: string, options: TracingOptions, deps: TracingDeps): Promise<Tracer & AsyncDisposable> {
  const packages = await loadPackages();
  return new OpenTelemetryTracer(node, options, { ...deps, packages });
}

async function loadPackages() {
  try {
    return {
      api: await import("@opentelemetry/api"),
      sdk: await import("@opentelemetry/sdk-trace"),
      ...(await import("@opentelemetry/resources")),
      ...(await import("@opentelemetry/exporter-trace-otlp-http")),
    };
  } catch (cause) {
    throw new CodedError("bad_config", "tracing needs the npm packages of OpenTelemetry", { key: "tracing.endpoint" }, { cause });
  }
}

type Packages = Awaited<ReturnType<typeof loadPackages>>;

class OpenTelemetryTracer implements Tracer, AsyncDisposable {
  readonly #clock: Clock;
  readonly #packages: Packages;
  readonly #provider: InstanceType<Packages["sdk"]["TracerProvider"]>;
  readonly #tracer: ReturnType<InstanceType<Packages["sdk"]["TracerProvider"]>["getTracer"]>;
  readonly #current = new AsyncLocalStorage<ApiSpan>();
  /** The id of the trace that is being started. */
  #traceId: string | undefined;

  constructor(node: string, { endpoint, sampleRatio }: TracingOptions, deps: TracingDeps & { readonly packages: Packages }) {
    const { clock, random, packages } = deps;
    const { sdk } = packages;
    this.#clock = clock;
    this.#packages = packages;
    const exporter = new packages.OTLPTraceExporter({ url: `${endpoint.replace(/\/+$/, "")}/v1/traces` });
    this.#provider = new sdk.TracerProvider({
      resource: packages.resourceFromAttributes({ "service.name": "gitaly", "service.instance.id": node }),
      sampler: new sdk.ParentBasedSampler({ root: new sdk.TraceIdRatioBasedSampler(sampleRatio) }),
      idGenerator: {
        generateTraceId: () => this.#traceId ?? randomHex(random, 16),
        generateSpanId: () => randomHex(random, 8),
      },
      spanLimits: { attributeValueLengthLimit: maxValueLength },
      spanProcessors: [
        new sdk.BatchSpanProcessor({ exporter: loggingExporter(exporter, endpoint, deps.logger), maxQueueSize: maxQueuedSpans }),
      ],
    });
    this.#tracer = this.#provider.getTracer("gitaly");
  }

  async serve<T>({ name, fields, traceparent, traceId }: TracedCall, work: (span: Span) => Promise<T>): Promise<T> {
    const { ROOT_CONTEXT, SpanKind, trace } = this.#packages.api;
    const [, parentTrace, spanId = "", flags = ""] = traceparentPattern.exec(traceparent ?? "") ?? [];
    const from = { traceId: parentTrace ?? "", spanId, traceFlags: Number.parseInt(flags, 16), isRemote: true };
    const context = parentTrace === undefined ? ROOT_CONTEXT : trace.setSpanContext(ROOT_CONTEXT, from);
    this.#traceId = traceId !== undefined && /^(?!0+$)[0-9a-f]{32}$/.test(traceId) ? traceId : undefined;
    const span = this.#start(name, { kind: SpanKind.SERVER, attributes: { ...fields } }, context);
    this.#traceId = undefined;
    return await this.#within(span, work);
  }

  async step<T>(name: string, fields: SpanFields, work: () => Promise<T>): Promise<T> {
    const span = this.#child(name, fields);
    return span ? await this.#within(span, work) : await work();
  }

  begin(name: string, fields?: SpanFields): Span | undefined {
    const span = this.#child(name, fields);
    return span && new RecordedSpan(span, this.#packages);
  }

  get traceparent(): string | undefined {
    const span = this.#current.getStore();
    if (!span) return undefined;
    const { traceId, spanId, traceFlags } = span.spanContext();
    return `00-${traceId}-${spanId}-${traceFlags.toString(16).padStart(2, "0")}`;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    const stop = new AbortController();
    const closed = this.#provider.shutdown().catch(() => {});
    await Promise.race([closed, this.#clock.sleep(closeTimeoutMs, stop.signal).catch(() => {})]);
    stop.abort();
    this.#current.disable();
  }

  /** Undefined if the current span has ended: work that outlives it no longer belongs to the call. */
  #child(name: string, fields?: SpanFields): ApiSpan | undefined {
    const parent = this.#current.getStore();
    if (!parent?.isRecording()) return undefined;
    const { ROOT_CONTEXT, trace } = this.#packages.api;
    return this.#start(name, { attributes: { ...fields } }, trace.setSpan(ROOT_CONTEXT, parent));
  }

  #start(name: string, options: SpanOptions, context: Context): ApiSpan {
    return this.#tracer.startSpan(name, options, context);
  }

  async #within<T>(span: ApiSpan, work: (span: Span) => Promise<T>): Promise<T> {
    const recorded = new RecordedSpan(span, this.#packages);
    try {
      const result = await this.#current.run(span, work, recorded);
      recorded.end();
      return result;
    } catch (error) {
      recorded.end(error);
      throw error;
    }
  }
}

class RecordedSpan implements Span {
  readonly #span: ApiSpan;
  readonly #packages: Packages;
  #ended = false;

  constructor(span: ApiSpan, packages: Packages) {
    this.#span = span;
    this.#packages = packages;
  }

  rename(name: string): void {
    this.#span.updateName(name);
  }

  set(fields: SpanFields): void {
    this.#span.setAttributes({ ...fields });
  }

  end(error?: unknown): void {
    if (this.#ended) return;
    this.#ended = true;
    if (error !== undefined) {
      // The message is omitted, since it may contain text from a hook or a client.
      this.#span.setAttribute("error.type", kindOf(error));
      this.#span.setStatus({ code: this.#packages.api.SpanStatusCode.ERROR });
    }
    this.#span.end();
  }
}

function kindOf(error: unknown): string {
  if (CodedError.is(error)) return error.code;
  if (error instanceof Error) return error.name;
  // An HTTP status code.
  return typeof error === "number" ? String(error) : "unknown";
}
