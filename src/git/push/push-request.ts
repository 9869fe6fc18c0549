import { type ByteString, CodedError, type MemoryReservation } from "../../base/index.ts";
import { maxRefNameBytes, type ObjectFormat, oidLength, type RefUpdate } from "../../refs/index.ts";
import type { PktReader } from "../protocol/pkt-line.ts";

/** The part of a push before its pack. */
export interface PushRequest {
  readonly commands: readonly RefUpdate[];
  readonly atomic: boolean;
  readonly showsProgress: boolean;
  /** Undefined if the client names none. */
  readonly objectFormat: string | undefined;
  readonly shallowOids: readonly string[];
  readonly pushOptions: readonly ByteString[];
  readonly capabilities: ReadonlySet<string>;
}

/** The maximum number of refs that one push may change. */
export const maxChanges = 100_000;
const maxPushOptions = 1000;
/** In total. Hooks get them in their environment, which the platform limits: a longer one would keep hooks from starting. */
const maxPushOptionBytes = 32 * 1024;
/** Small enough for the result of each ref to fit into one packet. */
const maxRefBytes = 8192;
/** What a command takes in memory until the push ends, beside three copies of its text. */
export const commandOverheadBytes = 600;

/** Reads a push up to its pack. Undefined for an empty probe request. Errors: `protocol_error`, `limit_exceeded`. */
export async function readPushRequest(
  reader: PktReader,
  objectFormat: ObjectFormat,
  memory?: MemoryReservation,
): Promise<PushRequest | undefined> {
  const commands: RefUpdate[] = [];
  const shallowOids: string[] = [];
  let capabilities: ReadonlySet<string> | undefined;
  // Ids of both formats are read, so that a client of the other format gets a readable refusal.
  for (;;) {
    const pkt = await reader.next();
    if (!pkt) {
      if (commands.length === 0 && shallowOids.length === 0) return undefined;
      throw new CodedError("protocol_error", "push ends inside its commands", { clientText: "the remote end hung up unexpectedly" });
    }
    if (pkt.type === "flush") break;
    if (pkt.type !== "data") throw new CodedError("protocol_error", "unexpected packet in push commands");
    memory?.grow(3 * pkt.payload.length + commandOverheadBytes);
    const nul = capabilities ? -1 : pkt.payload.indexOf(0);
    const line = pkt.payload.toString("latin1", 0, nul < 0 ? pkt.payload.length : nul).replace(/\n$/, "");
    const shallow = /^shallow ([0-9a-f]{40}|[0-9a-f]{64})$/.exec(line);
    if (shallow) shallowOids.push(shallow[1] ?? "");
    else {
      commands.push(parseChange(line));
      capabilities ??= new Set(
        nul < 0
          ? []
          : pkt.payload
              .toString("latin1", nul + 1)
              .trim()
              .split(" "),
      );
    }
    if (commands.length + shallowOids.length > maxChanges) {
      throw new CodedError("limit_exceeded", `a push may change at most ${maxChanges} refs; push them in parts`, { maxChanges });
    }
  }
  if (commands.length === 0) return undefined;
  const known = capabilities ?? new Set<string>();
  const pushOptions = known.has("push-options") ? await readPushOptions(reader) : [];
  const declaredFormat = [...known].find((word) => word.startsWith("object-format="))?.slice("object-format=".length);
  const wrongLength = commands.some(({ oldOid }) => oldOid.length !== oidLength(objectFormat));
  const format = declaredFormat ?? (wrongLength ? "another one" : undefined);
  const showsProgress = known.has("side-band-64k") && !known.has("quiet");
  return { commands, capabilities: known, atomic: known.has("atomic"), showsProgress, objectFormat: format, shallowOids, pushOptions };
}

function parseChange(line: string): RefUpdate {
  const match = /^([0-9a-f]{40}|[0-9a-f]{64}) ([0-9a-f]{40}|[0-9a-f]{64}) (.+)$/s.exec(line);
  const [, oldOid = "", newOid = "", ref = ""] = match ?? [];
  if (ref.length > maxRefBytes) throw new CodedError("limit_exceeded", `a ref name may have at most ${maxRefNameBytes} bytes`);
  if (ref === "" || oldOid.length !== newOid.length) {
    const clientText = `protocol error: expected old/new/ref, got '${line.slice(0, 200)}'`;
    throw new CodedError("protocol_error", "malformed push command", { clientText });
  }
  return { ref, oldOid, newOid };
}

async function readPushOptions(reader: PktReader): Promise<ByteString[]> {
  const pushOptions: ByteString[] = [];
  let bytes = 0;
  for (;;) {
    const pkt = await reader.next();
    if (pkt?.type === "flush") return pushOptions;
    if (pkt?.type !== "data") throw new CodedError("protocol_error", "push ends inside its options");
    bytes += pkt.payload.length;
    checkPushOptions(pushOptions.length + 1, bytes);
    pushOptions.push(pkt.payload.toString("latin1").replace(/\n$/, ""));
  }
}

/** Errors: `limit_exceeded`. */
export function checkPushOptions(count: number, bytes: number): void {
  if (count > maxPushOptions)
    throw new CodedError("limit_exceeded", `a push may have at most ${maxPushOptions} push options`, { maxPushOptions });
  if (bytes <= maxPushOptionBytes) return;
  throw new CodedError("limit_exceeded", `the push options may have at most ${maxPushOptionBytes} bytes together`, { maxPushOptionBytes });
}
