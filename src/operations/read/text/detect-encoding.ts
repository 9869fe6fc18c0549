import { analyse } from "chardet";
import { decoderFor } from "./decoder.ts";

/** Chardet takes about 2 ms per KiB, and a list may have a thousand texts. */
const maxSampleBytes = 256;
/** Chardet needs about this much to recognize a multi-byte encoding. */
const minSampleBytes = 96;
/** Chardet's confidence in a multi-byte encoding that merely does not contradict the bytes. */
const noEvidence = 10;
const westernEncoding = "windows-1252";

/** Guesses the encoding of bytes that are not valid UTF-8. */
export function detectEncoding(bytes: Buffer): string {
  const context = contextOf(bytes);
  if (isMostlyUtf8(context)) return "utf-8";
  const text = context.toString("latin1");
  // In Latin scripts, letters outside ASCII rarely follow one another. In Shift JIS, only the first byte of a pair need be one.
  const isDense = /[\x80-\xff]{3}|(?:[\x81-\x9f][\x40-\xfc]){2}/.test(text);
  if (!isDense) return bestOf(analyse(context).filter(isLatin), context) ?? westernEncoding;
  // In source code, the ASCII around a comment would outweigh it.
  const words = `${text
    .split(/[\0-\x3f]+/)
    .filter((word) => /[\x80-\xff]/.test(word))
    .join(" ")} `;
  const sample = Buffer.from(words.repeat(Math.ceil(minSampleBytes / words.length)), "latin1");
  const likely = analyse(sample).filter((match) => match.confidence > noEvidence && !isLatin(match));
  return bestOf([...likely, ...fallbacksFor(text)], sample) ?? westernEncoding;
}

/** The lines with bytes outside ASCII, up to the size of a sample. Of a long line, the part around the first such byte. */
function contextOf(bytes: Buffer): Buffer {
  const lines: Buffer[] = [];
  let budget = maxSampleBytes;
  for (let at = 0; at < bytes.length && budget > 0; at++) {
    if ((bytes[at] as number) < 0x80) continue;
    const start = Math.max(bytes.lastIndexOf(0x0a, at) + 1, at - 64);
    at = Math.min(bytes.indexOf(0x0a, at) + 1 || bytes.length, at + budget) - 1;
    lines.push(bytes.subarray(start, at + 1));
    budget -= at + 1 - start;
  }
  return Buffer.concat(lines);
}

/** Whether this is UTF-8 with a few damaged or truncated characters. */
function isMostlyUtf8(bytes: Buffer): boolean {
  const characters = bytes.toString("utf8").replace(/[\0-\x7f]+/g, "");
  return characters.replace(/[^\ufffd]+/g, "").length * 4 <= characters.length;
}

function isLatin({ name }: { readonly name: string }): boolean {
  return /^(?:ISO-8859-[129]|windows-125[02478])$/.test(name);
}

/** For a few characters without a common one, only the range of the bytes is left: GB2312 has none below 0xA1, Latin letters none below 0xC0. */
function fallbacksFor(text: string): readonly { readonly name: string }[] {
  if (/[\x80-\xa0]/.test(text)) return [{ name: "Shift_JIS" }];
  return /[\xa1-\xbf]/.test(text) ? [{ name: "GB18030" }] : [];
}

/** The first candidate that can decode the sample. A truncated last character is no error. */
function bestOf(candidates: readonly { readonly name: string }[], sample: Buffer): string | undefined {
  for (const { name } of candidates) {
    const decoder = decoderFor(name);
    if (decoder && !decoder.decode(sample, { stream: true }).slice(0, -2).includes("\ufffd")) return decoder.encoding;
  }
  return undefined;
}
