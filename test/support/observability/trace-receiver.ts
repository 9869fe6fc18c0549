import { once } from "node:events";
import { createServer, type IncomingMessage, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";

interface SentSpan {
  readonly traceId: string;
  readonly spanId: string;
  readonly parentSpanId?: string;
  readonly name: string;
  readonly attributes: readonly { readonly key: string; readonly value: Readonly<Record<string, unknown>> }[];
}

/** A span as a node has sent it. */
export interface ReceivedSpan extends Omit<SentSpan, "attributes"> {
  readonly node: string;
  readonly attributes: Readonly<Record<string, unknown>>;
}

/** Takes spans over OpenTelemetry's protocol, as JSON over HTTP. */
export class TraceReceiver implements AsyncDisposable {
  readonly spans: ReceivedSpan[] = [];
  readonly #server = createServer((request, response) => void this.#answer(request, response));

  static async start(): Promise<TraceReceiver> {
    const receiver = new TraceReceiver();
    receiver.#server.listen(0, "127.0.0.1");
    await once(receiver.#server, "listening");
    return receiver;
  }

  get url(): string {
    return `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}`;
  }

  /** The spans of the trace that has a span for which `wantsData` holds. Empty if there is none yet. */
  traceWith(isWanted: (span: ReceivedSpan) => boolean): readonly ReceivedSpan[] {
    const found = this.spans.find(isWanted);
    return this.spans.filter(({ traceId }) => traceId === found?.traceId);
  }

  async #answer(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const chunks: Buffer[] = [];
    for await (const chunk of request) chunks.push(chunk as Buffer);
    this.#take(JSON.parse(Buffer.concat(chunks).toString()));
    response.writeHead(200, { "Content-Type": "application/json" }).end("{}");
  }

  #take({ resourceSpans }: { readonly resourceSpans: readonly ResourceSpans[] }): void {
    for (const { resource, scopeSpans } of resourceSpans) {
      const node = String(valuesOf(resource.attributes)["service.instance.id"]);
      for (const span of scopeSpans.flatMap(({ spans }) => spans))
        this.spans.push({ ...span, node, attributes: valuesOf(span.attributes) });
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#server.close();
    this.#server.closeAllConnections();
    await once(this.#server, "close");
  }
}

interface ResourceSpans {
  readonly resource: Pick<SentSpan, "attributes">;
  readonly scopeSpans: readonly { readonly spans: readonly SentSpan[] }[];
}

function valuesOf(attributes: SentSpan["attributes"]): Readonly<Record<string, unknown>> {
  return Object.fromEntries(attributes.map(({ key, value }) => [key, Object.values(value)[0]]));
}
