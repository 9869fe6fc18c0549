const minMs = 60_000;
const maxMs = 3650 * 24 * 3_600_000;

const dayMs = 86_400_000;
const units: readonly (readonly [names: RegExp, ms: number])[] = [
  [/^ns$/, 1e-6],
  [/^[uµμ]s$/, 1e-3],
  [/^(ms|msecs?|millis|milliseconds?)$/, 1],
  [/^(s|secs?|seconds?)$/, 1000],
  [/^(m|mins?|minutes?)$/, 60_000],
  [/^(h|hrs?|hours?)$/, 3_600_000],
  [/^(d|days?)$/, dayMs],
  [/^(w|wks?|weeks?)$/, 7 * dayMs],
  [/^(y|yrs?|years?)$/, 365 * dayMs],
];
const maxLength = 100;
const term = /(\d+(?:\.\d*)?|\.\d+)\s*(\p{L}+)\s*/guy;
const malformed = 'must be a duration with its unit, like "10s" or "1m30s"';

/**
 * Parses a duration into milliseconds: Go's syntax (`1m30s`, `1.5h`), and also `7d`, `2w`, `1y`, `5min` and `1h 30m`. Returns a string with
 * the problem if the text is invalid, negative or ambiguous.
 */
export function parseDuration(text: string): number | string {
  const terms = text.trim().replace(/^\+/, "");
  if (terms === "0") return 0;
  if (terms.length > maxLength) return malformed;
  if (/\d,\d/.test(terms)) return 'a comma in a number is ambiguous; write "1.5h" or "1500ms"';
  let totalMs = 0;
  let parsedLength = 0;
  for (const [whole, amount, unit = ""] of terms.matchAll(term)) {
    if (unit === "M") return '"M" can mean minutes or months; write "m" or "d"';
    if (/^(mo|months?)$/i.test(unit)) return 'a month has no fixed length; write days, like "30d"';
    const [, unitMs] = units.find(([names]) => names.test(unit.toLowerCase())) ?? [];
    if (unitMs === undefined) return malformed;
    totalMs += Number(amount) * unitMs;
    parsedLength += whole.length;
  }
  return parsedLength > 0 && parsedLength === terms.length ? totalMs : malformed;
}

/** Parses a duration from a minute to ten years into whole milliseconds. Returns a string with the problem for any other text. */
export function parseLifetime(text: string): number | string {
  const ms = parseDuration(text);
  if (typeof ms === "string") return ms;
  return ms >= minMs && ms <= maxMs ? Math.round(ms) : "must be from a minute to ten years";
}
