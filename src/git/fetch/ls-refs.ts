import { type ByteString, CodedError, type MemoryReservation } from "../../base/index.ts";
import type { RefEntry, RefSnapshot } from "../../refs/index.ts";
import { joinPackets } from "../protocol/join-packets.ts";
import { cachedListing, cacheListing } from "../protocol/listing-cache.ts";
import { encodePktString, type PktReader } from "../protocol/pkt-line.ts";

/** A client that sends more prefixes, or more bytes of them, gets all refs, as from git itself. The protocol has clients filter the response. */
const maxPrefixes = 65_536;
const maxPrefixBytes = 4 * 1024 ** 2;
/** Git sends six prefixes for each refspec. */
const maxLines = 1_000_000;
/** What a prefix takes in memory beside its bytes. */
const prefixOverheadBytes = 64;

interface LsRefsRequest {
  readonly peel: boolean;
  readonly symrefs: boolean;
  readonly unborn: boolean;
  /** All refs are listed if this is empty. */
  readonly prefixes: readonly ByteString[];
}

/** Serves `ls-refs` of protocol version 2. `reader` has read the `command=` packet. Errors: `protocol_error` with `clientText`, `limit_exceeded`. */
export async function lsRefs(view: RefSnapshot, reader: PktReader, memory?: MemoryReservation): Promise<Uint8Array> {
  const request = await readRequest(view, reader, memory);
  const key = JSON.stringify(["ls-refs", view.head, request]);
  const [cached] = cachedListing(view.refs, key) ?? [];
  if (cached) return cached;
  const response = await joinPackets(listing(view, request));
  if (key.length < 4096) cacheListing(view.refs, key, [response]);
  return response;
}

async function readRequest(view: RefSnapshot, reader: PktReader, memory: MemoryReservation | undefined): Promise<LsRefsRequest> {
  const request = { peel: false, symrefs: false, unborn: false, prefixes: [] as ByteString[] };
  let inArguments = false;
  let tooMany = false;
  let prefixBytes = 0;
  for (let lines = 0; ; lines++) {
    if (lines > maxLines) throw new CodedError("limit_exceeded", `an ls-refs request may have at most ${maxLines} lines`);
    const pkt = await reader.next();
    if (!pkt || pkt.type === "response-end") throw new CodedError("protocol_error", "expected flush after ls-refs arguments");
    if (pkt.type === "flush") return tooMany ? { ...request, prefixes: [] } : { ...request, prefixes: disjoint(request.prefixes) };
    if (pkt.type === "delim") {
      inArguments = true;
      continue;
    }
    const line = pkt.payload.toString("latin1").replace(/\n$/, "");
    if (!inArguments) checkCapability(view, line);
    else if (line === "peel" || line === "symrefs" || line === "unborn") request[line] = true;
    else if (line.startsWith("ref-prefix ")) {
      prefixBytes += line.length;
      tooMany ||= request.prefixes.length === maxPrefixes || prefixBytes > maxPrefixBytes;
      if (tooMany) continue;
      memory?.grow(line.length + prefixOverheadBytes);
      request.prefixes.push(line.slice("ref-prefix ".length));
    } else throw new CodedError("protocol_error", "unexpected line in ls-refs", { clientText: `unexpected line: '${line}'` });
  }
}

function checkCapability(view: RefSnapshot, line: string): void {
  const format = line.startsWith("object-format=") ? line.slice("object-format=".length) : view.objectFormat;
  if (format === view.objectFormat) return;
  const clientText = `mismatched object format: server ${view.objectFormat}; client ${format}`;
  throw new CodedError("protocol_error", "mismatched object format", { clientText });
}

/** Sorts the prefixes and drops those that another prefix covers, so that each ref is listed once and in order. */
function disjoint(prefixes: readonly ByteString[]): ByteString[] {
  const kept: ByteString[] = [];
  for (const prefix of [...prefixes].sort()) {
    const last = kept.at(-1);
    if (last === undefined || !prefix.startsWith(last)) kept.push(prefix);
  }
  return kept;
}

function* listing(view: RefSnapshot, request: LsRefsRequest): Generator<string> {
  const prefixes = request.prefixes.length === 0 ? [""] : request.prefixes;
  if (prefixes.some((prefix) => "HEAD".startsWith(prefix))) {
    const head = view.refs.get(view.head);
    // A detached HEAD names an object and no ref.
    const target = request.symrefs && view.head !== "HEAD" ? ` symref-target:${view.head}` : "";
    if (head) yield encodePktString(`${head.oid} HEAD${target}${peeledText(head, request)}\n`);
    else if (request.unborn && request.symrefs) yield encodePktString(`unborn HEAD${target}\n`);
  }
  for (const prefix of prefixes) {
    // A lookup counts as work even if it finds nothing.
    yield "";
    for (const ref of view.refs.withPrefix(prefix)) {
      const symbolic = request.symrefs ? view.symbolicRefs.get(ref.name) : undefined;
      const target = symbolic === undefined ? "" : ` symref-target:${symbolic}`;
      yield encodePktString(`${ref.oid} ${ref.name}${target}${peeledText(ref, request)}\n`);
    }
  }
  yield "0000";
}

function peeledText(ref: RefEntry, request: LsRefsRequest): string {
  return request.peel && ref.peeled ? ` peeled:${ref.peeled}` : "";
}
