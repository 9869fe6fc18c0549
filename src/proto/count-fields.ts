import protobuf from "protobufjs";
import type { Steps } from "../base/index.ts";

const lengthDelimited = 2;
/** So many fields take as long as 16 ordinary items. */
const fieldsPerStep = 256;
const maxDepth = 32;

/**
 * Counts the fields of an encoded message without decoding it: each item of a repeated field, also in nested messages. Stops above `max`.
 * Throws the library's error if the bytes are no message.
 */
export function* countFields(type: protobuf.Type, bytes: Uint8Array, max: number): Steps<number> {
  const reader = protobuf.Reader.create(bytes);
  let count = 0;
  function* countUpTo(end: number, { fieldsById }: protobuf.Type, depth: number): Steps<void> {
    if (depth > maxDepth) throw new RangeError("messages are nested too deeply");
    while (reader.pos < end && ++count <= max) {
      if (count % fieldsPerStep === 0) yield 16;
      const tag = reader.uint32();
      const field = fieldsById[tag >>> 3];
      const isDelimited = (tag & 7) === lengthDelimited;
      const isMessage = field?.resolvedType instanceof protobuf.Type && !field.map;
      const hasLength = field && (field.map || isMessage || field.type === "string" || field.type === "bytes");
      // The library would read such a field by its declared type, and so find other fields after it than this count.
      if (field && (hasLength ? !isDelimited : (tag & 7) !== wireTypeOf(field) && !(isDelimited && field.repeated))) {
        throw new TypeError(`field ${field.name} has the wrong wire type`);
      }
      const start = reader.pos;
      if (isMessage) yield* countUpTo(reader.uint32() + reader.pos, field.resolvedType as protobuf.Type, depth + 1);
      else reader.skipType(tag & 7);
      // Packed numbers can be as short as one byte.
      if (field && isDelimited && !hasLength) count += reader.pos - start;
    }
  }
  yield* countUpTo(reader.len, type, 0);
  return count;
}

/** Of a field with a number. Enums are varints. */
function wireTypeOf({ type }: protobuf.Field): number {
  return (protobuf.types.basic as Readonly<Record<string, number>>)[type] ?? 0;
}
