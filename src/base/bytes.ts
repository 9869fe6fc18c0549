/**
 * Bytes as a string, one character per byte (latin1). Names of refs and paths are bytes, not text; in this form they
 * compare, sort and key maps byte by byte.
 */
export type ByteString = string;

/** Encodes text as UTF-8 and returns the bytes. */
export function toByteString(text: string): ByteString {
  // ASCII needs no conversion, and the test takes a tenth of its time.
  return /[\x80-\uffff]/.test(text) ? Buffer.from(text, "utf8").toString("latin1") : text;
}

/** Decodes the bytes as UTF-8 for display and logs. Invalid sequences become U+FFFD. */
export function displayText(bytes: ByteString): string {
  return Buffer.from(bytes, "latin1").toString("utf8");
}

/** Lowercases ASCII letters only, as git does for case-insensitive comparison. */
export function foldCase(bytes: ByteString): ByteString {
  if (!/[\x80-\uffff]/.test(bytes)) return bytes.toLowerCase();
  return bytes.replace(/[A-Z]+/g, (letters) => letters.toLowerCase());
}

/**
 * Trims whitespace at both ends, as git does. `trim` would also strip \xa0, which is a space in latin1 and the last byte of some UTF-8
 * sequences.
 */
export function trimBytes(bytes: ByteString): ByteString {
  let start = 0;
  let end = bytes.length;
  while (start < end && isSpace(bytes.charCodeAt(start))) start++;
  while (end > start && isSpace(bytes.charCodeAt(end - 1))) end--;
  return bytes.slice(start, end);
}

/**
 * Strips all trailing occurrences of these characters. A regex such as `/\n+$/` backtracks for hours on a long string with many of them
 * before its last character.
 */
export function trimTrailing(text: string, characters: string): string {
  let end = text.length;
  while (end > 0 && characters.includes(text.charAt(end - 1))) end--;
  return text.slice(0, end);
}

function isSpace(byte: number): boolean {
  return byte === 0x20 || (byte >= 0x09 && byte <= 0x0d);
}

/** Orders strings by their UTF-8 bytes (JavaScript's own order differs above U+D7FF). */
export function compareUtf8(a: string, b: string): number {
  return Buffer.compare(Buffer.from(a, "utf8"), Buffer.from(b, "utf8"));
}

/** Compares two byte arrays. A plain loop is faster for short ones, such as addresses and versions. */
export function sameBytes(a: Uint8Array, b: Uint8Array): boolean {
  if (a.length !== b.length) return false;
  if (a.length > 64) return Buffer.compare(a, b) === 0;
  for (let i = 0; i < a.length; i++) if (a[i] !== b[i]) return false;
  return true;
}
