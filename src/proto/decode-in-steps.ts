import protobuf from "protobufjs";
import type { Steps } from "../base/index.ts";

/** Decodes a whole message of a type. */
type Decode = (type: protobuf.Type, bytes: Uint8Array) => object;

/** At most 4,096 fields, which take about a millisecond. */
const pieceBytes = 8 * 1024;

/**
 * Returns what `decode` does, but pauses between the parts of a long message: it decodes repeated fields in pieces, and long nested
 * messages in the same way. `countFields` must have accepted the bytes.
 */
export function* decodeInSteps(type: protobuf.Type, bytes: Uint8Array, decode: Decode): Steps<object> {
  if (bytes.length <= pieceBytes) return decode(type, bytes);
  const lists = new Map<string, unknown[]>();
  const listOf = (name: string) => lists.get(name) ?? (lists.set(name, []).get(name) as unknown[]);
  /** The last occurrence of each singular field, which is the one that counts. */
  const singular = new Map<string, Occurrence>();
  const mapEntries: Uint8Array[] = [];
  for (const run of runsOf(type, bytes)) {
    const { field, start, end } = run;
    yield 1 + Math.min(end - start, pieceBytes) / 16;
    if (!field) continue;
    if (field.map) mapEntries.push(bytes.subarray(start, end));
    else if (!field.repeated) singular.set(field.name, run);
    else if (isLongMessage(run)) listOf(field.name).push(yield* decodeNested(run));
    else {
      const list = listOf(field.name);
      for (const item of (decode(type, bytes.subarray(start, end)) as Record<string, unknown[]>)[field.name] ?? []) list.push(item);
    }
  }
  // An empty message stands in for a long one, so that the library still selects the member of a oneof.
  const encoded = (run: Occurrence) => (isLongMessage(run) ? emptyMessage(run.field) : bytes.subarray(run.start, run.end));
  const parts = [...Array.from(singular.values(), encoded), ...mapEntries];
  const message = decode(type, parts.length === 1 ? (parts[0] as Uint8Array) : Buffer.concat(parts)) as Record<string, unknown>;
  for (const [name, run] of singular) if (isLongMessage(run) && message[name]) message[name] = yield* decodeNested(run);
  return Object.assign(message, Object.fromEntries(lists));

  function decodeNested({ field, start, end }: LongMessage): Steps<object> {
    const reader = protobuf.Reader.create(bytes.subarray(start, end));
    reader.uint32();
    return decodeInSteps(field.resolvedType as protobuf.Type, reader.bytes(), decode);
  }
}

/** One encoded field with its tag, or several adjacent items of a repeated one. */
interface Occurrence {
  /** Undefined if the type does not know it. */
  readonly field: protobuf.Field | undefined;
  readonly start: number;
  readonly end: number;
}

interface LongMessage extends Occurrence {
  readonly field: protobuf.Field;
}

function isLongMessage(run: Occurrence): run is LongMessage {
  return run.end - run.start > pieceBytes && run.field?.resolvedType instanceof protobuf.Type;
}

/** Only a single field makes a run longer than a piece. */
function* runsOf(type: protobuf.Type, bytes: Uint8Array): Generator<Occurrence> {
  const reader = protobuf.Reader.create(bytes);
  let run: Occurrence | undefined;
  while (reader.pos < reader.len) {
    const start = reader.pos;
    const tag = reader.uint32();
    reader.skipType(tag & 7);
    const field = type.fieldsById[tag >>> 3];
    if (run && run.field === field && field?.repeated && reader.pos - run.start <= pieceBytes) run = { ...run, end: reader.pos };
    else {
      if (run) yield run;
      run = { field, start, end: reader.pos };
    }
  }
  if (run) yield run;
}

function emptyMessage({ id }: protobuf.Field): Uint8Array {
  return protobuf.Writer.create()
    .uint32((id << 3) | 2)
    .uint32(0)
    .finish();
}
