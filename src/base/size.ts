const prefixes = "kmgtp";
const pattern = /^(\d[\d_]{0,24}(?:\.\d{1,15})?|\.\d{1,15})\s*(?:([kmgtp])(i?)(b?)|b|bytes?)?$/i;
const malformed = 'must be a number of bytes, or text like "10GiB"';

/**
 * Parses a size into bytes, ignoring case. `kB`, `MB` and so on are powers of 1000. `KiB` and `Ki` are powers of 1024, and so is a single
 * letter, as in git. Returns a string with the problem if the text is invalid or ambiguous.
 */
export function parseSize(text: string): number | string {
  if (/\d,\d/.test(text)) return 'a comma in a number is ambiguous; write "1.5GiB" or "1500MiB"';
  const [, digits, prefix, binary, byte] = pattern.exec(text.trim()) ?? [];
  if (digits === undefined) return malformed;
  const amount = Number(digits.replaceAll("_", ""));
  // In some locales "1.000" is a thousand.
  if (prefix === undefined && digits.includes(".")) return "must be a whole number of bytes, or have a larger unit";
  const exponent = prefix === undefined ? 0 : prefixes.indexOf(prefix.toLowerCase()) + 1;
  const bytes = Math.round(amount * (byte && !binary ? 1000 : 1024) ** exponent);
  return Number.isSafeInteger(bytes) ? bytes : "must be less than 8PiB";
}
