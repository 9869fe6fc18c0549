import protobuf from "protobufjs";
import type { UnknownFields } from "./generation.ts";

/** The fields of a message by number: a nested message's fields, or "value" for anything else. */
interface MessageFields {
  readonly [number: number]: MessageFields | "value";
}

const artifact: MessageFields = { 1: "value", 2: "value" };
const pack: MessageFields = { 1: artifact, 2: artifact, 3: artifact, 4: artifact, 5: "value" };
const pair: MessageFields = { 1: "value", 2: "value" };
const generation: MessageFields = {
  ...Object.fromEntries(Array.from({ length: 31 }, (_, i) => [i + 1, "value"])),
  14: artifact,
  16: pack,
  17: pair,
  21: pair,
  25: artifact,
  27: pair,
  30: pair,
};

/** The fields of an encoded `Generation` that this version does not know. Throws the library's error on bytes that are not a message. */
export function findUnknownFields(bytes: Uint8Array): UnknownFields | undefined {
  const reader = protobuf.Reader.create(bytes);
  const unknown: Uint8Array[] = [];
  let copyable = true;
  while (reader.pos < bytes.length) {
    const start = reader.pos;
    const field = skipField(reader, generation);
    if (field === "unknown") unknown.push(bytes.subarray(start, reader.pos));
    else if (field === "unknown inside") copyable = false;
  }
  return unknown.length === 0 && copyable ? undefined : { bytes: Uint8Array.from(Buffer.concat(unknown)), copyable };
}

/** Skips one field and returns whether it, or a nested field, is unknown. */
function skipField(reader: protobuf.Reader, fields: MessageFields): "known" | "unknown" | "unknown inside" {
  const tag = reader.uint32();
  const field = fields[tag >>> 3];
  if (field === undefined || field === "value") {
    reader.skipType(tag & 7);
    return field === undefined ? "unknown" : "known";
  }
  let found: "known" | "unknown inside" = "known";
  for (const end = reader.uint32() + reader.pos; reader.pos < end; ) if (skipField(reader, field) !== "known") found = "unknown inside";
  return found;
}
