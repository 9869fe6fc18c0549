import { isAscii, isUtf8 } from "node:buffer";
import type { ByteString } from "../../../base/index.ts";
import { decodeAs, decoderFor } from "./decoder.ts";
import { detectEncoding } from "./detect-encoding.ts";

const byteOrderMarks: readonly (readonly [mark: Buffer, encoding: string])[] = [
  [Buffer.of(0xef, 0xbb, 0xbf), "utf-8"],
  [Buffer.of(0xff, 0xfe), "utf-16le"],
  [Buffer.of(0xfe, 0xff), "utf-16be"],
];

/** The encoding of a text: that of its BOM, else the declared one unless it is unknown, else UTF-8 if it is valid, else a detected one. */
export function encodingOf(bytes: Buffer, declared?: string): string {
  const marked = byteOrderMarks.find(([mark]) => mark.equals(bytes.subarray(0, mark.length)))?.[1];
  const named = marked ?? (declared === undefined ? undefined : decoderFor(declared)?.encoding);
  if (named !== undefined) return named;
  if (isIso2022Jp(bytes)) return "iso-2022-jp";
  return isUtf8(bytes) ? "utf-8" : detectEncoding(bytes);
}

/** Whether bytes need no decoding unless an encoding is declared. */
export function isPlainUtf8(bytes: Buffer): boolean {
  return isUtf8(bytes) && !isIso2022Jp(bytes);
}

/** It is ASCII, with an escape sequence before Japanese text. */
function isIso2022Jp(bytes: Buffer): boolean {
  return isAscii(bytes) && bytes.includes("\x1b$B");
}

/** Decodes a name or another short text whose encoding nothing declares. A name has no BOM: such bytes are a part of it. */
export function decodeText(text: ByteString): string {
  const bytes = Buffer.from(text, "latin1");
  return isUtf8(bytes) ? bytes.toString("utf8") : decodeAs(detectEncoding(bytes), bytes);
}

/** The start of a longer text may end within a UTF-8 sequence, which must not count as invalid. */
export function withoutLastCharacter(start: Buffer): Buffer {
  const last = /[\xc2-\xf4][\x80-\xbf]*$/.exec(start.subarray(-4).toString("latin1"));
  return start.subarray(0, start.length - (last?.[0].length ?? 0));
}
