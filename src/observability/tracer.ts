/** A span's attributes. Never a secret. */
export type SpanFields = Readonly<Record<string, string | number | boolean | undefined>>;

/** A timed unit of work within a call. */
export interface Span {
  rename(name: string): void;
  set(fields: SpanFields): void;
  /** Ends the span. `error` is the cause of a failure: the thrown value or an HTTP status code. Further calls do nothing. */
  end(error?: unknown): void;
}

/** An incoming call. */
export interface TracedCall {
  readonly name: string;
  readonly fields?: SpanFields;
  /** The call's W3C `traceparent` header. A missing or invalid one starts a new trace. */
  readonly traceparent?: string | undefined;
  /** The id of a new trace, so that all nodes that get the call choose the same one. Ignored unless it has 32 hexadecimal digits. */
  readonly traceId?: string | undefined;
}

/** Traces calls within and across nodes. Components get no tracer while tracing is disabled. */
export interface Tracer {
  /** Runs an incoming call in a server span. */
  serve<T>(call: TracedCall, work: (span: Span) => Promise<T>): Promise<T>;
  /** Runs `work` in a child span of the current call. Spans started inside it are its children. */
  step<T>(name: string, fields: SpanFields, work: () => Promise<T>): Promise<T>;
  /** Starts a leaf span. Undefined if there is no current call, or if it is not sampled. */
  begin(name: string, fields?: SpanFields): Span | undefined;
  /** The `traceparent` header to propagate to other nodes. Undefined if there is no current call. */
  readonly traceparent: string | undefined;
}
