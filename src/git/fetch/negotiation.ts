import { boundedChunks } from "../protocol/join-packets.ts";
import { PktScanner } from "../protocol/pkt-scanner.ts";

/** What a client sent in a fetch before its "done". */
export interface NegotiationStatistics {
  /** The bytes in all packets. */
  readonly payloadBytes: number;
  readonly packets: number;
  /** The client's capabilities, in protocol versions 0 and 1. */
  readonly capabilities: readonly string[];
  readonly wants: number;
  readonly haves: number;
  readonly shallows: number;
  /** The last deepen line, for example "deepen 1"; "" if there is none. */
  readonly deepen: string;
  /** The filter of a partial clone, for example "blob:none"; "" if there is none. */
  readonly filter: string;
}

const prefixBytes = 1024;

/** Collects statistics on the client's side of a fetch negotiation. */
export class Negotiation {
  readonly #scanner = new PktScanner({ prefixBytes, onMarker: () => this.#count(0) }, (line, bytes) => this.#onPacket(line, bytes));
  readonly #counts = { payloadBytes: 0, packets: 0, wants: 0, haves: 0, shallows: 0, deepen: "", filter: "" };
  #capabilities: readonly string[] = [];
  #isDone = false;

  /** Whether the client has sent "done". */
  get isDone(): boolean {
    return this.#isDone;
  }

  get statistics(): NegotiationStatistics {
    return { ...this.#counts, capabilities: this.#capabilities };
  }

  /** Passes the stream through and counts its packets. */
  async *observe(stream: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array, void, undefined> {
    for await (const chunk of boundedChunks(stream)) {
      if (!this.#isDone) this.#scanner.push(chunk);
      yield chunk;
    }
  }

  #count(payloadBytes: number): void {
    if (this.#isDone) return;
    this.#counts.packets++;
    this.#counts.payloadBytes += payloadBytes;
  }

  #onPacket(text: string, payloadBytes: number): void {
    if (this.#isDone) return;
    const line = text.replace(/\n$/, "");
    const bytes = payloadBytes - (text.length - line.length);
    const [word, value = "", ...rest] = line.split(" ");
    if (word === "done") {
      this.#isDone = true;
      this.#counts.payloadBytes += bytes;
      return;
    }
    this.#count(bytes);
    if (word === "want") {
      this.#counts.wants++;
      if (rest.length > 0) this.#capabilities = rest;
    } else if (word === "have") this.#counts.haves++;
    else if (word === "shallow") this.#counts.shallows++;
    else if (word === "filter") this.#counts.filter = value;
    else if (word?.startsWith("deepen") && value !== "") this.#counts.deepen = line;
  }
}
