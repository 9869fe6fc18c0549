import { CodedError, MemoryBudget, type MemoryReservation } from "../../base/index.ts";
import { type ObjectFormat, oidLength } from "../../refs/index.ts";
import { delimPkt, encodePkt, flushPkt, type Pkt, PktReader } from "../protocol/pkt-line.ts";
import { untilAborted } from "../protocol/until-aborted.ts";

/** A full clone by a client that supports packfile URIs. */
export interface CloneRequest {
  readonly wants: ReadonlySet<string>;
  /** The URI protocols that the client accepts, for example "https". */
  readonly protocols: ReadonlySet<string>;
}

/** A request of protocol version 2 whose start was read. Disposing closes its source. */
export interface OpenedRequest extends Disposable {
  /** Undefined for any other request, including shallow and partial clones. */
  readonly clone: CloneRequest | undefined;
  /** The request without its `packfile-uris` line, which upload-pack would reject because it did not advertise it. Can be read once. */
  readonly body: AsyncIterable<Uint8Array>;
}

/** Longer requests are left to git. A clone of 300,000 refs fits. */
const maxStartBytes = 16 * 1024 * 1024;
/** A shorter packet counts as one of this size. */
const minPacketBytes = 48;
/** What a packet takes in memory beside three copies of its bytes. */
const packetOverheadBytes = 150;
const maxProtocols = 16;
const protocolsArgument = "packfile-uris ";
const harmlessLine = /^(command=fetch|agent=.*|session-id=.*|thin-pack|no-progress|include-tag|ofs-delta)$/;

/** Finds out whether a request is a clone that can use packs from elsewhere. Errors: `protocol_error`, and those of `source` and of the budget. */
export async function openRequest(
  source: AsyncIterable<Uint8Array>,
  format: ObjectFormat,
  signal: AbortSignal,
  budget = new MemoryBudget(),
): Promise<OpenedRequest> {
  // The upload-pack path limits the size.
  const reader = new PktReader({ maxBytes: Number.MAX_SAFE_INTEGER }, untilAborted(source, signal));
  const memory = budget.reserve();
  const close = () => {
    memory[Symbol.dispose]();
    reader.close();
  };
  try {
    const { held, clone } = await readStart(reader, format, memory);
    return { clone, body: concatBody(held, reader, memory), [Symbol.dispose]: close };
  } catch (error) {
    close();
    throw error;
  }
}

async function readStart(
  reader: PktReader,
  format: ObjectFormat,
  memory: MemoryReservation,
): Promise<{ held: Uint8Array[]; clone: CloneRequest | undefined }> {
  const held: Uint8Array[] = [];
  const wants = new Set<string>();
  const protocols = new Set<string>();
  let [readBytes, isDone, isPlain] = [0, false, true];
  for (;;) {
    const pkt = await reader.next();
    if (!pkt) return { held, clone: undefined };
    if (pkt.type === "response-end") throw new CodedError("protocol_error", "a request has no such packet");
    const line = pkt.type === "data" ? pkt.payload.toString("latin1").replace(/\n$/, "") : "";
    const bytes = encoded(pkt);
    readBytes += Math.max(bytes.length, minPacketBytes);
    memory.grow(3 * bytes.length + packetOverheadBytes);
    const namesProtocols = line.startsWith(protocolsArgument);
    if (namesProtocols) for (const protocol of line.slice(protocolsArgument.length).split(",", maxProtocols)) protocols.add(protocol);
    else held.push(bytes);
    // Git's client names the protocols before the objects, so none are left in the rest of a long request.
    if (readBytes > maxStartBytes) return { held, clone: undefined };
    if (namesProtocols) continue;
    if (held.length === 1 && line !== "command=fetch") return { held, clone: undefined };
    if (pkt.type === "flush") {
      const isClone = isPlain && isDone && wants.size > 0 && protocols.size > 0;
      return { held, clone: isClone ? { wants, protocols } : undefined };
    }
    const want = /^want ([0-9a-f]+)$/.exec(line)?.[1];
    if (want?.length === oidLength(format)) wants.add(want);
    else if (line === "done") isDone = true;
    else isPlain &&= pkt.type === "delim" || line === `object-format=${format}` || harmlessLine.test(line);
  }
}

async function* concatBody(held: Uint8Array[], reader: PktReader, memory: MemoryReservation): AsyncGenerator<Uint8Array, void, undefined> {
  const packets = held.length;
  const start = Buffer.concat(held.splice(0));
  // A slow client may read the response for hours.
  memory.shrink(start.length + packets * packetOverheadBytes);
  yield start;
  yield* reader.rest();
}

function encoded(pkt: Pkt): Uint8Array {
  if (pkt.type === "data") return encodePkt(pkt.payload);
  return pkt.type === "delim" ? delimPkt : flushPkt;
}
