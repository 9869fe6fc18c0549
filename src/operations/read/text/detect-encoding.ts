import { analyse } from "chardet";
import { decoderFor } from "./decoder.ts";

/** Chardet takes about 2 ms per KiB, and a list may have a thousand texts. */
const maxSampleBytes = 256;
/** Chardet needs about this much to recognize a multi-byte encoding. */
const minSampleBytes = 96;
/** Chardet's confidence in a multi-byte encoding that merely does not contradict the bytes. */
const noEvidence = 10;
/** In less text, chardet cannot tell the Latin encodings apart: it takes `naïve café` for Czech. */
const minLatinBytes = 40;
/** Another Latin encoding must be this many times as likely as the Western one, which is far more common. */
const latinMargin = 1.5;
const westernEncoding = "windows-1252";

/** Guesses the encoding of bytes that are not valid UTF-8. */
export function detectEncoding(bytes: Buffer): string {
  const context = contextOf(bytes);
  if (isMostlyUtf8(context)) return "utf-8";
  // In source code, the ASCII around a comment would outweigh it.
  const pieces = context.toString("latin1").split(/[\0-\x3f]+/);
  const words = `${pieces.filter((word) => /[\x80-\xff]/.test(word)).join(" ")} `;
  const byShape = encodingByShape(words);
  if (byShape === undefined && isLatinScript(words)) return latinEncoding(context);
  const sample = Buffer.from(words.repeat(Math.ceil(minSampleBytes / words.length)), "latin1");
  const likely = analyse(sample).filter((match) => match.confidence > noEvidence && !isLatin(match));
  const candidates = byShape === undefined ? [...likely, ...fallbacksFor(words)] : [...likely.filter(isMultiByte), { name: byShape }];
  return bestOf(candidates, sample) ?? westernEncoding;
}

function latinEncoding(context: Buffer): string {
  if (context.length < minLatinBytes) return westernEncoding;
  const matches = analyse(context).filter(isLatin);
  const western = matches.find(({ name }) => name === "ISO-8859-1" || name === westernEncoding)?.confidence ?? 0;
  const likely = matches.filter(({ confidence }) => confidence > noEvidence && confidence >= latinMargin * western);
  return bestOf(likely, context) ?? westernEncoding;
}

/** In Shift JIS and Big5, the second byte of a character may be an ASCII letter, so a few common characters look like a Latin word. */
function encodingByShape(words: string): string | undefined {
  // In windows-1252, these are quotation marks and dashes.
  if (!/[^\0-\x7f\x85\x91-\x97]/.test(words)) return undefined;
  if (/(?:[\x81-\x83][\x40-\xfc]){2}|^(?:(?:[\x81-\x98][\x40-\xfc]){2,} )+$/.test(words)) return "Shift_JIS";
  return /^(?:(?:[\xa1-\xc6][\x40-\x7e\xa1-\xfe]){2,} )+$/.test(words) && /[\x40-\x7e]/.test(words) ? "Big5" : undefined;
}

/** The lines with bytes outside ASCII, up to the size of a sample. Of a long line, the part around the first such byte. */
function contextOf(bytes: Buffer): Buffer {
  const lines: Buffer[] = [];
  let budget = maxSampleBytes;
  for (let at = 0; at < bytes.length && budget > 0; at++) {
    if ((bytes[at] as number) < 0x80) continue;
    const start = Math.max(bytes.lastIndexOf(0x0a, at) + 1, at - 64);
    at = Math.min(bytes.indexOf(0x0a, at) + 1 || bytes.length, at + maxSampleBytes) - 1;
    const line = bytes.subarray(start, at + 1);
    // No multi-byte character has a byte below 0x30, so a truncated line can end there.
    const boundary = at + 1 < bytes.length ? line.findLastIndex((byte) => byte < 0x30) : -1;
    lines.push(boundary > 64 ? line.subarray(0, boundary + 1) : line);
    budget -= at + 1 - start;
  }
  return Buffer.concat(lines);
}

/** Whether this is UTF-8 with a few damaged or truncated characters. */
function isMostlyUtf8(bytes: Buffer): boolean {
  const characters = bytes.toString("utf8").replace(/[\0-\x7f]+/g, "");
  return characters.replace(/[^\ufffd]+/g, "").length * 4 <= characters.length;
}

/** In Latin scripts, most letters are ASCII, and few others follow one another. */
function isLatinScript(words: string): boolean {
  const letters = words.replaceAll(" ", "");
  return !/[\x80-\xff]{3}/.test(words) || letters.replace(/[^\x80-\xff]+/g, "").length * 2 < letters.length;
}

function isLatin({ name }: { readonly name: string }): boolean {
  return /^(?:ISO-8859-[129]|windows-125[02478])$/.test(name);
}

function isMultiByte({ name }: { readonly name: string }): boolean {
  return /^(?:Shift_JIS|Big5|EUC-..|GB18030)$/.test(name);
}

/**
 * For a few characters without a common one, only the range of the bytes is left: GB2312 has none below 0xA1, and its common characters
 * start with 0xB0 to 0xD7. Latin letters have none below 0xC0.
 */
function fallbacksFor(text: string): readonly { readonly name: string }[] {
  if (/[\x80-\xa0]/.test(text)) return [{ name: "Shift_JIS" }];
  return /[\xa1-\xbf]|^(?:(?:[\xb0-\xd7][\xa1-\xfe])+ )+$/.test(text) ? [{ name: "GB18030" }] : [];
}

/** The first candidate that can decode the sample. A truncated last character is no error. */
function bestOf(candidates: readonly { readonly name: string }[], sample: Buffer): string | undefined {
  for (const { name } of candidates) {
    const decoder = decoderFor(name);
    if (decoder && !decoder.decode(sample, { stream: true }).slice(0, -2).includes("\ufffd")) return decoder.encoding;
  }
  return undefined;
}
