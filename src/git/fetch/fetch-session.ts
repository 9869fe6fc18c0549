import { encodePkt } from "../protocol/pkt-line.ts";
import { PktScanner } from "../protocol/pkt-scanner.ts";
import { sideBand } from "../protocol/side-band.ts";

/** Bytes examined of each packet. An error message is recognised by its prefix. */
const prefixBytes = 160;
const maxReasonBytes = 1000;

/** Git's messages about faulty requests. Any other message may come from damaged files, or from a lack of memory or disk space. */
const clientErrorPattern = new RegExp(
  [
    "no commits selected for shallow requests",
    "deepen",
    "invalid shallow (line|object)",
    "filter-spec",
    "filtering capability not negotiated",
    "filters? .*(not supported|support has been dropped|allows max depth)",
    "expected '?(tree:|something after combine:)",
    "unable to access sparse blob",
    "not our ref",
    "protocol error",
    "unexpected line",
    "unknown (capability|ref)",
    "expected (SHA1|flush)",
    "invalid command",
    "no command requested",
    "requested after already requesting",
    "mismatched object format",
  ].join("|"),
);

/** Tracks the request and response of one fetch, to know how an error can be sent. */
export class FetchSession {
  readonly #version: 0 | 1 | 2;
  readonly #request: PktScanner;
  readonly #response: PktScanner;
  #responseBytes = 0;
  #deepens = false;
  #onlyShallow = true;
  /** Whether the pack has begun: its packets start with a band number. */
  #inPack = false;
  #last: "error" | "other" = "other";
  #sawClientError = false;

  constructor(version: 0 | 1 | 2) {
    this.#version = version;
    this.#request = new PktScanner({ prefixBytes }, (prefix) => {
      if (prefix.startsWith("deepen")) this.#deepens = true;
    });
    this.#response = new PktScanner({ prefixBytes }, (prefix) => this.#onResponsePacket(prefix));
  }

  onRequest(chunk: Uint8Array): void {
    this.#request.push(chunk);
  }

  onResponse(chunk: Uint8Array): void {
    this.#responseBytes += chunk.length;
    this.#response.push(chunk);
  }

  get hasResponse(): boolean {
    return this.#responseBytes > 0;
  }

  /** Before version 2, a client that asked for a depth leaves after the shallow lines. Git exits with an error then. */
  get clientLeftEarly(): boolean {
    return this.#version < 2 && this.hasResponse && this.#deepens && this.#onlyShallow && this.#response.atPacketBoundary;
  }

  /** Whether git failed because of the request. `fatalText` is git's last message. */
  isClientError(fatalText: string): boolean {
    return this.#sawClientError || clientErrorPattern.test(fatalText);
  }

  /**
   * The packets that send `reason` to the client and end the response. Empty if git has already sent its reason. Undefined if the client
   * would parse a message as pack data.
   */
  errorPackets(reason: string): Iterable<Uint8Array> | undefined {
    if (!this.#response.atPacketBoundary) return undefined;
    if (this.#last === "error") return [];
    const text = reason.slice(0, maxReasonBytes);
    if (this.#inPack) return sideBand(3, text);
    // Before version 2, the response does not show whether the client expects a pack or a packet next.
    return this.#version === 2 || this.#onlyShallow ? [encodePkt(`ERR ${text}`)] : undefined;
  }

  #onResponsePacket(prefix: string): void {
    const isBand = prefix !== "" && prefix < "\x04";
    if (this.#version === 2 ? prefix === "packfile\n" : isBand) this.#inPack = true;
    const isError = this.#inPack ? prefix.startsWith("\x03") : prefix.startsWith("ERR ");
    this.#last = isError ? "error" : "other";
    if (this.#inPack && prefix.startsWith("\x02") && clientErrorPattern.test(prefix)) this.#sawClientError = true;
    if (!/^(un)?shallow /.test(prefix)) this.#onlyShallow = false;
  }
}
