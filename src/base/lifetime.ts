import { parseGoDuration } from "./go-duration.ts";

const dayMs = 24 * 3_600_000;
const minMs = 60_000;
const maxMs = 3650 * dayMs;

/** Parses a lifetime: `7d`, `2w`, or a Go duration such as `12h`. Undefined unless it is between a minute and ten years. */
export function parseLifetime(text: string): number | undefined {
  const [, count, unit] = /^([0-9]{1,4})([dw])$/.exec(text) ?? [];
  const ms = count === undefined ? parseGoDuration(text) : Number(count) * (unit === "w" ? 7 : 1) * dayMs;
  return ms !== undefined && ms >= minMs && ms <= maxMs ? Math.round(ms) : undefined;
}
