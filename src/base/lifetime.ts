import { parseDuration } from "./duration.ts";

const minMs = 60_000;
const maxMs = 3650 * 24 * 3_600_000;

/** Parses a duration from a minute to ten years into whole milliseconds. Returns a string with the problem for any other text. */
export function parseLifetime(text: string): number | string {
  const ms = parseDuration(text);
  if (typeof ms === "string") return ms;
  return ms >= minMs && ms <= maxMs ? Math.round(ms) : "must be from a minute to ten years";
}
