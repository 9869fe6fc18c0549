import { isAscii, isUtf8 } from "node:buffer";
import type { ByteString } from "../../../base/index.ts";
import type { Attributes } from "../attributes/attributes.ts";
import { encodingOf, withoutLastCharacter } from "./encoding.ts";

/** The encoding of a larger file is chosen by this much of its start. */
export const encodingSampleBytes = 1024 * 1024;
/** Git treats a file as binary if this many leading bytes contain a NUL. */
const binarySniffBytes = 8000;
const utf32Mark = Buffer.of(0xff, 0xfe, 0, 0);

/**
 * The encoding of the file at `path`, whose first `encodingSampleBytes` are `start`. Undefined if it is binary. Errors: those of
 * `Attributes.of`.
 */
export async function fileEncoding(
  start: Buffer,
  path: ByteString,
  attributes: Attributes,
  signal: AbortSignal,
): Promise<string | undefined> {
  const sample = start.length < encodingSampleBytes ? start : withoutLastCharacter(start);
  const hasNul = sample.subarray(0, binarySniffBytes).includes(0);
  // Most files need no lookup. ISO-2022 is ASCII with escape sequences.
  if (!hasNul && isAscii(sample) && !sample.includes(0x1b)) return "utf-8";
  const states = await attributes.of(path, signal);
  // Git stores a file with `working-tree-encoding` in UTF-8. Only one that was committed before the attribute still has that encoding.
  const unconverted = hasNul || !isUtf8(sample) ? states.get("working-tree-encoding") : undefined;
  // Binary data needs no detection, so only a BOM or an attribute can replace this encoding.
  const encoding = encodingOf(sample, states.get("encoding") ?? unconverted ?? (hasNul ? "utf-8" : undefined));
  return hasNul && (!isUtf16(encoding) || utf32Mark.equals(sample.subarray(0, 4))) ? undefined : encoding;
}

/** Whether git mistakes text in this encoding for binary data. */
export function isUtf16(encoding: string | undefined): boolean {
  return encoding === "utf-16le" || encoding === "utf-16be";
}
